package synod.benchmarks;

import java.util.Collection;
import java.util.Locale;
import java.util.function.ToDoubleFunction;
import java.util.stream.DoubleStream;

/** The values that one figure had in several rounds. */
public final class Figures {
  private final double[] sorted;

  private Figures(DoubleStream values) {
    sorted = values.sorted().toArray();
  }

  public static Figures of(Collection<Double> values) {
    return of(values, Double::doubleValue);
  }

  public static <T> Figures of(Collection<T> rounds, ToDoubleFunction<T> figure) {
    return new Figures(rounds.stream().mapToDouble(figure));
  }

  public double mean() {
    return DoubleStream.of(sorted).average().orElseThrow();
  }

  public double median() {
    return (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
  }

  public double max() {
    return sorted[sorted.length - 1];
  }

  public String range() {
    return format(sorted[0]) + " to " + format(max());
  }

  /** Such as "4.20 (4.10 to 4.30)". */
  public String medianAndRange() {
    return format(median()) + " (" + range() + ")";
  }

  /** Three significant digits, or all digits before the point. */
  static String format(double value) {
    return String.format(Locale.ROOT, value >= 100 ? "%,.0f" : "%.3g", value);
  }
}
