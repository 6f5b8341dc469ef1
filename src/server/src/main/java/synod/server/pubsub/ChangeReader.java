package synod.server.pubsub;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import synod.server.call.Watch;
import synod.store.events.ChangeHistory;
import synod.store.events.ChangeHistory.Page;
import synod.store.events.ChangeHistory.Place;
import synod.store.events.SlotEvents.KeyChange;

/**
 * Reads from the history what one watch would send, as much as fits into one reply.
 *
 * @param shows whether the client gets a change of a key that the watch covers
 * @param count the number of changes after which a batch ends as soon as it can
 */
record ChangeReader(Watch watch, int database, Predicate<KeyChange> shows, long count) {
  /** The same as {@link #count}, for the memory of the changes. */
  private static final int MAX_BYTES = 1 << 20;

  /** All changes from some version to before {@code next}. It has whole commands only. */
  record Batch(List<KeyChange> changes, long next) {}

  /** Whether the client gets a change that the watch covers. */
  boolean wants(KeyChange change) {
    return change.concerns(database) && (change.isOfAllKeys() || shows.test(change));
  }

  /** Empty if some of the changes are no longer known, or if the database was swapped. */
  Optional<Batch> read(ChangeHistory history, long from) {
    WatchIndex<Watch> index = new WatchIndex<>();
    index.all().put(watch, watch);
    List<KeyChange> found = new ArrayList<>();
    long bytes = 0;
    Optional<Page> read = history.read(Place.of(from), index::concerns);
    while (read.isPresent()) {
      Page page = read.get();
      for (KeyChange change : page.changes()) {
        if (isFull(found, bytes) && mayEndBefore(change.version(), found, history)) {
          return Optional.of(new Batch(found, change.version()));
        }
        if (index.anyCovering(change, page.interim(), any -> wants(change))) {
          if (change.event().equals(KeyChange.SWAPPED)) {
            return Optional.empty();
          }
          found.add(change);
          bytes += WatchMessages.memoryOf(change);
        }
      }
      long next = page.next().version();
      if (page.isLast() || (isFull(found, bytes) && mayEndBefore(next, found, history))) {
        return Optional.of(new Batch(found, Math.max(from, next)));
      }
      read = history.read(page.next(), index::concerns);
    }
    return Optional.empty();
  }

  private boolean isFull(List<KeyChange> found, long bytes) {
    return found.size() >= count || bytes >= MAX_BYTES;
  }

  private static boolean mayEndBefore(long version, List<KeyChange> found, ChangeHistory history) {
    return version > found.getLast().version() && history.isCompleteBefore(version);
  }
}
