package synod.replica.resources;

import synod.diagnostics.BackupState;
import synod.diagnostics.Outages;

/** Logs one line when backups first succeed, when they begin to fail, and when they recover. */
public final class BackupLog {
  /**
   * A recovery is logged only after this time without a failure, because an almost full disk fails
   * intermittently.
   */
  static final long STEADY_MS = 10_000;

  private enum Told {
    NOTHING,
    WORKS,
    FAILS
  }

  private final Outages.Listener listener;
  private Told told = Told.NOTHING;
  private long failedAt;

  public BackupLog(Outages.Listener listener) {
    this.listener = listener;
  }

  public void check(BackupState state, long nowMs) {
    if (state.problem().isPresent()) {
      failedAt = nowMs;
      tell(Told.FAILS, state, "fail, and the store serves on: " + state.problem().get());
    } else if (state.time().isPresent() && told == Told.NOTHING) {
      tell(Told.WORKS, state, "reach slot " + state.slot());
    } else if (state.time().isPresent() && nowMs - failedAt >= STEADY_MS) {
      tell(Told.WORKS, state, "work again, and reach slot " + state.slot());
    }
  }

  private void tell(Told now, BackupState state, String text) {
    if (now != told) {
      told = now;
      listener.report(now == Told.FAILS, "the backups in " + state.directory() + " " + text);
    }
  }
}
