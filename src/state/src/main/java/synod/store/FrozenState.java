package synod.store;

import java.util.function.LongSupplier;
import synod.commands.Reply;
import synod.store.keys.Keyspace;
import synod.store.keys.Query;
import synod.store.log.Command.CallLimits;

/** A state that stays as it is, for reads that take too long. They run later, one at a time. */
public final class FrozenState {
  private final Keys keys;
  private final LongSupplier frozenBytes;

  /** Gives each read a view of its own. */
  interface Keys {
    /** {@code inPages}: see {@link synod.commands.Database#isFrozen}. */
    Keyspace view(CallLimits limits, boolean inPages);
  }

  FrozenState(Keys keys, LongSupplier frozenBytes) {
    this.keys = keys;
    this.frozenBytes = frozenBytes;
  }

  /** See {@link Reply.Slow}. */
  public long frozenBytes() {
    return frozenBytes.getAsLong();
  }

  /**
   * Gives a {@link Reply.Slow}. Only a script runs at once: it has its limit of steps, and its
   * compiled form is for one thread.
   */
  public Reply read(Query query, CallLimits limits) {
    boolean isScript = query.runsScript();
    Keyspace view = keys.view(limits, !isScript);
    return isScript ? query.run(view) : new Reply.Slow(() -> query.run(view), frozenBytes);
  }
}
