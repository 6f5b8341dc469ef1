package synod.server.net;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import synod.base.Bytes;
import synod.commands.Database;
import synod.paxos.CommandResult;
import synod.server.call.Call;
import synod.server.net.Demand.Effort;
import synod.store.StoreReader;
import synod.store.keys.Query;

/**
 * Estimates the work and the answer of expensive writes, such as scripts and transactions. A write
 * is expected to cost as much as the last one of its kind at this replica, or as the last ones of
 * its client if that is more.
 *
 * <p>The size of an answer is estimated, although apply knows it and could undo a command whose
 * answer is too large. The later commands of its pipeline would then have to be sent again each
 * time, so a pipeline of large pops would take one slot for each.
 */
public final class Estimates {
  /** About 50 ms of work. A long command counts as this much. */
  static final long LONG_STEPS = Database.MAX_WORK / 2;

  /** The expected cost of a command of an unknown kind. One that costs more is long. */
  private static final long USUAL = LONG_STEPS / 16;

  /** A large answer delays the gateway too. One of 10 MB counts as a long command. */
  private static final int ANSWER_BYTES_PER_STEP = 4;

  private static final int SMALL_ANSWER = 64 << 10;
  private static final int KINDS = 4096;
  private static final Cost FREE = new Cost(0, 0, 0);

  private final StoreReader state;

  /** A direct-mapped cache, indexed by kind. A collision evicts the older entry. */
  private final @Nullable Cost[] costs = new Cost[KINDS];

  /** What the last commands of a kind have cost, and the bytes of their answers. */
  private record Cost(int kind, long steps, long answer) {}

  /**
   * The expected cost of one request.
   *
   * @param likelySteps 0 if they are few
   * @param maxSteps assumes the worst of a kind that has not run yet
   * @param answerBytes 0 if they are few
   */
  record Estimate(long likelySteps, long maxSteps, long answerBytes) {
    static final Estimate NONE = new Estimate(0, 0, 0);
  }

  public Estimates(StoreReader state) {
    this.state = state;
  }

  private @Nullable Cost costOf(int kind) {
    Cost cost = costs[Math.floorMod(kind, KINDS)];
    return cost != null && cost.kind() == kind ? cost : null;
  }

  /** A cost rises at once, and falls by half with each cheaper command. */
  private void remember(int kind, long steps, long answer) {
    Cost last = Objects.requireNonNullElse(costOf(kind), FREE);
    costs[Math.floorMod(kind, KINDS)] =
        new Cost(kind, Math.max(steps, last.steps() / 2), Math.max(answer, last.answer() / 2));
  }

  OfClient newClient() {
    return new OfClient();
  }

  /** The estimates for one connection. */
  final class OfClient {
    // Decaying maxima of this client's costs. Each answer halves them.
    private long recentSteps;
    private long recentAnswer;
    private boolean hasAnswers;

    Estimate of(Call call, Demand demand) {
      if (demand.effort() == Effort.PLAIN) {
        return Estimate.NONE;
      }
      Cost known = costOf(demand.kind());
      Estimate ofKind =
          known == null
              ? guess(call, demand.effort())
              : new Estimate(known.steps(), known.steps(), known.answer());
      long likely = Math.max(ofKind.likelySteps(), recentSteps);
      long min = demand.effort() == Effort.DATA ? 0 : CommandResult.MIN_WORK;
      long answer = Math.max(ofKind.answerBytes(), recentAnswer);
      return new Estimate(
          likely > CommandResult.MIN_WORK ? likely : 0,
          Math.max(Math.max(ofKind.maxSteps(), recentSteps), min),
          answer > SMALL_ANSWER ? answer : 0);
    }

    /**
     * Estimates a kind that has not run yet. A command such as GETDEL often names a new key, and so
     * a new kind. That key may hold a long string.
     */
    private Estimate guess(Call call, Effort effort) {
      if (hasAnswers) {
        return new Estimate(0, effort == Effort.DATA ? 0 : USUAL, 0);
      }
      Query get = Query.of(List.of(Bytes.utf8("get"), call.argument(Math.min(1, call.size() - 1))));
      long string = state.bytesOfKeys(call.client().database(), get);
      boolean hasWaited =
          call.connection().loop().now() - call.arrivedAt() > RequestReader.MEMORY_TIMEOUT_NANOS;
      long answer = Math.max(hasWaited ? 0 : USUAL * ANSWER_BYTES_PER_STEP, string);
      return effort == Effort.LONG
          ? new Estimate(2 * CommandResult.MIN_WORK, LONG_STEPS, answer)
          : new Estimate(0, USUAL, answer);
    }

    /** Records an underestimated answer when it arrives, since the client may be slow to read. */
    void watchAnswer(Call call, int kind, long expectedBytes) {
      call.continueWith(reply -> {
        if (call.reservation().answerBytes() > expectedBytes) {
          remember(kind, call.profile().steps(), call.reservation().answerBytes());
        }
        call.answer(reply);
      });
    }

    /** A failure without cost, such as NOSCRIPT, says nothing about its kind. */
    void learn(Call call, int kind) {
      long cost = call.profile().steps();
      long answer = call.reservation().answerBytes();
      long counted = Math.max(cost > USUAL ? LONG_STEPS : cost, answer / ANSWER_BYTES_PER_STEP);
      recentSteps = Math.max(counted, recentSteps / 2);
      recentAnswer = Math.max(answer, recentAnswer / 2);
      hasAnswers = true;
      if (call.failure().isEmpty() || cost > 0) {
        remember(kind, counted, answer);
      }
    }
  }
}
