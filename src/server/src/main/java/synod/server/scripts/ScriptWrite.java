package synod.server.scripts;

import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import synod.acl.User;
import synod.commands.Reply;
import synod.gateway.PiggybackedReads;
import synod.server.call.Call;
import synod.server.call.Guards;
import synod.server.scripts.ScriptRecord.Measured;
import synod.store.keys.ScriptTrial;
import synod.store.log.Answer;
import synod.store.log.Command;
import synod.store.log.Outcome;
import synod.store.log.Outcome.Cause;
import synod.store.log.Outcome.NotDone;
import synod.store.log.ScriptGrant;

/** A write with scripts, or one behind such a write, until it has its outcome. */
final class ScriptWrite extends ScriptRequest {
  /** A script may outgrow its grant again and again, if its data keeps growing. */
  private static final int MAX_TRIALS = 3;

  private static final Answer OUTGROWN =
      new Answer.Refused(
          "ERR the script needed much more than in each of its trials, so nothing has changed");

  /** A numbered write has to wait for the one before it. */
  private static final Answer TOO_EARLY =
      new Answer.SessionAnswer.Refusal(Answer.SessionAnswer.Reason.TOO_EARLY);

  /** Its place among the writes of its connection. */
  final long number;

  private final boolean hasScript;
  private final Command command;
  private final PiggybackedReads piggybacked;
  private final Optional<User> user;
  private final WriteOrder order;
  private final ScriptWrites shared;
  private final Consumer<Outcome> then;
  private int trials;
  private ScriptGrant.Terms terms;

  /** The steps of the last run that has exceeded its budget. */
  private long wastedSteps;

  /** A write as its connection has started it. */
  record Started(
      Call call, Command command, Optional<ScriptRecord> script, Consumer<Outcome> then) {}

  ScriptWrite(Started write, long number, WriteOrder order, ScriptWrites shared) {
    super(write.call(), write.script().orElseGet(ScriptRecord::new));
    this.hasScript = write.script().isPresent();
    this.command = write.command();
    this.then = write.then();
    this.piggybacked = call.connection().pipeline().piggybacked();
    this.user = call.client().user();
    this.number = number;
    this.order = order;
    this.shared = shared;
    this.terms = hasScript ? shared.newTerms() : ScriptGrant.Terms.NONE;
  }

  boolean needsTrial() {
    return trials > 0;
  }

  /** Whether it may be sent only while no other write of its connection is active. */
  boolean runsAlone() {
    return needsTrial() || (hasScript && shared.firstAttempts.mustQueue(script));
  }

  /** Sends it with the initial budget. {@link WriteOrder} is notified if it is postponed. */
  void send(long generation, Runnable afterOutcome) {
    if (terms.seed() != 0 && user.isPresent()) {
      long steps =
          shared.firstAttempts.steps(script, user.get().rights(), shared.trials.stepsOfCommand());
      terms = new ScriptGrant.Terms(terms.seed(), steps);
    }
    call.profile().setInFirstAttempt(!script.isLong());
    send(
        ScriptGrant.initial(generation),
        outcome -> {
          call.profile().setInFirstAttempt(false);
          Answer answer = answerOf(outcome);
          if (answer instanceof Answer.Postponed later) {
            wastedSteps = ((Outcome.Done) outcome).cost();
            postponed(later);
          } else if (TOO_EARLY.equals(answer) && order.hasPostponedBefore(this)) {
            order.postponed(this);
          } else {
            if (answer instanceof Answer.Replied) {
              script.ended(((Outcome.Done) outcome).cost());
            }
            end(outcome);
          }
          afterOutcome.run();
        });
  }

  private void send(ScriptGrant grant, Consumer<Outcome> next) {
    call.profile().endTrial();
    if (call.profile().isOvertaken() && !grant.isAnswered()) {
      dropLaterRequests();
      next.accept(NotDone.of(Cause.SCRIPT_DROPPED));
    } else {
      shared.send(call, grant.with(terms).addTo(command), piggybacked, next);
    }
  }

  private void postponed(Answer.Postponed later) {
    shared.closed(later.closed());
    if (later.hasRun()) {
      trials++;
      script.exceeded(terms.initialSteps() > 0);
      shared.firstAttempts.wasted(this);
    }
    order.postponed(this);
  }

  private static @Nullable Answer answerOf(Outcome outcome) {
    return outcome instanceof Outcome.Done done ? done.answer() : null;
  }

  /** Another copy of this numbered command has ended, so the log probably has its answer. */
  void retry() {
    trials = 0;
    order.postponed(this);
  }

  /** A later copy waits in its place. It gets no reply, since the first copy may take effect. */
  void supersede() {
    trials = 0;
    call.connection().close();
    refuse(Cause.SCRIPT_DROPPED);
  }

  /** Sends it with a grant that an earlier attempt has not used, or else queues its trial. */
  void obtainGrant() {
    shared.retries.lead(this);
    Optional<Measured> unused =
        hasClientLeft() ? Optional.empty() : script.takeGrant(caller(), now());
    unused.ifPresentOrElse(this::runWith, this::queueTrial);
  }

  /** A short trial would be wasted on a script that has just needed a long one. */
  private void queueTrial() {
    shared.trials.add(this, Math.max(wastedSteps, script.lastSteps()));
  }

  private ScriptRecord.Caller caller() {
    return new ScriptRecord.Caller(user, call.database());
  }

  private long now() {
    return call.connection().loop().now();
  }

  @Override
  Optional<ScriptTrial> beginTrial(ScriptGrant grant) {
    Optional<ScriptTrial> trial = shared.trials.state().trial(grant.with(terms).addTo(command));
    if (trial.isEmpty()) {
      refuse(Cause.LOADING);
    }
    return trial;
  }

  @Override
  void endTrial(ScriptTrial.Result result) {
    shared.firstAttempts.settle(this, result.end() != ScriptTrial.End.FAILED);
    if (result.end() == ScriptTrial.End.WROTE) {
      runWith(new Measured(result.grant(), result.work(), now()));
    } else {
      answer(result.answer(), result.steps());
    }
  }

  private void runWith(Measured measured) {
    if (call.profile().isOvertaken()) {
      script.keepGrant(caller(), measured, now()); // so the retry of its client needs no trial
    }
    send(
        measured.grant(),
        outcome -> {
          if (outcome instanceof Outcome.Done done
              && !(done.answer() instanceof Answer.Postponed)
              && done.cost() < measured.work()) {
            script.keepGrant(caller(), measured, now());
          }
          ranWithGrant(outcome);
        });
  }

  private void ranWithGrant(Outcome outcome) {
    if (!(answerOf(outcome) instanceof Answer.Postponed)) {
      end(outcome);
    } else if (trials++ < MAX_TRIALS) {
      queueTrial();
    } else {
      answer(OUTGROWN, 0);
    }
  }

  /**
   * Uses the answer of a trial. Its copy of the state included the slot that postponed this write,
   * so the answer is linearizable. Only the log can answer a numbered command: another replica may
   * have sent a copy. Otherwise the log merely has to keep the script.
   */
  private void answer(Answer answer, long steps) {
    Outcome done = new Outcome.Done(answer, steps);
    if (call.commandId().isPresent()) {
      send(ScriptGrant.answered(answer), this::end);
    } else if (answer instanceof Answer.Refused) {
      end(done);
    } else {
      send(
          ScriptGrant.answered(new Answer.Replied(Reply.OK)),
          kept -> end(answerOf(kept) instanceof Answer.Refused ? kept : done));
    }
  }

  @Override
  void refuse(Cause cause) {
    if (cause == Cause.SCRIPT_DROPPED) {
      dropLaterRequests();
    }
    end(NotDone.of(cause));
  }

  /** The later requests of a pipeline may depend on a dropped one. */
  private void dropLaterRequests() {
    call.connection().guarded(Guards.Guard.SCRIPT);
    order.abandon();
    if (!call.connection().state().isClosed()) {
      call.afterAnswer(call.connection().endInput());
    }
  }

  private void end(Outcome outcome) {
    call.profile().endTrial();
    if (needsTrial()) {
      shared.firstAttempts.settle(this, answerOf(outcome) instanceof Answer.Replied);
      shared.retries.ended(this);
    }
    if (outcome instanceof NotDone dropped && dropped.cause() == Cause.LEFT_IN_PAUSE) {
      order.abandon();
    }
    then.accept(outcome);
    order.ended();
  }
}
