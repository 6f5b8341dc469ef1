package synod.server.scripts;

import java.util.Optional;
import java.util.function.Consumer;
import synod.commands.Reply;
import synod.gateway.Pipeline;
import synod.server.call.Call;
import synod.server.call.Guards;
import synod.server.call.Outcomes;
import synod.store.StoreReader;
import synod.store.keys.ScriptTrial;
import synod.store.log.Outcome.Cause;
import synod.store.log.Outcome.NotDone;
import synod.store.log.ScriptGrant;

/** A script that only reads. Its trial gives the reply, and it never enters the log. */
final class ScriptRead extends ScriptRequest {
  private final Pipeline.Read read;
  private final StoreReader state;
  private final Consumer<Reply> then;

  ScriptRead(Call call, Pipeline.Read read, Trials trials, Consumer<Reply> then) {
    super(call, trials.history.of(call));
    this.read = read;
    this.state = trials.state();
    this.then =
        reply -> {
          call.profile().endTrial();
          then.accept(reply);
        };
  }

  @Override
  Optional<ScriptTrial> beginTrial(ScriptGrant grant) {
    if (!call.connection().state().takesReplies()) {
      return Optional.empty();
    }
    Optional<ScriptTrial> trial = read.trial(state, grant);
    if (trial.isEmpty()) {
      then.accept(read.reply(state));
    }
    return trial;
  }

  @Override
  void endTrial(ScriptTrial.Result result) {
    then.accept(Outcomes.ofAnswer(result.answer(), reply -> reply));
  }

  @Override
  void refuse(Cause cause) {
    if (cause == Cause.SCRIPT_DROPPED && !call.connection().state().isClosed()) {
      call.connection().guarded(Guards.Guard.SCRIPT);
    }
    then.accept(Outcomes.notDone(NotDone.of(cause)));
  }
}
