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

  /**
   * The slot that must be applied before the local leader can go on, or {@link #NO_SLOT}: see
   * {@link #await}.
   */
  private long awaited = NO_SLOT;

  /**
   * The ballot of the last run that this process has opened. {@link #offset} is that run's log time
   * minus {@link Source#elapsed}.
   */
  private Ballot stamper = Ballot.NONE;

  private long offset;

  /** A lower bound of the log time, which only {@link #leap} sets. */
  private long least;

  /** The two clocks of a machine. */
  public interface Source {
    /** Returns the monotonic clock, in ms from an arbitrary origin. */
    long elapsed();

    /** Milliseconds since 1970 by the wall clock, which may be wrong, and corrected at any time. */
    long timeOfDay();
  }

  /**
   * The last slot that this replica has applied, with the log's time and level after it.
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

  /**
   * Records the last applied slot. Returns whether the local leader waits for it, and must be
   * woken.
   */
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

  /**
   * Returns the last applied slot if it is at least {@code slot}. Otherwise {@link #applied}
   * returns true once that slot is reached.
   */
  public synchronized Optional<Applied> await(long slot) {
    awaited = last.slot() < slot ? slot : NO_SLOT;
    return last.slot() < slot ? Optional.empty() : Optional.of(last);
  }

  /**
   * Starts the clock for this ballot's {@linkplain synod.paxos.Run run}. Its log time is {@code
   * time} when {@link Source#elapsed} reads {@code at}, or later after a {@link #leap}. Returns
   * that time.
   */
  public synchronized long open(Ballot ballot, long time, long at) {
    stamper = ballot;
    offset = Math.max(time, least) - at;
    return offset + at;
  }

  /** Returns the current log time according to the last run that this process has opened. */
  public synchronized long timeOfRun() {
    return offset + source.elapsed();
  }

  // ---------------------------------------------------------------- readers

  /**
   * Returns the current time of the log, in ms. It is exact at the leader whose {@linkplain
   * synod.paxos.Run run} includes the last applied slot. Elsewhere it lags by the delay with which
   * that slot was applied.
   */
  public synchronized long time() {
    boolean isOwn = !stamper.equals(Ballot.NONE) && stamper.equals(last.time().keeper());
    return isOwn ? timeOfRun() : Math.max(least, last.time().time() + source.elapsed() - last.at());
  }

  /**
   * Returns how many ms may have passed since the log time was {@code time} and the log's time of
   * day was {@code dayOfLog}. The last slot may have been applied long after it was stamped, so the
   * result is the greater of the intervals by the log time and by the wall clock.
   */
  public long since(long time, long dayOfLog) {
    long agreed = timeOfDay.now();
    long today = agreed == TimeOfDay.UNKNOWN ? source.timeOfDay() : agreed;
    long byDay = dayOfLog == TimeOfDay.UNKNOWN || today == TimeOfDay.UNKNOWN ? 0 : today - dayOfLog;
    return Math.max(0, Math.max(time() - time, byDay));
  }

  /**
   * Advances the log time by {@code ms}, for tests of applications. The next batch carries the new
   * time.
   */
  public synchronized void leap(long ms) {
    least = time() + ms;
    offset += ms;
  }
}
