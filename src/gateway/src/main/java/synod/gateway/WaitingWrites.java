package synod.gateway;

import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;

/**
 * The connections that wait for the {@link WriteBudget}. They get equal shares of the bytes, so
 * smaller writes go first. One in sixteen is the one that has waited longest, so that a large write
 * need not wait until each of a thousand connections has sent as many bytes.
 *
 * <p>Source: Golestani, A Self-Clocked Fair Queueing Scheme for Broadband Applications, 1994.
 */
final class WaitingWrites<T> {
  private static final int OLDEST_EVERY = 16;

  private final NavigableSet<Entry<T>> byFinish =
      new TreeSet<>(
          Comparator.<Entry<T>>comparingLong(Entry::finish).thenComparingLong(Entry::number));
  private final NavigableSet<Entry<T>> byArrival =
      new TreeSet<>(Comparator.comparingLong(Entry::number));
  private final Set<Entry<T>> byWait = new LinkedHashSet<>();
  private long virtualTime;
  private long taken;

  record Entry<T>(T owner, long finish, long number) {}

  boolean isEmpty() {
    return byFinish.isEmpty();
  }

  /** {@code number} is higher for a later arrival, and differs between the owners. */
  Entry<T> add(T owner, long bytes, long number) {
    Entry<T> entry = new Entry<>(owner, virtualTime + bytes, number);
    byFinish.add(entry);
    byArrival.add(entry);
    byWait.add(entry);
    return entry;
  }

  void remove(Entry<T> entry) {
    byFinish.remove(entry);
    byArrival.remove(entry);
    byWait.remove(entry);
  }

  T take(boolean newestFirst) {
    Entry<T> next;
    if (++taken % OLDEST_EVERY == 0) {
      next = byWait.iterator().next();
    } else if (newestFirst) {
      next = byArrival.last();
    } else {
      next = byFinish.first();
      virtualTime = next.finish();
    }
    remove(next);
    return next.owner();
  }
}
