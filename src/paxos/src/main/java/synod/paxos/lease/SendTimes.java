package synod.paxos.lease;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Records when a leader first sent its slots, or its confirmations. It has one entry for each ms at
 * most, and forgets those that are too old to extend a lease.
 */
final class SendTimes {
  /**
   * Maps the number of the first slot or confirmation that was sent in each ms to its send time.
   */
  private final TreeMap<Long, Moment> times = new TreeMap<>();

  /**
   * Records the send time of a slot or confirmation. The numbers must increase from call to call.
   */
  void add(long number, Moment now) {
    if (times.isEmpty() || times.lastEntry().getValue().elapsed() != now.elapsed()) {
      times.put(number, now);
    }
    while (now.elapsed() - times.firstEntry().getValue().elapsed() >= LeaseTimes.USE_MS) {
      times.pollFirstEntry();
    }
  }

  /** Returns the send time, or empty if it is too old to extend a lease. */
  Optional<Moment> of(long number) {
    return Optional.ofNullable(times.floorEntry(number)).map(Map.Entry::getValue);
  }

  void clear() {
    times.clear();
  }
}
