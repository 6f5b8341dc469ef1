package synod.server.scripts;

import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import synod.acl.User;
import synod.commands.Reply;
import synod.gateway.PiggybackedReads;
import synod.server.call.Call;
import synod.server.call.Guards;
import synod.server.scripts.UnusedGrants.Measured;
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

  /** Its place among the writes of its connection. */
  final long number;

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

  /** A write as its connection has started it. {@code kind} is 0 if it has no script. */
  record Started(Call call, Command command, int kind, Consumer<Outcome> then) {}

  ScriptWrite(Started write, long number, WriteOrder order, ScriptWrites shared) {
    super(write.call(), write.kind(), shared.trials.history);
    this.command = write.command();
    this.then = write.then();
    this.piggybacked = call.connection().pipeline().piggybacked();
    this.user = call.client().user();
    this.number = number;
    this.order = order;
    this.shared = shared;
    this.terms = kind == 0 ? ScriptGrant.Terms.NONE : shared.newTerms();
  }

  boolean needsTrial() {
    return trials > 0;
  }

  /** Sends it with the initial budget. {@link WriteOrder} hears if it is postponed. */
  void send(long generation, Runnable afterOutcome) {
    boolean isFull =
        terms.seed() != 0
            && user.isPresent()
            && shared.firstAttempts.getsFullBudget(kind, user.get().rights());
    terms = new ScriptGrant.Terms(terms.seed(), isFull ? shared.firstAttempts.fullSteps(kind) : 0);
    send(
        ScriptGrant.initial(generation),
        outcome -> {
          Answer answer = answerOf(outcome);
          if (answer instanceof Answer.Postponed later) {
            wastedSteps = ((Outcome.Done) outcome).cost();
            postponed(later);
          } else {
            if (kind != 0 && answer instanceof Answer.Replied) {
              shared.trials.history.ended(kind, ((Outcome.Done) outcome).cost());
            }
            end(outcome);
          }
          afterOutcome.run();
        });
  }

  private void send(ScriptGrant grant, Consumer<Outcome> next) {
    shared.send(call, grant.with(terms).addTo(command), piggybacked, next);
  }

  private void postponed(Answer.Postponed later) {
    shared.closed(later.closed());
    if (later.hasRun()) {
      trials++;
      shared.trials.history.exceeded(kind, terms.initialSteps() > 0);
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

  /** Sends it with a grant that an earlier attempt has not used, or else queues its trial. */
  void obtainGrant() {
    shared.retries.lead(this);
    Optional<Measured> unused =
        hasClientLeft() ? Optional.empty() : shared.unusedGrants.take(owner());
    unused.ifPresentOrElse(this::runWith, () -> shared.trials.add(this, wastedSteps));
  }

  private UnusedGrants.Owner owner() {
    return new UnusedGrants.Owner(ScriptHistory.identityOf(call, command), user, call.database());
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
      runWith(new Measured(result.grant(), result.work(), call.connection().loop().now()));
    } else {
      answer(result.answer(), result.steps());
    }
  }

  private void runWith(Measured measured) {
    send(
        measured.grant(),
        outcome -> {
          if (outcome instanceof Outcome.Done done
              && !(done.answer() instanceof Answer.Postponed)
              && done.cost() < measured.work()) {
            shared.unusedGrants.keep(owner(), measured);
          }
          ranWithGrant(outcome);
        });
  }

  private void ranWithGrant(Outcome outcome) {
    if (!(answerOf(outcome) instanceof Answer.Postponed)) {
      end(outcome);
    } else if (trials++ < MAX_TRIALS) {
      shared.trials.add(this, wastedSteps);
    } else {
      answer(OUTGROWN, 0);
    }
  }

  /**
   * The copy had the slot that postponed this write, so its answer is linearizable. Only the log
   * can answer a numbered command: another replica may have sent a copy. Otherwise the log merely
   * has to keep the script.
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

  /** The later requests of a pipeline may depend on a dropped script, so they are dropped too. */
  @Override
  void refuse(Cause cause) {
    if (cause == Cause.SCRIPT_DROPPED) {
      call.connection().guarded(Guards.Guard.SCRIPT);
      order.abandon();
      if (call.connection().isOpen()) {
        call.afterAnswer(call.connection().endInput());
      }
    }
    end(NotDone.of(cause));
  }

  private void end(Outcome outcome) {
    if (needsTrial()) {
      shared.firstAttempts.settle(this, answerOf(outcome) instanceof Answer.Replied);
      shared.retries.ended(this);
    }
    then.accept(outcome);
    order.ended();
  }
}
