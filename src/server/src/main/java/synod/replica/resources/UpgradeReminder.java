package synod.replica.resources;

import java.util.concurrent.TimeUnit;
import synod.base.Level;
import synod.diagnostics.Outages;

/**
 * Logs an unfinished upgrade: at once as a notice, since each rolling upgrade passes through that
 * state, and then as a warning each hour.
 */
public final class UpgradeReminder {
  static final long INTERVAL_MS = TimeUnit.HOURS.toMillis(1);

  private final Outages.Listener listener;
  private boolean hasTold;
  private long toldAt;

  public UpgradeReminder(Outages.Listener listener) {
    this.listener = listener;
  }

  /** {@code level} is that of the log. */
  public void check(int level, long nowMs) {
    if (!Level.awaitsUpgrade(level)) {
      if (hasTold) {
        listener.report(false, "the upgrade is finished");
      }
      hasTold = false;
    } else if (!hasTold || nowMs - toldAt >= INTERVAL_MS) {
      listener.report(
          hasTold,
          "the upgrade is unfinished, so some fixes and features are off: when all replicas run"
              + " this version, type 'upgrade finish' in the console");
      hasTold = true;
      toldAt = nowMs;
    }
  }
}
