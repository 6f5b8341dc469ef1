package synod.replica.figures;

import java.util.Arrays;
import synod.paxos.Figures;

/** The last {@link Figures#SECONDS} values of one figure. Each result is 0 without a value. */
final class Samples {
  private final long[] values = new long[Figures.SECONDS];
  private long added;

  void add(long value) {
    values[(int) (added++ % values.length)] = value;
  }

  int count() {
    return (int) Math.min(added, values.length);
  }

  long sum() {
    return Arrays.stream(values).sum();
  }

  /** Of an even number of values, this is the lower of the two in the middle. */
  long median() {
    long[] sorted = Arrays.copyOf(values, count());
    Arrays.sort(sorted);
    return sorted.length == 0 ? 0 : sorted[(sorted.length - 1) / 2];
  }
}
