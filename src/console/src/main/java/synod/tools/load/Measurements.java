package synod.tools.load;

import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.Recorder;

/**
 * The measurements of all clients. Clients record without waiting for each other; one thread takes
 * the samples.
 */
final class Measurements {
  /** Longer than a client waits for a reply. */
  private static final long MAX_LATENCY_US = 60_000_000;

  private static final int SIGNIFICANT_DIGITS = 3;
  private static final long NS_PER_US = 1000;

  private final Recorder recorder = new Recorder(MAX_LATENCY_US, SIGNIFICANT_DIGITS);
  private final LongAdder refused = new LongAdder();
  private final LongAdder unknown = new LongAdder();
  private volatile String firstRefusal = "";
  private volatile String firstUnknown = "";
  private Histogram lastLatencies = recorder.getIntervalHistogram();
  private volatile OutageTimer outages = new OutageTimer(0);

  /**
   * The measurements of some time.
   *
   * @param latencies of successful requests in microseconds; valid until the next sample is taken
   */
  record Sample(Histogram latencies, long refused, long unknown) {}

  static Histogram emptyHistogram() {
    return new Histogram(MAX_LATENCY_US, SIGNIFICANT_DIGITS);
  }

  void start(long nowNs) {
    outages = new OutageTimer(nowNs);
  }

  void recordDone(long sentNs, long answeredNs) {
    recorder.recordValue(Math.min(MAX_LATENCY_US, (answeredNs - sentNs) / NS_PER_US));
    outages.recordSuccess(answeredNs);
  }

  void recordRefused(String error) {
    refused.increment();
    firstRefusal = firstRefusal.isEmpty() ? error : firstRefusal;
  }

  void recordUnknown(String reason) {
    unknown.increment();
    firstUnknown = firstUnknown.isEmpty() ? reason : firstUnknown;
  }

  /** Returns everything since the last sample, and starts a new one. */
  Sample takeSample() {
    lastLatencies = recorder.getIntervalHistogram(lastLatencies);
    return new Sample(lastLatencies, refused.sumThenReset(), unknown.sumThenReset());
  }

  String firstRefusal() {
    return firstRefusal;
  }

  String firstUnknown() {
    return firstUnknown;
  }

  /** The longest outage of a run that ends now. */
  Result.Outage longestOutage(long nowNs) {
    outages.recordSuccess(nowNs);
    return outages.longest;
  }

  /** Measures the longest time between two successes. */
  private static final class OutageTimer {
    private final AtomicLong lastSuccessNs;
    private volatile Result.Outage longest;

    private OutageTimer(long startNs) {
      this.lastSuccessNs = new AtomicLong(startNs);
      this.longest = new Result.Outage(startNs, 0);
    }

    /** Clients may report out of order: only the latest time counts. */
    private void recordSuccess(long nowNs) {
      long before = lastSuccessNs.getAndAccumulate(nowNs, Math::max);
      if (nowNs - before > longest.lengthNs()) {
        keepLonger(new Result.Outage(before, nowNs - before));
      }
    }

    private synchronized void keepLonger(Result.Outage outage) {
      if (outage.lengthNs() > longest.lengthNs()) {
        longest = outage;
      }
    }
  }
}
