package synod.server.call;

import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/**
 * The number of calls of one command, and a histogram of their latencies in microseconds. A latency
 * lasts from the arrival of the request until its reply is written.
 */
public final class CommandStats {
  /** Longer calls are recorded as this long, about four and a half minutes. */
  private static final long MAX_MICROS = (1L << 28) - 1;

  /** Buckets are at most a sixteenth of their values wide, and a histogram takes 3 KiB. */
  private static final int SIGNIFICANT_DIGITS = 1;

  private long micros;
  private long rejected;
  private long failed;
  private long scripted;

  /** Allocated by the first call: most commands are never used. */
  private @Nullable Histogram latencies;

  public void recordCall(long latencyMicros, boolean succeeded) {
    if (latencies == null) {
      latencies = new Histogram(MAX_MICROS, SIGNIFICANT_DIGITS);
    }
    latencies.recordValue(Math.max(0, Math.min(latencyMicros, MAX_MICROS)));
    micros += latencyMicros;
    failed += succeeded ? 0 : 1;
  }

  /** Scripts have called the command. Their time counts for the script. */
  public void recordScripted(long calls, long failures) {
    scripted += calls;
    failed += failures;
  }

  public long scripted() {
    return scripted;
  }

  /** The server refused the command before its handler ran. */
  public void recordRejection() {
    rejected++;
  }

  public void reset() {
    micros = 0;
    rejected = 0;
    failed = 0;
    scripted = 0;
    latencies = null;
  }

  public long calls() {
    return latencies == null ? 0 : latencies.getTotalCount();
  }

  public long micros() {
    return micros;
  }

  public long rejected() {
    return rejected;
  }

  public long failed() {
    return failed;
  }

  /** A latency in microseconds that {@code percent} of the calls did not exceed. */
  public long percentile(double percent) {
    return latencies == null ? 0 : latencies.getValueAtPercentile(percent);
  }

  /** The number of calls that took less than 2^{@code exponent} microseconds. */
  public long callsBelow(int exponent) {
    return latencies == null ? 0 : latencies.getCountBetweenValues(0, (1L << exponent) - 1);
  }
}
