package synod.tools.offline.recover;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import synod.backup.BackupHistory;
import synod.backup.ChosenSlot;
import synod.backup.RestorePoint;
import synod.backup.SlotReader;
import synod.backup.StoredSnapshot;
import synod.base.StoreException;
import synod.base.UserText;
import synod.store.HeapTooSmall;
import synod.store.KvStateMachine;
import synod.store.tables.RestoreOffset;
import synod.store.tables.StateSummary;
import synod.store.tables.Tables;
import synod.tools.offline.KnownBackups;
import synod.tools.offline.directories.BackupReader;
import synod.tools.offline.directories.Recovery;

/**
 * Brings the state of the survivors up to the end of their backups. Backups have only chosen slots,
 * so they go before all that a survivor has merely accepted. Of damaged backups the whole part
 * counts.
 */
record BackupSlots(KnownBackups backups, RecoveryReport report) implements Recovery.Archive {

  @Override
  public long lastSlot(long clusterId) {
    return backups.lastSlot(clusterId);
  }

  /** Each copy begins where the shorter ones have ended, which may close its gaps. */
  @Override
  public Tables advance(long clusterId, Tables state) {
    Tables newest = state;
    List<BackupHistory> copies =
        backups.of(clusterId).stream().sorted(Comparator.comparingLong(BackupSlots::end)).toList();
    for (BackupHistory history : copies) {
      newest = snapshotAbove(StateSummary.read(newest).applied(), history).orElse(newest);
      applyLog(history, BackupReader.open(newest));
      report.backups(history.path(), end(history));
    }
    StateSummary reached = StateSummary.read(newest);
    for (BackupHistory history : backups.histories()) {
      if (history.clusterId() == clusterId) {
        history.lossesAfter(reached.applied()).forEach(report::lost);
      } else {
        history.end().ifPresent(end -> consider(history, end, reached));
      }
    }
    if (copies.isEmpty()) {
      backups.directories().forEach(report::withoutBackups);
    }
    return newest;
  }

  private Optional<Tables> snapshotAbove(long slot, BackupHistory history) {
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

  private void applyLog(BackupHistory history, KvStateMachine machine) {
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
  private void consider(BackupHistory other, RestorePoint end, StateSummary state) {
    if (state.applied() == 0) {
      throw new StoreException(
          "no directory has a state, but there are backups: 'backups "
              + UserText.quoteForShell(other.path().resolveSibling(".").normalize().toString())
              + "' shows them, and 'restore' takes them");
    }
    Instant time = Instant.ofEpochMilli(state.timeOfDay());
    RestorePoint start =
        other.snapshots().stream().map(StoredSnapshot::point).findFirst().orElse(end);
    boolean beganLater = !other.timeAfter(start).isBefore(time);
    if (beganLater && RestoreOffset.liesBetween(state.applied(), start.slot())) {
      throw refusal(
          other,
          "is of a cluster that was restored or recovered after the directories, and reaches "
              + end.time());
    }
    if (end.time().isAfter(time) || !RestoreOffset.liesBetween(end.slot(), state.applied())) {
      report.otherHistory(other.path(), end.time());
    }
  }

  private static long end(BackupHistory history) {
    return history.end().map(RestorePoint::slot).orElse(0L);
  }

  private static StoreException refusal(BackupHistory history, String difference) {
    return new StoreException(
        String.format(
            Locale.ROOT,
            "the backup %s %s. To take that state, move the data directories away, and type 'restore"
                + " %s'. To take the state of the directories, add %s",
            history.path(),
            difference,
            UserText.quoteForShell(history.path().toString()),
            RecoverOptions.NO_BACKUPS));
  }
}
