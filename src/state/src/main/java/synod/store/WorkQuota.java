package synod.store;

import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import synod.base.Rules;

/**
 * Bounds the work of one slot. A replica does nothing else while it applies a slot, and the long
 * scripts of a hundred clients would keep it silent until there is an election.
 *
 * <p>Once the slot has done the steps of its quota, each gateway has a share. Its commands beyond
 * that are <em>deferred</em>: they have no effect, as if they were lost, and the gateway sends them
 * again. So a busy gateway cannot keep another one out, and no client sees a refusal.
 *
 * <p>Large answers have a quota too. An answer cannot be made again, so its gateway needs the
 * chance to wait until its clients have taken the earlier ones.
 */
final class WorkQuota {
  private final Rules rules;

  /** By session. Null until a quota is used up or a command is deferred, as in few slots. */
  private @Nullable Map<Long, Share> shares;

  private long total;
  private long answerBytes;

  private static final class Share {
    private long steps;
    private boolean hasAnsweredEnough;
    private boolean isDeferred;
  }

  WorkQuota(Rules rules) {
    this.rules = rules;
  }

  /** A command of this session has taken so many steps. */
  void add(long session, long steps) {
    total += steps;
    if (rules.boundsSlots() && total > rules.prices().quotas().stepsOfSlot()) {
      shareOf(session).steps += steps;
    }
  }

  /** A command of this session has an answer of so many bytes. */
  void answered(long session, int bytes) {
    answerBytes += bytes;
    if (bytes > rules.prices().heap().smallCommand()
        && rules.defersForMemory()
        && answerBytes > rules.prices().quotas().answerBytes()) {
      shareOf(session).hasAnsweredEnough = true;
    }
  }

  /** Whether the next command of this session runs in this slot. */
  boolean admits(long session) {
    Share share = shares == null ? null : shares.get(session);
    return share == null
        || (!share.isDeferred
            && !share.hasAnsweredEnough
            && share.steps <= rules.prices().quotas().stepsOfGateway());
  }

  private Share shareOf(long session) {
    if (shares == null) {
      shares = new TreeMap<>();
    }
    return shares.computeIfAbsent(session, first -> new Share());
  }

  /** Returns true for the first deferred command of a session. */
  boolean defer(long session) {
    Share share = shareOf(session);
    boolean isFirst = !share.isDeferred;
    share.isDeferred = true;
    return isFirst;
  }
}
