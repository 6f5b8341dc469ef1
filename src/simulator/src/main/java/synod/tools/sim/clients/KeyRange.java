package synod.tools.sim.clients;

import java.util.List;
import java.util.stream.IntStream;

/**
 * The numbers of the keys that some clients share. After a few requests with an unknown outcome
 * they go on with other keys. Each of these requests may take effect at any time, which makes the
 * search for an order slower.
 */
final class KeyRange {
  private final int lowest;
  private final int size;
  private final int maxUnknown;
  private int unknown;

  KeyRange(int lowest, int size, int maxUnknown) {
    this.lowest = lowest;
    this.size = size;
    this.maxUnknown = maxUnknown;
  }

  /** The first of the keys in use. */
  int first() {
    return lowest + unknown / maxUnknown * size;
  }

  int size() {
    return size;
  }

  void countUnknown() {
    unknown++;
  }

  /** The names of all strings and counters that were in use. */
  List<String> used() {
    int count = first() + size - lowest;
    return IntStream.range(0, 2 * count)
        .mapToObj(i -> (i < count ? "s" : "n") + (lowest + i % count))
        .toList();
  }
}
