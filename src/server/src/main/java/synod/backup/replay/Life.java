package synod.backup.replay;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import synod.backup.ChosenSlot;
import synod.backup.History;
import synod.backup.Point;
import synod.backup.SlotReader;
import synod.base.StoreException;
import synod.store.sessions.RestoreOffset;

/**
 * The time in which the cluster of one history ran, as far as its backups show it. The histories of
 * one store follow each other in time, and each restore skips slots. Histories that do not are of
 * different stores.
 *
 * @param first its range with the lowest slots
 * @param last its range with the highest slots
 */
record Life(Span first, Span last, Instant began) {
  /** A leader's first slots may have no time of their own. */
  private static final int MOST_UNDATED_SLOTS = 1_000;

  /** Within a history the slots decide, since a clock may have been set back. */
  static Life of(List<Span> spans) {
    List<Span> inOrder =
        spans.stream().sorted(Comparator.comparing(span -> span.range().last().slot())).toList();
    return new Life(inOrder.get(0), inOrder.get(inOrder.size() - 1), began(inOrder.get(0)));
  }

  /** The first snapshot of a restored cluster has the time of the moment that was restored. */
  private static Instant began(Span span) {
    Point snapshot = span.range().first();
    try (SlotReader slots = span.history().slotsAfter(snapshot.slot())) {
      for (int i = 0; i < MOST_UNDATED_SLOTS; i++) {
        Instant time = slots.next().map(ChosenSlot::time).orElse(Instant.MIN);
        if (time.equals(Instant.MIN)) {
          break;
        }
        if (time.isAfter(snapshot.time())) {
          return time;
        }
      }
      return snapshot.time();
    } catch (StoreException damaged) {
      return snapshot.time();
    }
  }

  History history() {
    return first.history();
  }

  Point end() {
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
