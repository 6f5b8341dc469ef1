package synod.replica.resources;

import synod.diagnostics.BackupState;
import synod.diagnostics.Outages;

/** Tells the log once that the backups work, once that they fail, and once that they work again. */
public final class BackupLog {
  /** An almost full disk fails and works in turn. */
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
