package synod.diagnostics;

import java.time.Duration;
import java.util.function.Consumer;

/**
 * Tells the log the way back when a replica has had no leader for much longer than an election
 * takes. It warns once in each such time.
 */
public final class LeaderlessWarning {
  /** In suspect timeouts. */
  private static final int TIMEOUT = 10;

  private final long timeoutMs;
  private final Consumer<String> warn;
  private long fineAt;
  private boolean hasWarned;

  /** {@code now}: in ms; never falls. */
  public LeaderlessWarning(Duration suspect, long now, Consumer<String> warn) {
    this.timeoutMs = TIMEOUT * suspect.toMillis();
    this.warn = warn;
    this.fineAt = now;
  }

  /** {@code lacksLeader}: whether the replica has data, and knows no leader. */
  public void check(long now, boolean lacksLeader) {
    if (!lacksLeader) {
      fineAt = now;
      hasWarned = false;
    } else if (!hasWarned && now - fineAt >= timeoutMs) {
      hasWarned = true;
      warn.accept(
          "no leader for "
              + Outages.duration(now - fineAt)
              + ": 'status' tells which replicas are missing. If no quorum can come back, 'recover'"
              + " makes a cluster of the survivors (docs/operate/recovery.md)");
    }
  }
}
