package synod.tools.sim;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.LongFunction;
import synod.tools.sim.bugs.PatchedLoader;
import synod.tools.sim.script.Script;

/**
 * All replicas are down for ten seconds. Replica 1 counts that downtime, but its slots are not
 * chosen. Replica 3 leads next and does not count it: its wall clock is wrong, and it hears only
 * one other. The seed draws the leaders, cuts and crashes that follow.
 */
public final class OutageRun implements LongFunction<List<String>> {
  private static final String TWO_TIMES =
      """
      at 0 wall-clock 3 3600000
      at 1000 kill 1
      at 1000 kill 2
      at 1000 kill 3
      at 11000 start 1
      at 11000 start 2
      at 11000 start 3
      at 11003 cut 1>3
      at 11100 lead 1 50
      at 11102 cut 1>2 3>1
      at 11200 lead 3 60
      """;

  @Override
  public List<String> apply(long seed) {
    return PatchedLoader.failure(Simulation.of(draw(seed)));
  }

  static Script draw(long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    List<String> lines = new ArrayList<>();
    lines.add(
        ("world seed=" + seed + " replicas=3 phase1=2 phase2=2 window=" + (1 << random.nextInt(4)))
            + " clients=0 delay=1000 jitter=0 sync=100 learners=1");
    lines.addAll(TWO_TIMES.lines().toList());
    put(lines, 11_100, 1, random);
    put(lines, 11_200, 3, random);
    int now = 11_300;
    for (int round = 1; round <= 3; round++) {
      lines.add("at " + now + " " + fault(random));
      now += random.nextInt(2_000);
      int leader = 1 + random.nextInt(3);
      lines.add("at " + now + " " + fault(random));
      lines.add("at " + now + " lead " + leader + " " + 100 * round);
      lines.add("at " + (now + 2) + " " + fault(random));
      put(lines, now, leader, random);
      now += 100;
    }
    lines.add("run " + (now + 500));
    return Script.parse(lines);
  }

  private static void put(List<String> lines, int after, int at, SplittableRandom random) {
    for (int key = random.nextInt(4); key > 0; key--) {
      lines.add("at " + (after + 10 * key) + " put " + at + " k" + key + " v");
    }
  }

  private static String fault(SplittableRandom random) {
    int one = 1 + random.nextInt(3);
    int other = 1 + (one + random.nextInt(2)) % 3;
    return switch (random.nextInt(6)) {
      case 0 -> "kill " + one;
      case 1 -> "start " + one;
      case 2, 3 -> "cut " + one + ">" + other + " " + other + ">" + one;
      default -> "heal";
    };
  }
}
