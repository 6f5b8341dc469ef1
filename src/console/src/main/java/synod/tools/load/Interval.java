package synod.tools.load;

import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;

/** The measurements of one interval. All times are those of {@link System#nanoTime}. */
public record Interval(long fromNs, long toNs, Counts counts, Latency latency) {
  private static final double MICROS_PER_MS = 1000;

  /** The number of requests that ended in the interval, by outcome. */
  public record Counts(long done, long refused, long unknown) {
    public long errors() {
      return refused + unknown;
    }
  }

  /** Percentiles of the successful requests in ms; 0 if there are none. */
  public record Latency(double p50, double p99, double p999, double max) {}

  static Interval of(long fromNs, long toNs, Measurements.Sample sample) {
    Histogram latencies = sample.latencies();
    return new Interval(
        fromNs,
        toNs,
        new Counts(latencies.getTotalCount(), sample.refused(), sample.unknown()),
        new Latency(
            percentile(latencies, 50),
            percentile(latencies, 99),
            percentile(latencies, 99.9),
            latencies.getMaxValue() / MICROS_PER_MS));
  }

  private static double percentile(Histogram latencies, double percent) {
    return latencies.getValueAtPercentile(percent) / MICROS_PER_MS;
  }

  /** Successful requests per second. */
  public double rate() {
    return counts.done() * (double) TimeUnit.SECONDS.toNanos(1) / Math.max(1, toNs - fromNs);
  }

  /** Whether no request succeeded. */
  public boolean isOutage() {
    return counts.done() == 0;
  }
}
