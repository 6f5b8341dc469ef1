package synod.tools.load;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The result of a run.
 *
 * @param startedAt the wall-clock time of the start
 * @param total the measurements of the whole run
 * @param longestOutage the longest time in which no request succeeded
 * @param firstRefusal the error of one of the first refused requests; empty if there are none
 * @param firstUnknown why one of the first unknown outcomes is unknown; empty if there are none
 */
public record Result(
    LoadPlan plan,
    Instant startedAt,
    Interval total,
    List<Interval> intervals,
    Outage longestOutage,
    String firstRefusal,
    String firstUnknown) {
  private static final double SECOND = TimeUnit.SECONDS.toNanos(1);

  /** A time in which no request of any client succeeded. */
  public record Outage(long fromNs, long lengthNs) {}

  /** The state of a running load: its last second, and all of it so far. */
  public record Progress(Interval lastSecond, Interval total) {
    public double seconds() {
      return (total.toNs() - total.fromNs()) / SECOND;
    }
  }

  /** Converts a time to seconds since the start. */
  public double seconds(long ns) {
    return (ns - total.fromNs()) / SECOND;
  }

  /** The intervals without a success, with adjacent ones joined. */
  List<Outage> outages() {
    List<Outage> outages = new ArrayList<>();
    long lastEndNs = Long.MIN_VALUE;
    for (Interval interval : intervals.stream().filter(Interval::isOutage).toList()) {
      boolean continues = interval.fromNs() == lastEndNs;
      long from = continues ? outages.removeLast().fromNs() : interval.fromNs();
      outages.add(new Outage(from, interval.toNs() - from));
      lastEndNs = interval.toNs();
    }
    return outages;
  }
}
