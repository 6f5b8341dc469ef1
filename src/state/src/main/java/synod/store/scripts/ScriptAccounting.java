package synod.store.scripts;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import synod.commands.CalledCommands;
import synod.commands.Refusal;
import synod.store.log.ScriptGrant;

/**
 * The budget and the statistics of the scripts in the current request. Most requests run no script,
 * so both are created on first use.
 */
public final class ScriptAccounting {
  private final ScriptHost host;
  private @Nullable CalledCommands called;
  private @Nullable Credit credit;

  /**
   * The credit of a request with a grant. Unlike {@link #credit}, it is kept after the request
   * ends, so that the slot can decide whether to postpone it.
   */
  private @Nullable GrantedCredit granted;

  public ScriptAccounting(ScriptHost host) {
    this.host = host;
  }

  /** Forgets the grant of the previous request. */
  public void beginCommand() {
    granted = null;
  }

  /** Forgets a finished read, so that the next one can reuse this object. */
  public void reset() {
    called = null;
    granted = null;
  }

  public CalledCommands called() {
    if (called == null) {
      called = new CalledCommands();
    }
    return called;
  }

  /** See {@link CalledCommands#refused}. */
  public void refused(Refusal refusal) {
    if (called != null) {
      called.refused(refusal);
    }
  }

  /** See {@link CalledCommands#forgetScript}. */
  public void forgetScript() {
    if (called != null) {
      called.forgetScript();
    }
  }

  /**
   * Returns and resets the statistics. The result is null if no script has run since the last call.
   */
  public @Nullable CalledCommands takeCalled() {
    CalledCommands taken = called;
    called = null;
    return taken;
  }

  public Credit credit() {
    if (credit == null) {
      Optional<ScriptGrant> grant = host.grant();
      granted = grant.isPresent() ? new GrantedCredit(host, grant.get()) : null;
      credit = granted == null ? new EarnedCredit(host) : granted;
    }
    return credit;
  }

  /** Returns the credit of the last request, if that had a grant and has used it. */
  public Optional<GrantedCredit> granted() {
    return Optional.ofNullable(granted);
  }

  /** See {@link GrantedCredit#isExceeded}. */
  public boolean exceedsGrant(Refusal refusal) {
    return granted != null && granted.isExceeded(refusal.code());
  }

  /**
   * Returns the credit without creating it. It is null until the current request runs a script or
   * reaches a limit.
   */
  public @Nullable Credit usedCredit() {
    return credit;
  }

  /** See {@link Credit#repay}. */
  public void endCredit() {
    if (credit != null) {
      credit.repay();
      credit = null;
    }
  }
}
