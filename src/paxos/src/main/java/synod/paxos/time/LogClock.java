package synod.paxos.time;

import java.util.Optional;
import synod.paxos.Ballot;

/**
 * What a process knows of the {@linkplain LogTime time of the log}: the last slot that it has
 * applied, and its monotonic clock at that moment. No message changes it.
 *
 * <p>It belongs to the process and outlives its roles, which may run on different threads.
 */
public final class LogClock {
  private static final long NO_SLOT = Long.MAX_VALUE;

  private final Source source;
  private final TimeOfDay timeOfDay;
  private Applied last;

  /** The slot for which the leader here waits. */
  private long awaited = NO_SLOT;

  /** The last run that this process has opened, and its time less {@link Source#elapsed}. */
  private Ballot stamper = Ballot.NONE;

  private long offset;

  /** See {@link #leap}. */
  private long least;

  /** The two clocks of a machine. */
  public interface Source {
    /** Milliseconds that neither fall nor jump, from an arbitrary beginning. */
    long elapsed();

    /** Milliseconds since 1970 by the wall clock, which may be wrong, and corrected at any time. */
    long timeOfDay();
  }

  /**
   * The state of this replica.
   *
   * @param level 0 if the log is empty
   * @param at {@link Source#elapsed}, read after the slot was applied, installed or loaded
   */
  public record Applied(long slot, LogTime time, int level, long at) {}

  public LogClock(Source source) {
    this.source = source;
    this.timeOfDay = new TimeOfDay(source);
    this.last = new Applied(0, LogTime.ZERO, 0, source.elapsed());
  }

  public Source source() {
    return source;
  }

  public TimeOfDay timeOfDay() {
    return timeOfDay;
  }

  // ---------------------------------------------------------------- the learner

  /** The state here may have changed. Returns whether the leader here has waited for that. */
  public synchronized boolean applied(long slot, LogTime time, int level) {
    if (slot > last.slot()) {
      last = new Applied(slot, time, level, source.elapsed());
      timeOfDay.applied(time.timeOfDay());
    }
    boolean wakes = slot >= awaited;
    awaited = wakes ? NO_SLOT : awaited;
    return wakes;
  }

  // ---------------------------------------------------------------- the leader

  public synchronized Applied last() {
    return last;
  }

  /** The state here if it has applied this slot. Otherwise {@link #applied} will tell. */
  public synchronized Optional<Applied> await(long slot) {
    awaited = last.slot() < slot ? slot : NO_SLOT;
    return last.slot() < slot ? Optional.empty() : Optional.of(last);
  }

  /** A run of this process begins, with this time at this reading of {@link Source#elapsed}. */
  public synchronized void open(Ballot ballot, long time, long at) {
    stamper = ballot;
    offset = Math.max(time, least) - at;
  }

  /** The time of the last run that this process has opened. */
  public synchronized long timeOfRun() {
    return offset + source.elapsed();
  }

  // ---------------------------------------------------------------- readers

  /**
   * The time of the log now. At the replica whose run is open it is exact. Elsewhere it lags by the
   * delay with which the last slot was applied.
   */
  public synchronized long time() {
    boolean isOwn = !stamper.equals(Ballot.NONE) && stamper.equals(last.time().keeper());
    return isOwn ? timeOfRun() : Math.max(least, last.time().time() + source.elapsed() - last.at());
  }

  /**
   * How many ms may have passed since the log had these times. The last slot may have been applied
   * long after it was stamped, so the wall clock counts, too.
   */
  public long since(long time, long dayOfLog) {
    long agreed = timeOfDay.now();
    long today = agreed == TimeOfDay.UNKNOWN ? source.timeOfDay() : agreed;
    long byDay = dayOfLog == TimeOfDay.UNKNOWN || today == TimeOfDay.UNKNOWN ? 0 : today - dayOfLog;
    return Math.max(0, Math.max(time() - time, byDay));
  }

  /** For tests of applications: so many ms have passed at once, as the next stamp will say. */
  public synchronized void leap(long ms) {
    least = time() + ms;
    offset += ms;
  }
}
