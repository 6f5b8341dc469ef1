package synod.store;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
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
final class SlotWork {
  private final Rules rules;
  private final Map<Long, Long> bySession = new TreeMap<>();
  private final Set<Long> deferred = new TreeSet<>();
  private final Set<Long> answeredEnough = new TreeSet<>();
  private long total;
  private long answerBytes;

  SlotWork(Rules rules) {
    this.rules = rules;
  }

  /** A command of this session has taken so many steps. */
  void add(long session, long steps) {
    total += steps;
    if (rules.boundsSlots() && total > rules.prices().quotas().stepsOfSlot()) {
      bySession.merge(session, steps, Long::sum);
    }
  }

  /** A command of this session has an answer of so many bytes. */
  void answered(long session, int bytes) {
    answerBytes += bytes;
    if (bytes > rules.prices().heap().smallCommand()
        && rules.defersForMemory()
        && answerBytes > rules.prices().quotas().answerBytes()) {
      answeredEnough.add(session);
    }
  }

  /** Whether the next command of this session runs in this slot. */
  boolean admits(long session) {
    if (has(deferred, session) || has(answeredEnough, session)) {
      return false;
    }
    return bySession.isEmpty()
        || bySession.getOrDefault(session, 0L) <= rules.prices().quotas().stepsOfGateway();
  }

  private static boolean has(Set<Long> sessions, long session) {
    return !sessions.isEmpty() && sessions.contains(session);
  }

  /** Returns true for the first deferred command of a session. */
  boolean defer(long session) {
    return deferred.add(session);
  }
}
