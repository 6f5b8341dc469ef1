package synod.tools.sim.swarm;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import synod.tools.sim.script.Knob;
import synod.tools.sim.script.Script.Action;
import synod.tools.sim.script.WorldSettings;
import synod.tools.sim.world.SimulatedAddresses;

/**
 * Draws the requests of operators who mistype addresses, and who work at two replicas at the same
 * moment. {@code ChangeCheck} judges what comes of them.
 */
final class CarelessOperators {
  private final SplittableRandom random;
  private final int replicas;

  private CarelessOperators(WorldSettings settings) {
    this.random = new SplittableRandom(settings.seed() + 4103);
    this.replicas = settings.all().size();
  }

  /** Nothing in two runs of three, and where old versions would not know the newest level. */
  static List<Action> draw(WorldSettings settings, long ms) {
    CarelessOperators operators = new CarelessOperators(settings);
    boolean hasOldVersions = settings.is(Knob.MIXED) || settings.is(Knob.UPGRADE);
    return operators.random.nextInt(3) > 0 || hasOldVersions ? List.of() : operators.until(ms);
  }

  private List<Action> until(long ms) {
    List<Action> actions = new ArrayList<>();
    for (long at = random.nextLong(1_000); at < ms; at += 1 + random.nextLong(2_000)) {
      actions.add(request(at));
      if (random.nextBoolean()) {
        actions.add(request(at + random.nextInt(3)));
      }
    }
    return actions;
  }

  private Action request(long at) {
    int asked = 1 + random.nextInt(replicas);
    return switch (random.nextInt(4)) {
      case 0 -> Action.at(at, "replace", asked);
      case 1 -> Action.at(at, "upgrade", asked);
      default -> mistyped(at, asked);
    };
  }

  private Action mistyped(long at, int asked) {
    List<Integer> ids = new ArrayList<>();
    for (int id = 1; id <= replicas; id++) {
      ids.add(random.nextInt(ids.size() + 1), id);
    }
    int voters = 1 + random.nextInt(Math.min(5, replicas));
    List<Object> arguments =
        new ArrayList<>(List.of("members", asked, voters / 2 + 1, voters / 2 + 1));
    SimulatedAddresses.Typed[] typed = SimulatedAddresses.Typed.values();
    for (int id : ids.subList(0, voters)) {
      String part = typed[random.nextInt(typed.length)].name().toLowerCase(Locale.ROOT);
      arguments.add(random.nextInt(3) == 0 ? id + ":" + part : id);
    }
    return Action.at(at, arguments.toArray());
  }
}
