package synod.server.scripts;

import java.util.Optional;
import synod.commands.usage.Trait;
import synod.server.call.Call;
import synod.store.keys.ScriptTrial;
import synod.store.log.Outcome.Cause;
import synod.store.log.ScriptGrant;

/** A request that may need a trial. */
abstract sealed class ScriptRequest permits ScriptRead, ScriptWrite {
  final Call call;
  final ScriptRecord script;

  ScriptRequest(Call call, ScriptRecord script) {
    this.call = call;
    this.script = script;
  }

  /** A client that has closed only its side counts too: the server cannot tell them apart. */
  final boolean hasClientLeft() {
    return call.connection().state().hasEnded();
  }

  /** With other arguments, the same script may well end. */
  final boolean isSameAs(ScriptRequest other) {
    return this == other
        || (call.has(Trait.RUNS_SCRIPT)
            && call.database() == other.call.database()
            && call.from(1).equals(other.call.from(1)));
  }

  /** Freezes the state. If it cannot, it ends the request and returns nothing. */
  abstract Optional<ScriptTrial> beginTrial(ScriptGrant grant);

  abstract void endTrial(ScriptTrial.Result result);

  /** Ends the request, which has had no effect. */
  abstract void refuse(Cause cause);
}
