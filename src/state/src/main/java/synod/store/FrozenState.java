package synod.store;

import synod.commands.Reply;
import synod.store.keys.Keyspace;
import synod.store.keys.Query;
import synod.store.keys.ScriptTrial;
import synod.store.log.Command.CallLimits;

/** A state that stays as it is, for reads that take too long. They run later, one at a time. */
public final class FrozenState {
  private final Keys keys;
  private final ScriptTrial.Heap heap;

  /** Gives each read a view of its own. */
  interface Keys {
    /** {@code inPages}: see {@link synod.commands.Database#isFrozen}. */
    Keyspace view(CallLimits limits, boolean inPages);
  }

  FrozenState(Keys keys, ScriptTrial.Heap heap) {
    this.keys = keys;
    this.heap = heap;
  }

  /** See {@link Reply.Slow}. */
  public long frozenBytes() {
    return heap.frozenBytes().getAsLong();
  }

  /**
   * Gives a {@link Reply.Slow}. A script with a grant gives {@link Reply#NEEDS_TRIAL}. Another one
   * runs at once: it has its limit of steps, and its compiled form is for one thread.
   */
  public Reply read(Query query, CallLimits limits) {
    boolean isScript = query.runsScript();
    if (isScript && limits.grant().isPresent()) {
      return Reply.NEEDS_TRIAL;
    }
    Keyspace view = keys.view(limits, !isScript);
    return isScript ? query.run(view) : new Reply.Slow(() -> query.run(view), heap.frozenBytes());
  }

  /** The trial of a script that only reads. The limits have its grant. */
  public ScriptTrial trial(Query script, CallLimits limits) {
    return ScriptTrial.ofRead(script.commands().get(0).arguments(), keys.view(limits, false), heap);
  }
}
