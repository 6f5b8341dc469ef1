package synod.replica.resources;

import java.util.Optional;
import java.util.concurrent.TimeUnit;
import synod.diagnostics.Outages;

/**
 * Logs when this replica begins to refuse commands that add data, and when it accepts them again.
 * Close to the limit both can alternate many times a second, so there is at most one line a minute,
 * and the last line is always true a minute later.
 */
public final class RefusalLog {
  private static final long REPEAT_AFTER_MS = TimeUnit.MINUTES.toMillis(1);

  private final Outages.Listener listener;
  private boolean refuses;
  private long toldAt = Long.MIN_VALUE;

  public RefusalLog(Outages.Listener listener) {
    this.listener = listener;
  }

  /**
   * Logs a change if one is due. {@code why} is the reason for refusals, or empty if there are
   * none.
   */
  public void check(Optional<String> why, long nowMs) {
    boolean isNew = why.isPresent() != refuses;
    if (isNew && (toldAt == Long.MIN_VALUE || nowMs - toldAt >= REPEAT_AFTER_MS)) {
      refuses = why.isPresent();
      toldAt = nowMs;
      listener.report(
          refuses,
          why.map(reason -> "refuses commands that add data: " + reason)
              .orElse("accepts commands that add data again"));
    }
  }
}
