package synod.commands.hyperloglog;

/**
 * The number of elements that registers stand for (Ertl: New cardinality estimation algorithms for
 * HyperLogLog sketches, 2017, algorithm 6). The standard error is 0.81 %. It uses only operations
 * whose results IEEE 754 fixes, so all machines get the same number.
 */
final class Estimate {
  /** 1 / (2 ln 2). */
  private static final double ALPHA = 0.7213475204444817;

  private Estimate() {}

  /** {@code withValue} says how many registers have each value. */
  static long of(int[] withValue) {
    double m = Observation.REGISTERS;
    double z = m * tau((m - withValue[Observation.VALUE_BITS + 1]) / m);
    for (int value = Observation.VALUE_BITS; value >= 1; value--) {
      z = (z + withValue[value]) / 2;
    }
    z += m * sigma(withValue[0] / m);
    return Math.round(ALPHA * m * m / z);
  }

  /** Corrects for the share of registers that are still 0. */
  private static double sigma(double share) {
    if (share == 1) {
      return Double.POSITIVE_INFINITY;
    }
    double power = share;
    double sum = share;
    double before = Double.NaN;
    for (double weight = 1; sum != before; weight *= 2) {
      before = sum;
      power *= power;
      sum += power * weight;
    }
    return sum;
  }

  /** Corrects for registers that have the greatest value. {@code share} is that of the others. */
  private static double tau(double share) {
    if (share == 0 || share == 1) {
      return 0;
    }
    double root = share;
    double sum = 1 - share;
    double before = Double.NaN;
    for (double weight = 0.5; sum != before; weight /= 2) {
      before = sum;
      root = Math.sqrt(root);
      sum -= (1 - root) * (1 - root) * weight;
    }
    return sum / 3;
  }
}
