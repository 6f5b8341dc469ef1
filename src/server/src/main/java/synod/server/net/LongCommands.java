package synod.server.net;

import java.util.OptionalLong;
import synod.commands.Database;
import synod.paxos.CommandResult;
import synod.server.call.Call;

/**
 * Bounds the writes of one client that may take long, such as scripts and transactions, by their
 * expected cost in steps of a script. All that are in progress can be in one slot, and everybody
 * else waits for that. A large answer counts too, since the gateway waits until it has room.
 *
 * <p>A command is expected to cost as much as the last one of its kind at this replica, or as the
 * last ones of this client if that is more. A long one runs alone, so the commands of other clients
 * come between two of them.
 */
final class LongCommands {
  /** The commands in progress take half as long as the longest script. */
  private static final long MOST = Database.MAX_WORK / 2;

  /** The expected cost of a command of an unknown kind. One that costs more is long. */
  private static final long USUAL = MOST / 16;

  /** The answers in progress take about 10 MB. */
  private static final int ANSWER_BYTES_PER_STEP = 4;

  private final PipelineLimits shared;
  private long inProgress;

  /** The greatest cost of the last commands. Each answer halves it. */
  private long recent;

  private boolean hasAnswers;

  LongCommands(PipelineLimits shared) {
    this.shared = shared;
  }

  /**
   * The expected cost of a command.
   *
   * @param kind equal for commands that probably cost the same, such as the calls of one script
   * @param isSuspect whether the first one of a client runs alone if its kind is unknown
   */
  long expected(int kind, boolean isSuspect) {
    OptionalLong known = shared.costOf(kind);
    long cost = known.orElse(isSuspect && !hasAnswers ? MOST : USUAL);
    // One slot of an older level runs all of its commands, however long they turn out to be.
    long least = shared.areSlotsBounded() ? CommandResult.LEAST_WORK : USUAL;
    return Math.max(Math.max(cost, recent), least);
  }

  /** The same for a plain command that returns data. Many of them name a key only once. */
  long expectedOfData(int kind) {
    return Math.max(shared.costOf(kind).orElse(hasAnswers ? 0 : USUAL), recent);
  }

  boolean hasRoom(long expected) {
    return inProgress + expected <= MOST;
  }

  void begin(long expected) {
    inProgress += expected;
  }

  /** A call that has failed may have ended before its work, as after {@code NOSCRIPT}. */
  void end(int kind, long expected, Call call) {
    inProgress -= expected;
    long cost = call.cost();
    long counted = Math.max(cost > USUAL ? MOST : cost, call.answerBytes() / ANSWER_BYTES_PER_STEP);
    recent = Math.max(counted, recent / 2);
    hasAnswers = true;
    if (call.failure().isEmpty() || cost > 0) {
      shared.remember(kind, counted);
    }
  }
}
