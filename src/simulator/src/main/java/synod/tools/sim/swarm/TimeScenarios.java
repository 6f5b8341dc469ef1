package synod.tools.sim.swarm;

import java.util.ArrayList;
import java.util.List;
import synod.tools.sim.script.Knob;
import synod.tools.sim.script.Script;

/** Scenarios for the time of the log, and for leases. */
final class TimeScenarios {
  private TimeScenarios() {}

  /** The faults of {@link LeaseFaults} alone. */
  static Script rivalsOfALease(long seed) {
    Draft draft = new Draft(seed, 3).set(Knob.CLIENTS, 3).set(Knob.THINK, 10).set(Knob.TICK, 10);
    return LeaseFaults.addTo(draft.set(Knob.JITTER, 300, 10_000).until(4_000));
  }

  /**
   * The worst case for a lease: the leader's clock is slow and the others are fast. The leader is
   * cut off, and a rival prepares. Network, disks and ticks are so fast that the rival leads at the
   * moment when the grants end.
   */
  static Script drift(long seed) {
    Draft draft = new Draft(seed, 3).set(Knob.LEASES, 1).set(Knob.TICK, 1).set(Knob.JITTER, 0);
    draft.set(Knob.SYNC, 50).set(Knob.CLIENTS, 1).set(Knob.THINK, 10);
    List.of(1, 2, 3).forEach(one -> draft.at(900, "drift", one, LeaseFaults.MAX_DRIFT));
    draft.at(900, "drift", "leader", -LeaseFaults.MAX_DRIFT);
    draft.at(1_000, "isolate", "leader");
    draft.at(1_001, "lead", 1 + Math.floorMod(seed, 3), 0);
    return draft.until(1_200);
  }

  /**
   * All replicas are down for ten seconds. Replica 1 counts that downtime, but its slots are not
   * chosen. Replica 3 leads next and does not count it: its wall clock is wrong, and it hears only
   * one other. The seed draws the leaders, cuts and crashes that follow.
   */
  static Script outage(long seed) {
    Draft draft = new Draft(seed, 3).set(Knob.WINDOW, 1, 2, 4, 8).set(Knob.CLIENTS, 0);
    draft.set(Knob.DELAY, 1_000).set(Knob.JITTER, 0).set(Knob.SYNC, 100).set(Knob.LEARNERS, 1);
    draft.at(0, "wall-clock", 3, 3_600_000);
    List.of(1, 2, 3).forEach(one -> draft.restart(1_000, one, 10_000));
    draft.at(11_003, "cut", "1>3");
    draft.at(11_100, "lead", 1, 50);
    draft.at(11_102, "cut", "1>2", "3>1");
    draft.at(11_200, "lead", 3, 60);
    put(draft, 11_100, 1);
    put(draft, 11_200, 3);
    long now = 11_300;
    for (int round = 1; round <= 3; round++) {
      fault(draft, now);
      now += draft.between(0, 2_000);
      int leader = draft.anyReplica();
      fault(draft, now);
      draft.at(now, "lead", leader, 100 * round);
      fault(draft, now + 2);
      put(draft, now, leader);
      now += 100;
    }
    return draft.until(now + 500);
  }

  /**
   * All replicas restart again and again, and each time their wall clocks step. On one machine all
   * of them step. On several machines one clock may stay right.
   */
  static Script steppedClocks(long seed) {
    Draft draft = new Draft(seed, 1, 3, 3, 5).set(Knob.CLIENTS, 0).set(Knob.LOCKS, 4, 6);
    List<Integer> all = draft.set(Knob.LOCK_TIME, 3_000).shuffled();
    boolean isOneMachine = all.size() == 1 || draft.oneIn(2);
    long at = 0;
    for (int outage = 0; outage < 5; outage++) {
      at += draft.between(1_000, 2_000);
      long down = draft.pick(20, 20, 100, 5_000);
      for (int one : all) {
        draft.restart(at, one, down);
      }
      List<Object> words = new ArrayList<>(List.of("step-clocks"));
      words.add(draft.pick(4_200, 60_000, 3_600_000, 315_000_000_000L, -3_600_000));
      words.addAll(all.subList(isOneMachine ? 0 : 1, all.size()));
      draft.at(at + 10, words.toArray());
      at += down;
    }
    return draft.until(at + 1_500);
  }

  private static void put(Draft draft, long after, int at) {
    for (long key = draft.between(0, 3); key > 0; key--) {
      draft.at(after + 10 * key, "put", at, "k" + key, "v");
    }
  }

  private static void fault(Draft draft, long at) {
    List<Integer> all = draft.shuffled();
    int one = all.get(0);
    int other = all.get(1);
    switch (draft.pick("kill", "start", "cut", "cut", "heal", "heal")) {
      case "kill" -> draft.at(at, "kill", one);
      case "start" -> draft.at(at, "start", one);
      case "cut" -> draft.at(at, "cut", one + ">" + other, other + ">" + one);
      default -> draft.at(at, "heal");
    }
  }
}
