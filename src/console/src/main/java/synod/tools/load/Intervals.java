package synod.tools.load;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;

/** Divides a run into intervals. */
final class Intervals {
  private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);

  private final Measurements metrics;
  private final long intervalNs;
  private final long startNs;
  private final List<Interval> intervals = new ArrayList<>();
  private final Sum total;
  private final Sum currentSecond;
  private long lastEndNs;

  Intervals(Measurements metrics, long intervalNs, long startNs) {
    this.metrics = metrics;
    this.intervalNs = intervalNs;
    this.startNs = startNs;
    this.total = new Sum(startNs);
    this.currentSecond = new Sum(startNs);
    this.lastEndNs = startNs;
  }

  long startNs() {
    return startNs;
  }

  /**
   * When the next interval should end. Ends are multiples of the interval since the start, so a
   * late end does not shift the following ones.
   */
  long nextEndNs() {
    long next = startNs + ((lastEndNs - startNs) / intervalNs + 1) * intervalNs;
    return next - lastEndNs < intervalNs / 2 ? next + intervalNs : next;
  }

  /** Ends an interval. One that is too short for a meaningful rate counts only in the sums. */
  void endInterval(long nowNs) {
    Measurements.Sample sample = metrics.takeSample();
    total.add(sample);
    currentSecond.add(sample);
    if (nowNs - lastEndNs >= intervalNs / 2) {
      intervals.add(Interval.of(lastEndNs, nowNs, sample));
    }
    lastEndNs = nowNs;
  }

  /** The progress, if a second or a longer interval has just ended. */
  Optional<Result.Progress> progress() {
    return lastEndNs - currentSecond.fromNs > SECOND_NS - intervalNs / 2
        ? Optional.of(new Result.Progress(currentSecond.take(lastEndNs), total.until(lastEndNs)))
        : Optional.empty();
  }

  List<Interval> intervals() {
    return List.copyOf(intervals);
  }

  /** The whole run up to the end of the last interval. */
  Interval total() {
    return total.until(lastEndNs);
  }

  /** A sum of samples since {@code fromNs}. */
  private static final class Sum {
    private final Histogram latencies = Measurements.emptyHistogram();
    private long refused;
    private long unknown;
    private long fromNs;

    private Sum(long fromNs) {
      this.fromNs = fromNs;
    }

    private void add(Measurements.Sample sample) {
      latencies.add(sample.latencies());
      refused += sample.refused();
      unknown += sample.unknown();
    }

    private Interval until(long nowNs) {
      return Interval.of(fromNs, nowNs, new Measurements.Sample(latencies, refused, unknown));
    }

    /** Returns the sum and resets it. */
    private Interval take(long nowNs) {
      Interval interval = until(nowNs);
      latencies.reset();
      refused = 0;
      unknown = 0;
      fromNs = nowNs;
      return interval;
    }
  }
}
