package synod.process;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;

/**
 * When each client had which lock, by its own clock. Two clients never have the same one at once.
 */
final class HeldLocks {
  private final List<Held> all = new ArrayList<>();

  /**
   * @param from when the client was told that it has the lock
   * @param until when it began to release the lock, or when its time was over by the client's clock
   */
  record Held(String lock, String client, long from, long until) {}

  synchronized void add(Held held) {
    if (held.from() < held.until()) {
      all.add(held);
    }
  }

  synchronized long count(String lock) {
    return all.stream().filter(held -> held.lock().equals(lock)).count();
  }

  /** The locks that two clients had at the same time, with how long. */
  synchronized List<String> overlaps() {
    TreeMap<String, Held> last = new TreeMap<>();
    List<String> found = new ArrayList<>();
    all.stream()
        .sorted(Comparator.comparingLong(Held::from))
        .forEach(next -> {
          Held before = last.get(next.lock());
          if (before != null && next.from() < before.until()) {
            long micros = (before.until() - next.from()) / 1000;
            found.add(before + " and " + next + " for " + micros + " µs");
          }
          if (before == null || before.until() < next.until()) {
            last.put(next.lock(), next);
          }
        });
    return found;
  }
}
