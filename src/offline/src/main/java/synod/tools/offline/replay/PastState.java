package synod.tools.offline.replay;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import synod.backup.BackupHistory;
import synod.backup.ChosenSlot;
import synod.backup.RestorePoint;
import synod.backup.StoredSnapshot;
import synod.backup.Verification;
import synod.base.Bytes;
import synod.base.StoreException;
import synod.paxos.Batch;
import synod.paxos.time.TimeOfDay;
import synod.store.HeapTooSmall;
import synod.store.KvStateMachine;
import synod.store.StoreReader;
import synod.store.tables.StateSummary;
import synod.store.tables.Tables;
import synod.tools.console.shell.Times;
import synod.tools.offline.directories.BackupReader;
import synod.tools.offline.replay.NotRestorable.Offer;
import synod.tools.offline.replay.NotRestorable.Reason;

/** The state that a cluster had after one slot. It takes as much memory as in a replica. */
public record PastState(BackupHistory history, RestorePoint point, Tables tables) {
  /**
   * Replays the backups up to the target.
   *
   * @param notes gets progress and warnings
   * @throws NotRestorable if the target cannot be reached
   */
  public static PastState at(RestoreTarget target, Catalog catalog, Consumer<String> notes) {
    return in(spanOf(target, catalog, notes), target, catalog.times(), notes);
  }

  static Span spanOf(RestoreTarget target, Catalog catalog, Consumer<String> notes) {
    if (target instanceof RestoreTarget.Time until) {
      catalog.times().assumption(until.time()).ifPresent(notes);
    }
    return catalog.find(target);
  }

  static PastState in(Span span, RestoreTarget target, Times times, Consumer<String> notes) {
    RestoreTarget end =
        target instanceof RestoreTarget.Newest
            ? new RestoreTarget.Slot(span.range().last().slot())
            : target;
    if (target instanceof RestoreTarget.Newest) {
      requireNoLaterSlots(span, times);
    }
    return new Attempt(span, end, times).run(notes);
  }

  /** The newest state that is left must not pass for the newest one that was saved. */
  private static void requireNoLaterSlots(Span span, Times times) {
    long last = span.range().last().slot();
    List<Verification.Damage> losses = span.history().lossesAfter(last);
    if (!losses.isEmpty()) {
      throw new NotRestorable(
          Reason.DAMAGED,
          losses.stream()
              .map(Verification.Damage::describe)
              .collect(Collectors.joining("; ", "the backups lack slots after " + last + ": ", "")),
          List.of(span.last()),
          times);
    }
  }

  /** Tells the operator which state this is. */
  public String describe(Times times) {
    return String.format(
        Locale.ROOT,
        "this is the state of %s, slot %d, in history %016x%s",
        times.show(point.time()),
        point.slot(),
        history.clusterId(),
        history.cluster().map(name -> " of the cluster " + name).orElse(""));
  }

  /** The arguments that name this state on each machine. */
  public String arguments() {
    return Offer.of(history, point).arguments();
  }

  /**
   * Opens the state for reads. A slot has no time of day while the members change or their clocks
   * disagree, and no expiry can be read then. An empty slot gives it the time of the backup.
   */
  public StoreReader read() {
    KvStateMachine machine = BackupReader.open(tables);
    StateSummary state = machine.summary();
    if (state.timeOfDay() == TimeOfDay.UNKNOWN) {
      long timeOfDay = point.time().toEpochMilli();
      machine.apply(
          state.applied() + 1, new Batch(state.level(), state.time(), timeOfDay, Bytes.EMPTY));
    }
    return machine;
  }

  /** The way to a target within one range. */
  private record Attempt(Span span, RestoreTarget target, Times times) {
    /** An older snapshot leads to the same state as a damaged one, with more of the log. */
    PastState run(Consumer<String> notes) {
      for (StoredSnapshot snapshot : snapshotsNewestFirst()) {
        Replay replay;
        try {
          replay = new Replay(span.history(), snapshot, notes);
        } catch (StoreException damaged) {
          notes.accept("warning: " + damaged.getMessage());
          continue;
        }
        try (replay) {
          return finish(replay);
        }
      }
      throw damaged("no snapshot before that point can be read", Optional.empty());
    }

    private List<StoredSnapshot> snapshotsNewestFirst() {
      List<StoredSnapshot> found =
          new ArrayList<>(
              span.snapshots().stream()
                  .takeWhile(snapshot -> target.compare(snapshot.point()) <= 0)
                  .toList());
      Collections.reverse(found);
      return found;
    }

    private PastState finish(Replay replay) {
      try {
        applyAll(replay);
        return new PastState(span.history(), replay.point(), replay.tables());
      } catch (HeapTooSmall e) {
        throw e;
      } catch (StoreException e) {
        throw damaged(String.valueOf(e.getMessage()), Optional.of(replay.point()));
      }
    }

    /** Several slots may have the time of a target, so only a later one ends the replay. */
    private void applyAll(Replay replay) {
      long last =
          target instanceof RestoreTarget.Slot until ? until.slot() : span.range().last().slot();
      while (replay.point().slot() < last) {
        ChosenSlot next = replay.read();
        if (target.compare(new RestorePoint(next.slot(), next.time())) > 0) {
          return;
        }
        replay.apply(next);
      }
    }

    /** The next snapshot does not depend on the damaged file. */
    private NotRestorable damaged(String problem, Optional<RestorePoint> reached) {
      Optional<RestorePoint> next =
          span.history().snapshots().stream()
              .map(StoredSnapshot::point)
              .filter(point -> target.compare(point) > 0)
              .findFirst();
      List<Offer> offers =
          Stream.concat(reached.stream(), next.stream())
              .map(point -> Offer.of(span.history(), point))
              .toList();
      String hint = offers.isEmpty() ? ": 'backups' shows what can be restored" : "";
      return new NotRestorable(Reason.DAMAGED, problem + hint, offers, times);
    }
  }
}
