package synod.tools.sim.swarm;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import synod.tools.sim.script.Knob;
import synod.tools.sim.script.Script;
import synod.tools.sim.script.Script.Action;
import synod.tools.sim.script.WorldSettings;

/**
 * Draws a run in which leaders leave batches behind, and later ones adopt them.
 *
 * <p>In each turn one replica leads with a bare quorum, and loses some of its accepts. A turn may
 * follow a long cut or a restart, or come just after the replica has fetched slots: then its idea
 * of the time lags behind that of others.
 */
final class StrayFaults {
  /** Which accepts of a leader arrive. */
  private enum Arriving {
    NONE,
    SOME,
    ALL
  }

  private final SplittableRandom random;
  private final List<Integer> all = new ArrayList<>();
  private final List<Action> actions = new ArrayList<>();
  private long now = 1_000;
  private int round;

  private StrayFaults(long seed) {
    this.random = new SplittableRandom(seed + 50);
  }

  static Script draw(long seed) {
    return new StrayFaults(seed).script(seed);
  }

  private Script script(long seed) {
    int replicas = (int) pick(3, 3, 3, 5);
    WorldSettings settings =
        new WorldSettings(seed)
            .with(Knob.REPLICAS, replicas)
            .with(Knob.PHASE1, replicas / 2 + 1)
            .with(Knob.PHASE2, replicas / 2 + 1)
            .with(Knob.WINDOW, pick(2, 4, 8, 16))
            .with(Knob.RETAIN, pick(0, 0, 3))
            .with(Knob.SKEW, pick(0, 0, 10))
            .with(Knob.CLIENTS, 0)
            .with(Knob.DELAY, 1_000)
            .with(Knob.JITTER, 0)
            .with(Knob.SYNC, 100);
    for (int id = 1; id <= replicas; id++) {
      all.add(id);
      // A gateway sends one command alone, until its session is open.
      add(500, "put", id, "k", "v");
    }
    boolean inOrder = random.nextBoolean();
    for (int part = 0; part < 3; part++) {
      if (inOrder) {
        threeInOrder();
      } else {
        anyLeads();
        anyLeads();
      }
    }
    return new Script(settings, actions, now).until(now);
  }

  private void anyLeads() {
    pause(pick(5, 5, 50, 300, 1_500, 6_000));
    Collections.shuffle(all, new Random(random.nextLong()));
    lead(Arriving.SOME);
  }

  /**
   * A leader is cut off and fills its window. The next one leaves holes in its own. The third
   * adopts the batches of the first in these holes, so the two alternate in the log.
   */
  private void threeInOrder() {
    Collections.shuffle(all, new Random(random.nextLong()));
    add(now, "heal");
    add(now + 100, "lead", all.get(0), nextRound());
    now += 400;
    for (Arriving arriving : Arriving.values()) {
      lead(arriving);
      Collections.rotate(all, -1);
      pause(arriving == Arriving.NONE ? pick(5, 300, 6_000) : 5);
    }
  }

  private void pause(long ms) {
    all.forEach(id -> add(now, "isolate", id));
    if (random.nextInt(6) == 0) {
      int one = all.get(random.nextInt(all.size()));
      add(now, "kill", one);
      add(now + 1, "start", one);
    }
    now += ms;
  }

  /** The first of {@link #all} leads, with the next ones as its quorum. */
  private void lead(Arriving arriving) {
    int leader = all.get(0);
    List<Integer> partners = all.subList(1, all.size() / 2 + 1);
    connect(leader, partners, partners);
    now += pick(1, 1, 1, 300, 1_200);
    add(now, "lead", leader, nextRound());
    // The prepares have left, and the promises are on their way.
    now += 2;
    for (int puts = 2 + random.nextInt(4); puts > 0; puts--) {
      connect(leader, partners, partners.stream().filter(id -> arrives(arriving)).toList());
      now += arriving == Arriving.NONE ? pick(25, 100) : pick(2, 5, 25, 25);
      add(now, "put", leader, "k", "v");
      now += 1;
    }
  }

  private int nextRound() {
    round += 100;
    return round;
  }

  private boolean arrives(Arriving arriving) {
    return arriving == Arriving.SOME ? random.nextBoolean() : arriving == Arriving.ALL;
  }

  /**
   * Leaves only the links from the partners to the leader, and those from it to {@code reached}.
   */
  private void connect(int leader, List<Integer> partners, List<Integer> reached) {
    List<Object> cut = new ArrayList<>(List.of("cut"));
    for (int from : all) {
      for (int to : all) {
        boolean stays =
            from == leader ? reached.contains(to) : to == leader && partners.contains(from);
        if (from != to && !stays) {
          cut.add(from + ">" + to);
        }
      }
    }
    add(now, "heal");
    add(now, cut.toArray());
  }

  private void add(long at, Object... words) {
    actions.add(Action.at(at, words));
  }

  private long pick(long... values) {
    return Swarm.pick(random, values);
  }
}
