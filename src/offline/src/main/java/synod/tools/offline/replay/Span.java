package synod.tools.offline.replay;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import synod.backup.BackupFiles;
import synod.backup.BackupHistory;
import synod.backup.Range;
import synod.backup.SlotReader;
import synod.backup.StoredSnapshot;
import synod.base.StoreException;
import synod.base.UserText;
import synod.storage.files.DurableFiles;
import synod.tools.offline.replay.NotRestorable.Offer;

/** Consecutive slots of one history, each of which can be restored unless a file is damaged. */
public record Span(BackupHistory history, Range range) {
  /** The snapshots within the range, by slot. */
  public List<StoredSnapshot> snapshots() {
    return history.snapshots().stream()
        .filter(snapshot -> has(new RestoreTarget.Slot(snapshot.point().slot())))
        .toList();
  }

  /** Tells why the range ends, if a damaged or missing file has cut it short. */
  public Optional<String> flawAtEnd() {
    long end = range.last().slot();
    try (SlotReader later = history.slotsAfter(end)) {
      boolean isLast = history.snapshots().stream().allMatch(one -> one.point().slot() <= end);
      return later.next().isPresent() || !isLast ? Optional.empty() : logAfterGap(end);
    } catch (StoreException damaged) {
      return Optional.ofNullable(damaged.getMessage());
    }
  }

  private Optional<String> logAfterGap(long end) {
    try {
      return BackupFiles.in(history.path()).logs().stream()
          .filter(log -> log.first() > end + 1)
          .findFirst()
          .map(log ->
              "the slots between "
                  + end
                  + " and "
                  + UserText.show(log.path().toString())
                  + " are missing");
    } catch (IOException e) {
      throw DurableFiles.failure("read", history.path(), e);
    }
  }

  Offer first() {
    return Offer.of(history, range.first());
  }

  Offer last() {
    return Offer.of(history, range.last());
  }

  boolean has(RestoreTarget target) {
    return target.compare(range.first()) <= 0 && target.compare(range.last()) >= 0;
  }
}
