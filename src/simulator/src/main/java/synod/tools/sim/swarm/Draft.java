package synod.tools.sim.swarm;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import synod.tools.sim.script.Knob;
import synod.tools.sim.script.Script;
import synod.tools.sim.script.Script.Action;
import synod.tools.sim.script.WorldSettings;

/** The script of a {@link Scenario} while it is drawn. It begins as a calm world. */
final class Draft {
  private final SplittableRandom random;
  private final List<Action> actions = new ArrayList<>();
  private WorldSettings settings;

  /** The quorums are majorities. The seed picks one of the numbers of replicas. */
  Draft(long seed, long... replicas) {
    this.random = new SplittableRandom(seed + 77).split();
    this.settings = new WorldSettings(seed);
    long count = pick(replicas);
    set(Knob.REPLICAS, count).set(Knob.PHASE1, count / 2 + 1).set(Knob.PHASE2, count / 2 + 1);
  }

  /** Gives the knob one of these values. */
  Draft set(Knob knob, long... values) {
    settings = settings.with(knob, pick(values));
    return this;
  }

  void at(long ms, Object... words) {
    actions.add(Action.at(ms, words));
  }

  /** Kills a process, and starts it again after so many ms. */
  void restart(long ms, int replica, long after) {
    at(ms, "kill", replica);
    at(ms + after, "start", replica);
  }

  /** Writes at this replica every 8 ms, so that the log grows while clients wait elsewhere. */
  void writes(long from, long to, int replica) {
    for (long ms = from; ms < to; ms += 8) {
      at(ms, "put", replica, "k" + ms, "v");
    }
  }

  /** The script, with a first phase of so many ms. */
  Script until(long ms) {
    return new Script(settings, actions, ms).until(ms);
  }

  // ---------------------------------------------------------------- chance

  long pick(long... values) {
    return Swarm.pick(random, values);
  }

  String pick(String... words) {
    return words[random.nextInt(words.length)];
  }

  /** From {@code least} to {@code most}. */
  long between(long least, long most) {
    return random.nextLong(least, most + 1);
  }

  boolean oneIn(int cases) {
    return random.nextInt(cases) == 0;
  }

  int anyReplica() {
    return 1 + random.nextInt(settings.number(Knob.REPLICAS));
  }

  /** The first members, in a random order. */
  List<Integer> shuffled() {
    List<Integer> all =
        new ArrayList<>(IntStream.rangeClosed(1, settings.number(Knob.REPLICAS)).boxed().toList());
    Collections.shuffle(all, new Random(random.nextLong()));
    return all;
  }
}
