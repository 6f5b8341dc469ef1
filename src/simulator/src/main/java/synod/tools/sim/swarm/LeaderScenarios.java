package synod.tools.sim.swarm;

import java.util.List;
import synod.tools.sim.script.Knob;
import synod.tools.sim.script.Script;

/** Scenarios in which leaders fail, or compete. */
final class LeaderScenarios {
  private LeaderScenarios() {}

  /** One fault of {@link Knob#ORDEAL}, and no other. */
  static Script ordeal(long seed, int fault) {
    Draft draft = new Draft(seed, 3, 5).set(Knob.ORDEAL, fault).set(Knob.TICK, 10, 20, 50);
    draft.set(Knob.CLIENTS, 1).set(Knob.THINK, 200).set(Knob.BATCH_BYTES, 1_000);
    return draft.set(Knob.RETAIN, 0, 3).set(Knob.SKEW, 0, 50, 300).until(draft.between(500, 1_000));
  }

  /** A client that stays at a paused replica has the timeout of a real server. */
  static Script pauses(long seed, int fault) {
    Script script = ordeal(seed, fault);
    return script.with(script.settings().with(Knob.TIMEOUT, 10_000));
  }

  /** The links are TCP connections, whose unsent bytes outlast a short cut. */
  static Script onConnections(long seed, int fault) {
    Script script = pauses(seed, fault);
    return script.with(script.settings().with(Knob.BANDWIDTH, 2_000));
  }

  static Script slowSnapshot(long seed) {
    Script script = ordeal(seed, 6);
    return script.with(script.settings().with(Knob.RETAIN, 3));
  }

  static Script hungLeader(long seed) {
    Draft draft =
        new Draft(seed, 3, 5).set(Knob.ORDEAL, 1).set(Knob.CLIENTS, 1).set(Knob.THINK, 200);
    draft.set(Knob.PATIENCE, 0, 60).set(Knob.TICK, 10, 20);
    return draft.until(draft.between(500, 1_000));
  }

  static Script duels(long seed) {
    Draft draft =
        new Draft(seed, 5).set(Knob.CLIENTS, 4).set(Knob.THINK, 10).set(Knob.WINDOW, 4, 16);
    draft.set(Knob.JITTER, 10_000, 30_000).set(Knob.LOSS, 0, 50).set(Knob.LATE, 0, 30);
    for (long at = 300; at < 2_000; at += 450) {
      List<Integer> all = draft.shuffled();
      int one = all.get(0);
      draft.at(at, "lead", one, at);
      draft.at(at + draft.between(5, 30), "lead", one, at + 10);
      // Its next slots reach one other acceptor, and its next ballot proposes them again.
      for (int other : all.subList(2, all.size())) {
        draft.at(at + 150, "cut", one + ">" + other);
      }
      draft.at(at + 300, "heal");
      draft.at(at + 300, "lead", one, at + 20);
    }
    return draft.until(2_100);
  }

  static Script crashingProposers(long seed) {
    Draft draft = new Draft(seed, 3, 5).set(Knob.JITTER, 1_000, 10_000).set(Knob.SYNC, 500, 5_000);
    for (long at = 300; at < 1_200; at += 150) {
      int one = draft.anyReplica();
      long crash = at + draft.between(1, 10);
      draft.at(at, "lead", one, at);
      draft.at(crash, "crash", "proposer", one);
      draft.at(crash + draft.pick(0, 1), "lead", one, at);
    }
    return draft.until(1_200);
  }

  static Script failingDisks(long seed) {
    Draft draft = new Draft(seed, 3, 5).set(Knob.DOUBLE, 100).set(Knob.THINK, 10, 200);
    for (long at = 300; at < 2_000; at += 400) {
      int one = draft.anyReplica();
      draft.at(at, "disk", one, draft.pick("fail-write", "fail-sync", "full"));
      draft.at(at, "lead", draft.anyReplica(), at);
      draft.at(at + 200, "mend", one);
      draft.at(at + 201, "start", one);
    }
    return draft.until(2_000);
  }

  static Script overlappingReads(long seed) {
    Draft draft = new Draft(seed, 3, 5).set(Knob.CLIENTS, 4).set(Knob.THINK, 5).set(Knob.KEYS, 1);
    draft.set(Knob.DELAY, 200, 2_000).set(Knob.JITTER, 10_000).set(Knob.LOSS, 0, 50);
    for (long at = 400; at < 1_600; at += 300) {
      draft.at(at, "lead", draft.anyReplica(), at);
    }
    return draft.until(1_600);
  }

  static Script laggingLeaders(long seed) {
    Draft draft = new Draft(seed, 3).set(Knob.RETAIN, 0, 3).set(Knob.CLIENTS, 1);
    draft.set(Knob.SYNC, 5_000).set(Knob.JITTER, 1_000, 10_000);
    for (long at = 400; at < 1_500; at += 600) {
      List<Integer> all = draft.shuffled();
      draft.at(at - 100, "lead", all.get(1), at - 100);
      draft.at(at, "isolate", all.get(0));
      draft.writes(at, at + 450, all.get(1));
      draft.at(at + 400, "heal");
      draft.at(at + 400, "lead", all.get(0), at);
    }
    return draft.until(1_600);
  }

  static Script gaps(long seed) {
    Draft draft = new Draft(seed, 3).set(Knob.CLIENTS, 0).set(Knob.WINDOW, 4, 16);
    List<Integer> all = draft.shuffled();
    int leader = all.get(0);
    draft.at(500, "lead", leader, 10);
    draft.at(600, "put", leader, "k", "first");
    draft.at(800, "isolate", leader);
    draft.at(801, "put", leader, "k", "lost");
    draft.at(830, "heal");
    draft.at(831, "put", leader, "k", "accepted");
    draft.at(draft.between(840, 880), "kill", leader);
    draft.at(881, "lead", all.get(1), 20);
    return draft.until(1_000);
  }

  static Script edgesOfTheFormat(long seed) {
    Draft draft = new Draft(seed, 3).set(Knob.OLD, 20);
    draft.set(Knob.ROUND, Integer.MAX_VALUE - 2).set(Knob.SLOT, Integer.MAX_VALUE - 20);
    for (long at = 300; at < 800; at += 150) {
      draft.at(at, "crash", "proposer", "leader");
    }
    draft.at(800, "kill", "leader");
    return draft.until(2_000);
  }

  static Script takeOvers(long seed) {
    Draft draft = new Draft(seed, 5).set(Knob.SKEW, 240).set(Knob.TICK, 50).set(Knob.CLIENTS, 1);
    draft.set(Knob.PATIENCE, 60).set(Knob.RETAIN, 3).set(Knob.HICCUPS, 5);
    for (long at = 300; at < 3_000; at += draft.between(100, 500)) {
      draft.at(at, "take-over", draft.anyReplica());
      if (draft.oneIn(3)) {
        draft.restart(at + 50, draft.anyReplica(), 5);
      }
    }
    return draft.until(3_000);
  }

  static Script wrongWallClocks(long seed) {
    Draft draft = new Draft(seed, 3, 5).set(Knob.SKEW, 0, 50);
    for (long at = 300; at < 1_500; at += 400) {
      int one = draft.anyReplica();
      draft.at(at, "wall-clock", one, draft.pick(3_600_000, -3_600_000));
      draft.restart(at, one, 1);
      draft.at(at + 150, "lead", one, at);
      draft.at(at + 390, "wall-clock", one, 0);
      draft.restart(at + 390, one, 1);
    }
    return draft.until(1_600);
  }
}
