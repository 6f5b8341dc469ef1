package synod.paxos.lease;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * When a leader has first sent its slots, or its confirmations. It has one entry for each ms at
 * most, and forgets those that can give no lease any more.
 */
final class SendTimes {
  /** The first number that was sent in each ms. */
  private final TreeMap<Long, Moment> times = new TreeMap<>();

  /** Numbers must rise. */
  void add(long number, Moment now) {
    if (times.isEmpty() || times.lastEntry().getValue().elapsed() != now.elapsed()) {
      times.put(number, now);
    }
    while (now.elapsed() - times.firstEntry().getValue().elapsed() >= LeaseTimes.USE_MS) {
      times.pollFirstEntry();
    }
  }

  /** Empty if it was sent long ago. */
  Optional<Moment> of(long number) {
    return Optional.ofNullable(times.floorEntry(number)).map(Map.Entry::getValue);
  }

  void clear() {
    times.clear();
  }
}
