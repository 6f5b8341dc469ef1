package synod.tools.sim.swarm;

import java.util.List;
import java.util.stream.Stream;
import synod.tools.sim.habits.Habit;
import synod.tools.sim.script.Knob;
import synod.tools.sim.script.Script;

/** Scenarios for sessions, gateways and the server. Their clients are busy, and share few keys. */
final class ClientScenarios {
  private ClientScenarios() {}

  private static Draft busy(long seed) {
    return new Draft(seed, 3).set(Knob.CLIENTS, 6).set(Knob.THINK, 10).set(Knob.KEYS, 1, 2);
  }

  /** Connections break before the reply, so clients repeat commands that were done. */
  private static Draft breaking(long seed) {
    return busy(seed).set(Knob.SESSIONS, 100).set(Knob.SLOW_SOCKETS, 100).set(Knob.BREAKS, 30, 60);
  }

  static Script repeats(long seed) {
    return breaking(seed).set(Knob.SESSION_TIME, 100, 100, 60_000).until(1_500);
  }

  static Script refusals(long seed) {
    Draft draft = breaking(seed).set(Knob.REFUSED, 25, 50).set(Knob.COMPOSED, 0, 50, 100);
    draft.set(Knob.TIMEOUT, 200);
    cutLinks(draft, 2_000);
    return draft.until(2_000);
  }

  static Script timeouts(long seed) {
    Draft draft = busy(seed).set(Knob.SESSIONS, 0).set(Knob.TIMEOUT, 100, 200);
    cutLinks(draft, 2_500);
    return draft.until(2_500);
  }

  /** Cuts one link after the other, for longer than a gateway waits. */
  private static void cutLinks(Draft draft, long end) {
    for (long at = 200; at < end; at += 400) {
      draft.at(at, "cut", draft.anyReplica() + ">" + draft.anyReplica());
      draft.at(at, "cut", draft.anyReplica() + ">" + draft.anyReplica());
      draft.at(at + draft.between(150, 350), "heal");
    }
  }

  static Script fullSessionTable(long seed) {
    Draft draft = breaking(seed).set(Knob.SESSION_COUNT, 2, 3);
    draft.set(Knob.RETAIN, 0, 3).set(Knob.TIMEOUT, 200);
    List<Integer> all = draft.shuffled();
    draft.at(300, "lead", all.get(0), 10);
    for (long at = 500; at < 2_000; at += draft.between(200, 400)) {
      draft.restart(at, all.get(1 + (int) (at % 2)), 1);
    }
    return draft.until(2_000);
  }

  static Script lateCopies(long seed) {
    Draft draft = busy(seed).set(Knob.DOUBLE, 900).set(Knob.SESSIONS, 0).set(Knob.TIMEOUT, 200);
    int one = draft.anyReplica();
    for (long at = 300; at < 2_000; at += 600) {
      draft.at(at, "isolate", one);
      draft.restart(at, one, 1);
      draft.at(at + 400, "heal");
    }
    return draft.until(2_000);
  }

  static Script lostAnswers(long seed) {
    Draft draft = busy(seed).set(Knob.KEYS, 1).set(Knob.DOUBLE, 300).set(Knob.LOSS, 0, 50);
    return draft.set(Knob.SESSIONS, 0).until(1_500);
  }

  /** Some logs begin at a level that the first upgraded voter raises. */
  static Script transactions(long seed) {
    Draft draft = busy(seed).set(Knob.KEYS, 1).set(Knob.COMPOSED, 100).set(Knob.UPGRADE, 0, 1);
    return draft.set(Knob.SYNC, 5_000).until(1_000);
  }

  static Script consumerGroups(long seed) {
    return busy(seed).set(Knob.WORKERS, 100).until(600);
  }

  static Script waiters(long seed) {
    Draft draft = new Draft(seed, 3).set(Knob.CLIENTS, 0).set(Knob.WAITERS, 4, 8);
    draft.set(Knob.SLOW_SOCKETS, 30, 100).set(Knob.SYNC, 500, 5_000, 30_000);
    draft.set(Knob.JITTER, 1_000, 10_000).set(Knob.LOSS, 0, 50);
    for (long at = 500; at < 3_000; at += draft.between(300, 900)) {
      draft.restart(at, draft.anyReplica(), draft.between(1, 200));
    }
    return draft.until(3_000);
  }

  static Script lockQueues(long seed) {
    Draft draft = new Draft(seed, 3).set(Knob.CLIENTS, 0).set(Knob.LOCKS, 4, 6);
    return draft.set(Knob.JITTER, 1_000, 10_000).until(6_000);
  }

  static Script expiries(long seed) {
    Draft draft = new Draft(seed, 3, 5).set(Knob.CLIENTS, 0, 1).set(Knob.THINK, 200);
    return draft.set(Knob.EXPIRIES, 1).until(5_000);
  }

  /** These habits, in the smallest heap and without faults. */
  static Script habits(long seed, Habit... habits) {
    Draft draft = new Draft(seed, 3).set(Knob.CLIENTS, 1).set(Knob.THINK, 200);
    draft.set(Knob.CHOSEN_HABITS, Stream.of(habits).mapToLong(Habit::bit).sum());
    draft.set(Knob.HEAP, 16).set(Knob.PENDING_BYTES, 2 << 20).set(Knob.WAITING_BYTES, 2 << 20);
    draft.set(Knob.BATCH_BYTES, 4 << 10, 64 << 10).set(Knob.SYNC, 5_000);
    return draft.set(Knob.TIMEOUT, 10_000).set(Knob.SLOW_SOCKETS, 0, 50).until(200);
  }

  static Script ordinaryDay(long seed) {
    Script calm = habits(seed);
    return calm.with(
        calm.settings()
            .with(Knob.ORDINARY_DAY, 1)
            .with(Knob.HEAP, 256)
            .with(Knob.PENDING_BYTES, 32 << 20)
            .with(Knob.WAITING_BYTES, 32 << 20));
  }
}
