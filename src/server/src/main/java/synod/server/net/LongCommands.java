package synod.server.net;

import java.util.List;
import synod.base.Bytes;
import synod.commands.Database;
import synod.paxos.CommandResult;
import synod.server.call.Call;
import synod.server.net.Demand.Effort;
import synod.server.net.PipelineLimits.Cost;
import synod.store.keys.Query;

/**
 * Limits one client's expensive writes in flight, such as scripts and transactions, by their
 * estimated cost in script steps. They may share a slot, which delays all other clients. A large
 * answer counts too, since the gateway waits until there is memory for it.
 *
 * <p>A command is expected to cost as much as the last one of its kind at this replica, or as the
 * last ones of this client if that is more. A long one runs alone, so the commands of other clients
 * come between two of them.
 *
 * <p>The size of an answer is estimated, although apply knows it and could undo a command whose
 * answer is too large. The later commands of its pipeline would then have to be sent again each
 * time, so a pipeline of large pops would take one slot for each.
 */
final class LongCommands {
  /** The budget for the commands in flight: about 50 ms of work. */
  private static final long MAX_STEPS = Database.MAX_WORK / 2;

  /** The expected cost of a command of an unknown kind. One that costs more is long. */
  private static final long USUAL = MAX_STEPS / 16;

  /** Converts answer bytes to steps, so that the budget allows about 10 MB of answers. */
  private static final int ANSWER_BYTES_PER_STEP = 4;

  private static final int SMALL_ANSWER = 64 << 10;

  private final PipelineLimits shared;
  private long inProgress;

  /** A decaying maximum of this client's costs. Each answer halves it. */
  private long recent;

  private long recentAnswer;
  private boolean hasAnswers;

  LongCommands(PipelineLimits shared) {
    this.shared = shared;
  }

  /** The expected steps. A command such as GETDEL often names a new key, and so a new kind. */
  long expected(Demand demand) {
    Cost known = shared.costOf(demand.kind());
    if (demand.effort() == Effort.DATA) {
      long unknown = hasAnswers ? 0 : USUAL;
      return Math.max(known == null ? unknown : known.steps(), recent);
    }
    long unknown = demand.effort() == Effort.LONG && !hasAnswers ? MAX_STEPS : USUAL;
    long cost = known == null ? unknown : known.steps();
    return Math.max(Math.max(cost, recent), CommandResult.MIN_WORK);
  }

  /**
   * The steps that the command probably takes, or 0 if they are few. Unlike {@link #expected}, it
   * does not assume the worst of a new kind.
   */
  long likelyWork(Demand demand) {
    Cost known = shared.costOf(demand.kind());
    long unknown = demand.effort() == Effort.LONG && !hasAnswers ? 2 * CommandResult.MIN_WORK : 0;
    long steps = Math.max(known == null ? unknown : known.steps(), recent);
    return steps > CommandResult.MIN_WORK ? steps : 0;
  }

  /** The bytes that the answer is expected to take, or 0 if that is little. */
  long expectedAnswer(Call call, Demand demand) {
    Cost known = shared.costOf(demand.kind());
    long bytes = Math.max(known == null ? guess(call) : known.answer(), recentAnswer);
    return bytes > SMALL_ANSWER ? bytes : 0;
  }

  /**
   * Estimates the reply of a kind of command that has not run yet. The first argument may name a
   * long string.
   */
  private long guess(Call call) {
    if (hasAnswers) {
      return 0;
    }
    Query get = Query.of(List.of(Bytes.utf8("get"), call.argument(Math.min(1, call.size() - 1))));
    long string = shared.state().bytesOfKeys(call.client().database(), get);
    boolean hasWaited =
        call.connection().loop().now() - call.arrivedAt() > RequestReader.MEMORY_TIMEOUT_NANOS;
    return Math.max(hasWaited ? 0 : USUAL * ANSWER_BYTES_PER_STEP, string);
  }

  boolean admits(long expected) {
    return inProgress + expected <= MAX_STEPS;
  }

  /**
   * Records an underestimated answer as soon as it arrives, since the client may be slow to read.
   */
  void begin(Call call, int kind, long expected, long expectedAnswer) {
    inProgress += expected;
    if (expectedAnswer > 0 && !call.answered()) {
      call.continueWith(
          reply -> {
            if (call.reservation().answerBytes() > expectedAnswer) {
              shared.remember(kind, call.profile().steps(), call.reservation().answerBytes());
            }
            call.answer(reply);
          });
    }
  }

  /**
   * Updates the estimates. A failure without cost, such as NOSCRIPT, says nothing about its kind.
   */
  void end(int kind, long expected, Call call) {
    inProgress -= expected;
    long cost = call.profile().steps();
    long answer = call.reservation().answerBytes();
    long counted = Math.max(cost > USUAL ? MAX_STEPS : cost, answer / ANSWER_BYTES_PER_STEP);
    recent = Math.max(counted, recent / 2);
    recentAnswer = Math.max(answer, recentAnswer / 2);
    hasAnswers = true;
    if (call.failure().isEmpty() || cost > 0) {
      shared.remember(kind, counted, answer);
    }
  }
}
