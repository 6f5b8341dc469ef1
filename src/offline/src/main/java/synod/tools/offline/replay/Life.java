package synod.tools.offline.replay;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import synod.backup.BackupHistory;
import synod.backup.RestorePoint;
import synod.store.tables.RestoreOffset;

/**
 * The time in which the cluster of one history ran, as far as its backups show it. The histories of
 * one store follow each other in time, and each restore skips slots. Histories that do not are of
 * different stores.
 *
 * @param first its range with the lowest slots
 * @param last its range with the highest slots
 */
record Life(Span first, Span last, Instant began) {
  /** Within a history the slots decide, since a clock may have been set back. */
  static Life of(List<Span> spans) {
    List<Span> inOrder =
        spans.stream()
            .sorted(Comparator.comparingLong(span -> span.range().last().slot()))
            .toList();
    Span first = inOrder.get(0);
    return new Life(first, inOrder.getLast(), first.history().timeAfter(first.range().first()));
  }

  BackupHistory history() {
    return first.history();
  }

  RestorePoint end() {
    return last.range().last();
  }

  boolean endsBefore(Life other) {
    return !end().time().isAfter(other.began);
  }

  /** Whether the other one is this one, or a cluster that was restored after this one had ended. */
  boolean leadsTo(Life other) {
    return equals(other) || (endsBefore(other) && other.wasRestoredAfter(end().slot()));
  }

  boolean wasRestoredAfter(long slot) {
    return RestoreOffset.liesBetween(slot, first.range().first().slot());
  }
}
