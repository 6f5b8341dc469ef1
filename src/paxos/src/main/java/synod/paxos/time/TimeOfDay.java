package synod.paxos.time;

import java.util.List;
import synod.paxos.ReplicaId;

/**
 * The time of day on which a majority of the wall clocks agrees, as one process knows it. Absolute
 * times need it, and only it can tell for how long all replicas were down.
 *
 * <p>It belongs to the process and outlives its roles, which may run on different threads.
 */
public final class TimeOfDay {
  /** The time of day of a batch if no majority of the wall clocks agreed on one. */
  public static final long UNKNOWN = 0;

  /** Two wall clocks agree if they differ by no more than this. */
  public static final long TOLERANCE_MS = 2_000;

  /**
   * The times on which two majorities agree differ by no more than this: each is within the
   * tolerance of a clock that belongs to both.
   */
  public static final long MARGIN_MS = 2 * TOLERANCE_MS;

  private final LogClock.Source source;

  /** The voters that have agreed last, or none yet. */
  private List<ReplicaId> voters = List.of();

  /** The agreed time of day minus {@link LogClock.Source#elapsed}. */
  private long offset;

  private boolean isAgreed;

  /** Whether the clocks were corrected, and the log still has a time of day from before that. */
  private boolean isCorrected;

  TimeOfDay(LogClock.Source source) {
    this.source = source;
  }

  /**
   * Records that these voters agree. {@code newOffset} is their time of day minus {@link
   * LogClock.Source#elapsed}.
   */
  public synchronized void agreed(long newOffset, List<ReplicaId> by) {
    isCorrected |= !voters.isEmpty() && Math.abs(newOffset - offset) > MARGIN_MS;
    offset = newOffset;
    voters = by;
    isAgreed = true;
  }

  /**
   * Records that these voters disagree. An earlier agreement stays valid only if it had the same
   * voters.
   */
  public synchronized void disputed(List<ReplicaId> by) {
    isAgreed &= voters.equals(by);
  }

  /** Returns the agreed time of day in ms since 1970, or {@link #UNKNOWN}. */
  public synchronized long now() {
    return isAgreed ? offset + source.elapsed() : UNKNOWN;
  }

  /**
   * Notes the time of day of an applied slot. A clock correction is over once the log reflects it.
   */
  synchronized void applied(long ofLog) {
    if (isCorrected && Math.abs(now() - ofLog) <= MARGIN_MS) {
      isCorrected = false;
    }
  }

  /**
   * Returns a lower bound on the ms between the time of day {@code ofLog} and {@code today}, a
   * result of {@link #now}, or 0 if the wall clocks cannot tell. A clock correction that this
   * process has seen does not count as elapsed time.
   */
  public synchronized long passedBetween(long ofLog, long today) {
    boolean canTell = today != UNKNOWN && !isCorrected && ofLog != UNKNOWN;
    return canTell ? Math.max(0, today - ofLog - MARGIN_MS) : 0;
  }
}
