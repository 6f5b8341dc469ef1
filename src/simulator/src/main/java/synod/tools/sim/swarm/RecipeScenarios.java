package synod.tools.sim.swarm;

import synod.tools.sim.applications.Feature;
import synod.tools.sim.script.Knob;
import synod.tools.sim.script.Script;

/** Scenarios for the ephemeral entries, barriers and live maps of the Java client. */
final class RecipeScenarios {
  private static final long FEATURES =
      Feature.ENTRY.bit() | Feature.BARRIER.bit() | Feature.DOUBLE_BARRIER.bit();

  private RecipeScenarios() {}

  static Script faults(long seed) {
    Script script =
        switch (Math.floorMod(seed, 5)) {
          case 0 -> JavaClientScenarios.addTo(Swarm.drawPlain(seed));
          case 1 -> JavaClientScenarios.outage(seed);
          default -> JavaClientScenarios.faults(seed);
        };
    return script.with(script.settings().with(Knob.FEATURES, FEATURES));
  }

  /** The fault lasts longer than the 3 s for which a live map stays current. */
  static Script longGaps(long seed) {
    Draft draft = new Draft(seed, 3).set(Knob.CLIENTS, 0).set(Knob.KEYS, 1).set(Knob.TICK, 50);
    draft.set(Knob.BATCH_BYTES, 4_000).set(Knob.PENDING_BYTES, 64_000);
    draft.set(Knob.APPLICATIONS, 2, 3).set(Knob.FEATURES, FEATURES).set(Knob.TERM, 1_000, 12_000);
    long at = draft.between(800, 1_500);
    long end = at + draft.between(3_200, 4_000);
    switch (draft.pick("isolate", "isolate", "isolate", "isolate", "pause", "sleep", "replica")) {
      case "isolate" -> {
        draft.at(at, "app", 1, "isolate");
        draft.at(at, "app", 1, "reset");
      }
      case "pause" -> draft.at(at, "app", 1, "pause", end - at);
      case "sleep" -> draft.at(at, "app", 1, "sleep", end - at);
      default -> draft.at(at, "isolate", draft.anyReplica());
    }
    if (!draft.oneIn(5)) {
      draft.shuffled().forEach(replica -> draft.at(end, "forget-changes", replica));
    }
    draft.at(end, "app", 1, "heal");
    return draft.until(end + 300);
  }
}
