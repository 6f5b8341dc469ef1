package synod.store.recorded;

import java.util.List;

/**
 * Stands between the code that {@link MutableStore} compiles and its constants. It counts how often
 * each is read, and changes some. Only one thread may use it.
 */
public final class Mutation {
  private static long[] reads = new long[0];
  private static boolean[] mutated = new boolean[0];
  private static Change change = Change.ONE_MORE;
  private static long readsLeft;

  private Mutation() {}

  /** For a fraction, "one" is a thousandth of it. */
  enum Change {
    ONE_MORE(1),
    ONE_LESS(-1);

    private final int step;

    Change(int step) {
      this.step = step;
    }
  }

  /** Ends a run that its changed constant keeps in a loop. */
  static final class Endless extends Error {
    private static final long serialVersionUID = 1;
  }

  /** Returns the counts of the reads from now on, by the number of the constant. */
  static long[] count(int constants) {
    mutated = new boolean[constants];
    reads = new long[constants];
    return reads;
  }

  static void change(List<Integer> constants, Change how, long maxReads) {
    reads = new long[reads.length];
    mutated = new boolean[reads.length];
    constants.forEach(constant -> mutated[constant] = true);
    change = how;
    readsLeft = maxReads;
  }

  private static boolean isMutated(int constant) {
    reads[constant]++;
    if (mutated[constant] && --readsLeft < 0) {
      throw new Endless();
    }
    return mutated[constant];
  }

  public static long of(int constant, long value) {
    return isMutated(constant) ? value + change.step : value;
  }

  public static double of(int constant, double value) {
    return isMutated(constant) ? value * (1 + change.step / 1000.0) : value;
  }

  /** A {@code switch} whose label has changed no longer finds the old value. */
  public static int selector(int constant, int label, int value) {
    return value == label && isMutated(constant) ? Integer.MIN_VALUE : value;
  }
}
