package synod.server.scripts;

import java.util.IdentityHashMap;
import java.util.Optional;
import java.util.function.Consumer;
import synod.gateway.PiggybackedReads;
import synod.server.call.Call;
import synod.server.call.Connection;
import synod.server.call.PausedWrites;
import synod.store.log.Command;
import synod.store.log.Outcome;
import synod.store.log.Outcome.Cause;
import synod.store.log.ScriptGrant;
import synod.transport.EventLoop;

/**
 * Sends the writes of clients to the log. Scripts get a grant, and so do the writes behind them.
 */
public final class ScriptWrites {
  final Trials trials;
  final FirstAttempts firstAttempts;
  final Retries retries;

  private final PausedWrites log;
  private final IdentityHashMap<Connection, WriteOrder> orders = new IdentityHashMap<>();

  /**
   * The log may have closed this generation for an earlier process. The first answer shows that.
   */
  private long generation = 1;

  public ScriptWrites(PausedWrites log, Trials trials, EventLoop loop) {
    this.log = log;
    this.trials = trials;
    this.retries = new Retries(trials.freeConnections);
    this.firstAttempts = new FirstAttempts(loop, trials.freeConnections);
  }

  /**
   * Writes a call or a transaction, under the client's number if it has one. {@code then} gets one
   * outcome, which is never {@link synod.store.log.Answer.Postponed}.
   */
  public void write(Call call, Command command, Consumer<Outcome> then) {
    Optional<ScriptRecord> script = trials.history.of(call, command);
    WriteOrder order = orders.isEmpty() ? null : orders.get(call.connection());
    if (order == null && script.isPresent()) {
      order = new WriteOrder(this, call.connection());
      orders.put(call.connection(), order);
    }
    if (order == null) {
      call.profile().takePlaceInLog();
      send(call, command, call.connection().pipeline().piggybacked(), then);
    } else {
      order.add(new ScriptWrite.Started(call, command, script, then));
    }
  }

  /** Ends the scripts of clients that have left, which may have written elsewhere since. */
  public void giveUpAbandoned() {
    firstAttempts.giveUpAbandoned();
    trials.refuse(ScriptRequest::hasClientLeft, Cause.SCRIPT_DROPPED);
  }

  void send(Call call, Command command, PiggybackedReads piggybacked, Consumer<Outcome> then) {
    log.write(call, command, piggybacked, then);
  }

  ScriptGrant.Terms newTerms() {
    return new ScriptGrant.Terms(trials.nextSeed(), 0);
  }

  /** The lowest generation that is not known to be closed. */
  long generation() {
    return generation;
  }

  void closed(long upTo) {
    generation = Math.max(generation, upTo + 1);
  }

  void forget(Connection idle) {
    orders.remove(idle);
  }
}
