package synod.diagnostics;

import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Warns when a replica has had no leader for much longer than an election takes. {@code recover}
 * can lose writes, so the warning names it only if the processes that have ended leave no quorum.
 * Replicas that are merely silent may be serving. Each of the two warnings appears once in an
 * outage.
 */
public final class LeaderlessWarning {
  /** In suspect timeouts. */
  private static final int TIMEOUT = 10;

  private static final String RECOVER =
      ": too many replicas have ended. 'status' tells which. If no quorum can come back, 'recover'"
          + " makes a cluster of the survivors (docs/operate/recovery.md)";

  private final long timeoutMs;
  private final Consumer<String> warn;
  private long fineAt;
  private boolean hasWarned;
  private boolean hasNamedRecover;

  /** {@code now}: in ms; never falls. */
  public LeaderlessWarning(Duration suspect, long now, Consumer<String> warn) {
    this.timeoutMs = TIMEOUT * suspect.toMillis();
    this.warn = warn;
    this.fineAt = now;
  }

  /**
   * Warns if that is due.
   *
   * @param lacksLeader whether the replica has data, and knows no leader
   * @param tooManyHaveEnded whether the voters that may still run cannot elect a leader
   */
  public void check(long now, boolean lacksLeader, BooleanSupplier tooManyHaveEnded) {
    if (!lacksLeader) {
      fineAt = now;
      hasWarned = false;
      hasNamedRecover = false;
    } else if (!hasNamedRecover && now - fineAt >= timeoutMs) {
      hasNamedRecover = tooManyHaveEnded.getAsBoolean();
      if (hasNamedRecover || !hasWarned) {
        hasWarned = true;
        String advice = hasNamedRecover ? RECOVER : ": 'status' and 'explain leader' tell why";
        warn.accept("no leader for " + Outages.duration(now - fineAt) + advice);
      }
    }
  }
}
