package synod.tools.recover;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import synod.backup.ChosenSlot;
import synod.backup.History;
import synod.backup.Point;
import synod.backup.Range;
import synod.backup.SlotReader;
import synod.backup.StoredSnapshot;
import synod.base.StoreException;
import synod.base.UserText;
import synod.storage.BackupReader;
import synod.storage.Recovery;
import synod.store.HeapTooSmall;
import synod.store.KvStateMachine;
import synod.store.sessions.RestoreOffset;
import synod.store.tables.StateSummary;
import synod.store.tables.Tables;
import synod.tools.offline.KnownBackups;

/**
 * Brings the state of the survivors up to the end of their backups. Backups have only chosen slots,
 * so they go before all that a survivor has merely accepted. Of damaged backups the whole part
 * counts.
 */
record BackupSlots(KnownBackups backups, Report report) implements Recovery.Archive {

  @Override
  public long lastSlot(long clusterId) {
    return backups.lastSlot(clusterId);
  }

  /** Each copy begins where the shorter ones have ended, which may close its gaps. */
  @Override
  public Tables advance(long clusterId, Tables state) {
    Tables newest = state;
    List<History> copies =
        backups.of(clusterId).stream()
            .sorted(Comparator.comparingLong(history -> end(history).slot()))
            .toList();
    for (History history : copies) {
      newest = snapshotAbove(StateSummary.read(newest).applied(), history).orElse(newest);
      applyLog(history, BackupReader.open(newest));
      report.backups(history.path(), end(history).slot());
    }
    StateSummary reached = StateSummary.read(newest);
    for (History other : backups.histories()) {
      if (other.clusterId() != clusterId) {
        consider(other, reached);
      }
    }
    return newest;
  }

  private Optional<Tables> snapshotAbove(long slot, History history) {
    List<StoredSnapshot> all = history.snapshots();
    for (int i = all.size() - 1; i >= 0 && all.get(i).point().slot() > slot; i--) {
      try {
        return Optional.of(BackupReader.load(all.get(i).file()));
      } catch (HeapTooSmall e) {
        throw e;
      } catch (StoreException damaged) {
        report.damaged(damaged);
      }
    }
    return Optional.empty();
  }

  private void applyLog(History history, KvStateMachine machine) {
    try (SlotReader slots = history.slotsAfter(machine.applied())) {
      for (Optional<ChosenSlot> next = next(slots); next.isPresent(); next = next(slots)) {
        ChosenSlot slot = next.get();
        machine.apply(slot.slot(), slot.batch());
        if (slot.checksum().isPresent()
            && slot.checksum().getAsLong() != machine.summary().checksum()) {
          throw refusal(
              history, "has another state at slot " + slot.slot() + " than the directories");
        }
      }
    }
  }

  private Optional<ChosenSlot> next(SlotReader slots) {
    try {
      return slots.next();
    } catch (StoreException damaged) {
      report.damaged(damaged);
      return Optional.empty();
    }
  }

  /** Two histories cannot be merged, so the operator chooses if the other one may be the store. */
  private void consider(History other, StateSummary state) {
    Point start = other.snapshots().get(0).point();
    Point end = end(other);
    if (state.applied() == 0) {
      throw new StoreException(
          "no directory has a state, but there are backups: 'backups "
              + UserText.quoteForShell(other.path().resolveSibling(".").normalize().toString())
              + "' shows them, and 'restore' takes them");
    }
    boolean beganLater = !start.time().isBefore(Instant.ofEpochMilli(state.timeOfDay()));
    if (beganLater && RestoreOffset.liesBetween(state.applied(), start.slot())) {
      throw refusal(
          other,
          "is of a cluster that was restored or recovered after the directories, and reaches "
              + end.time());
    }
    if (!RestoreOffset.liesBetween(end.slot(), state.applied())) {
      report.otherHistory(other.path(), end.time());
    }
  }

  private static Point end(History history) {
    return history.ranges().stream()
        .map(Range::last)
        .max(Comparator.comparingLong(Point::slot))
        .orElseGet(() -> history.snapshots().get(0).point());
  }

  private static StoreException refusal(History history, String difference) {
    return new StoreException(
        String.format(
            Locale.ROOT,
            "the backup %s %s. To take that state, move the data directories away, and type 'restore"
                + " %s'. To take the state of the directories, add %s",
            history.path(),
            difference,
            UserText.quoteForShell(history.path().toString()),
            Arguments.NO_BACKUPS));
  }
}
