package synod.tools.sim.swarm;

import java.util.List;
import synod.tools.sim.script.Knob;
import synod.tools.sim.script.Script;

/** Scenarios in which replicas miss so many slots that they need a snapshot. */
final class SnapshotScenarios {
  private SnapshotScenarios() {}

  static Script snapshots(long seed) {
    Draft draft = new Draft(seed, 3).set(Knob.RETAIN, 3).set(Knob.CLIENTS, 1).set(Knob.THINK, 200);
    draft.set(Knob.DOUBLE, 900);
    List<Integer> all = draft.shuffled();
    draft.at(300, "lead", all.get(1), 10);
    draft.restart(400, all.get(0), 600);
    draft.writes(400, 1_000, all.get(1));
    draft.restart(draft.between(1_100, 1_500), all.get(0), 1);
    return draft.until(4_000);
  }

  static Script skippedSlots(long seed) {
    Draft draft = new Draft(seed, 3).set(Knob.RETAIN, 3).set(Knob.CLIENTS, 0);
    draft.set(Knob.LISTENERS, 6).set(Knob.PIPELINES, 2);
    List<Integer> all = draft.shuffled();
    int deaf = all.get(0);
    draft.at(300, "lead", all.get(1), 10);
    draft.at(500, "cut", all.get(1) + ">" + deaf, all.get(2) + ">" + deaf);
    draft.at(600, "isolate", deaf);
    draft.writes(500, 1_100, all.get(1));
    draft.at(1_100, "heal");
    return draft.until(1_400);
  }
}
