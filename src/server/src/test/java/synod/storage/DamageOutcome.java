package synod.storage;

import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import synod.base.Bytes;
import synod.base.StoreException;
import synod.paxos.Acceptance;
import synod.paxos.DiskStatus;
import synod.paxos.learner.Snapshots;
import synod.storage.DamagedDirectoryTest.Damage;
import synod.storage.FullDirectory.Contents;
import synod.store.KvStateMachine;
import synod.store.tables.StateSummary;

/**
 * What a start does with a data directory in which one file is damaged.
 *
 * @param why the message for the operator, or a description of the fault
 */
record DamageOutcome(Kind kind, String why) {
  enum Kind {
    /** Nothing is lost. */
    UNHARMED,
    /** The state is that of an earlier slot. The slots of the peers lead to the last one. */
    EARLIER,
    /** The acceptor knows that it has lost records, and does not vote. */
    REPAIRING,
    /** Synod refuses to start. */
    REFUSED,
    /** The process ends when it reads the damaged bytes. */
    FAILS,
    /** The replica serves wrong data. This must not happen. */
    WRONG
  }

  static DamageOutcome on(FullDirectory full, Damage damage, Path place) {
    Directories.copy(full.path, place);
    damage.apply(place);
    try {
      DamageOutcome outcome = on(full, damage.file(), place);
      return outcome.kind == Kind.REFUSED
          ? checkRestored(full, damage.file(), place, outcome)
          : outcome;
    } finally {
      Directories.delete(place);
    }
  }

  /** A refused start must not change the directory: with the whole file back it starts normally. */
  private static DamageOutcome checkRestored(
      FullDirectory full, String file, Path place, DamageOutcome refused) {
    try {
      Files.copy(full.path.resolve(file), place.resolve(file), REPLACE_EXISTING);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    DamageOutcome then = on(full, file, place);
    return then.kind == Kind.UNHARMED
        ? refused
        : new DamageOutcome(Kind.WRONG, refused.why + "; and after the file was restored: " + then);
  }

  private static DamageOutcome on(FullDirectory full, String file, Path place) {
    try (DataDirectory data = FullDirectory.open(place)) {
      return new Examination(full, data, file).outcome();
    } catch (StoreException e) {
      String message = String.valueOf(e.getMessage());
      boolean useful = message.contains(place.toString());
      return new DamageOutcome(useful ? Kind.REFUSED : Kind.WRONG, message);
    } catch (RuntimeException e) {
      return new DamageOutcome(Kind.WRONG, "it fails without a useful message: " + e);
    }
  }

  /** Examines an open directory in which one file is damaged. */
  private record Examination(FullDirectory full, DataDirectory data, String file) {
    DamageOutcome outcome() {
      try {
        Contents found = Contents.of(data);
        DamageOutcome journal = journal(found.journal());
        DamageOutcome state = state(found.state());
        DamageOutcome snapshots = snapshots(found.snapshot());
        return journal.kind != Kind.UNHARMED
            ? journal
            : state.kind != Kind.UNHARMED ? state : snapshots;
      } catch (StoreException e) {
        return new DamageOutcome(Kind.FAILS, String.valueOf(e.getMessage()));
      } catch (RuntimeException e) {
        return new DamageOutcome(Kind.WRONG, "it fails without a useful message: " + e);
      }
    }

    private DamageOutcome journal(Contents.OfJournal found) {
      Contents.OfJournal whole = full.contents.journal();
      for (Acceptance acceptance : found.accepted()) {
        if (!acceptance.equals(FullDirectory.accepted(acceptance.slot()))) {
          return new DamageOutcome(Kind.WRONG, "another batch in slot " + acceptance.slot());
        }
      }
      DiskStatus status = data.journal().diskStatus();
      if (status.is(DiskStatus.Kind.REPAIRING)) {
        return new DamageOutcome(Kind.REPAIRING, status.toString());
      }
      boolean same = found.equals(whole) && status.is(DiskStatus.Kind.RETURNING);
      return new DamageOutcome(
          same ? Kind.UNHARMED : Kind.WRONG,
          "votes with " + found.accepted().size() + " slots of " + whole.accepted().size());
    }

    private DamageOutcome state(Contents.OfState found) {
      Contents.OfState whole = full.contents.state();
      if (found.equals(whole)) {
        return new DamageOutcome(Kind.UNHARMED, "");
      }
      StateSummary then = found.summary();
      boolean ofThatSlot = then.applied() == 0 || then.equals(full.summaries.get(then.applied()));
      if (!then.equals(found.counted()) || !ofThatSlot) {
        return new DamageOutcome(Kind.WRONG, then + ", counted " + found.counted());
      }
      KvStateMachine machine = data.machine();
      FullDirectory.after(then.applied())
          .forEach(batch -> machine.apply(machine.applied() + 1, batch));
      return new DamageOutcome(
          machine.audit().counted().equals(whole.summary()) ? Kind.EARLIER : Kind.WRONG,
          "after " + then);
    }

    private DamageOutcome snapshots(Optional<Bytes> made) {
      Snapshots snapshots = data.state().snapshots();
      if (made.isPresent() && !made.equals(full.contents.snapshot())) {
        return new DamageOutcome(Kind.WRONG, "a damaged snapshot is sent to a peer");
      }
      if (made.isEmpty() && snapshots.newest().isPresent()) {
        return new DamageOutcome(Kind.WRONG, "a snapshot is offered and cannot be read");
      }
      if (!file.startsWith("incoming") || snapshots.incoming().isEmpty()) {
        return new DamageOutcome(Kind.UNHARMED, "");
      }
      while (snapshots.stage() == Snapshots.Stage.RECEIVING) {
        int at = Math.toIntExact(snapshots.received());
        int length = Math.min(10_000, full.incoming.size() - at);
        snapshots.append(Bytes.of(Arrays.copyOfRange(full.incoming.array(), at, at + length)));
        data.backups().await();
      }
      data.backups().await();
      return install(snapshots.stage());
    }

    private DamageOutcome install(Snapshots.Stage stage) {
      if (stage != Snapshots.Stage.SOUND) {
        return new DamageOutcome(Kind.UNHARMED, "discarded");
      }
      KvStateMachine machine = data.machine();
      machine.install();
      boolean right = machine.summary().equals(machine.audit().counted());
      return new DamageOutcome(
          right ? Kind.UNHARMED : Kind.WRONG, "installed " + machine.summary());
    }
  }
}
