package synod.tools.sim;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import synod.tools.sim.script.Knob;
import synod.tools.sim.script.Script;
import synod.tools.sim.script.Script.Action;

/**
 * Makes a script that fails smaller, while it fails in the same way: it shortens the first phase,
 * leaves out actions, and resets knobs. Each run costs one of a fixed number of trials.
 */
final class Shrinker {
  private final Function<Script, Simulation.Result> run;
  private final String failure;
  private int trials;

  /**
   * {@code failure} is the name of the failure that has to remain: see {@link Simulation.Failure}.
   */
  Shrinker(Function<Script, Simulation.Result> run, String failure, int trials) {
    this.run = run;
    this.failure = failure;
    this.trials = trials;
  }

  Script shrink(Script script) {
    Script smallest = script;
    Script before;
    do {
      before = smallest;
      smallest = shorter(smallest);
      smallest = withFewerActions(smallest);
      smallest = calmer(smallest);
    } while (!smallest.equals(before) && trials > 0);
    return smallest;
  }

  private boolean fails(Script script) {
    return trials-- > 0
        && run.apply(script).failure().filter(f -> f.name().equals(failure)).isPresent();
  }

  private Script shorter(Script script) {
    Script shortest = script;
    for (long part = 2; part <= 16; part *= 2) {
      Script shorter = shortest.until(shortest.ms() - shortest.ms() / part);
      while (shorter.ms() < shortest.ms() && fails(shorter)) {
        shortest = shorter;
        shorter = shortest.until(shortest.ms() - shortest.ms() / part);
      }
    }
    return shortest;
  }

  /** Leaves out halves, quarters and so on, down to single actions. */
  private Script withFewerActions(Script script) {
    List<Action> left = script.actions();
    for (int size = Math.max(1, left.size() / 2); size >= 1; size /= 2) {
      for (int from = 0; from < left.size(); ) {
        List<Action> fewer = new ArrayList<>(left.subList(0, from));
        fewer.addAll(left.subList(Math.min(left.size(), from + size), left.size()));
        if (fails(script.with(fewer))) {
          left = fewer;
        } else {
          from += size;
        }
      }
    }
    return script.with(left);
  }

  private Script calmer(Script script) {
    Script calmest = script;
    for (Knob knob : script.settings().changed()) {
      Script calmer = calmest.with(calmest.settings().with(knob, knob.calm()));
      if (!isSize(knob) && fails(calmer)) {
        calmest = calmer;
      }
    }
    return calmest;
  }

  /** Actions name replicas, and quorums have to meet, so the sizes stay. */
  private static boolean isSize(Knob knob) {
    return knob == Knob.REPLICAS || knob == Knob.PHASE1 || knob == Knob.PHASE2;
  }
}
