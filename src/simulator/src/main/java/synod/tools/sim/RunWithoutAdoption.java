package synod.tools.sim;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import synod.paxos.Acceptance;
import synod.paxos.Ballot;
import synod.paxos.ReplicaId;
import synod.tools.sim.script.Script;
import synod.tools.sim.world.CommandArguments;
import synod.tools.sim.world.FaultInjector;
import synod.tools.sim.world.Observer;
import synod.tools.sim.world.SimulatedReplica;
import synod.tools.sim.world.World;

/**
 * A run for learners in which one proposer breaks a rule: where a promise reports a value, it
 * proposes the command of its own client instead. The protocol has no switch for this. The
 * simulator changes the promises before that proposer reads them.
 *
 * <p>The run does not end at the first broken invariant, so that one sees what follows. Its result
 * names the slots in which two values were chosen.
 */
final class RunWithoutAdoption {
  private final Script script;
  private final List<Observer> observers;

  RunWithoutAdoption(Script script, List<Observer> observers) {
    this.script = script;
    this.observers = observers;
  }

  Simulation.Result go() {
    ChosenValues values = new ChosenValues(script.settings().quorums().phase2());
    List<Observer> all = new ArrayList<>(observers);
    all.add(values);
    World world = new World(script.settings(), all);
    world.start();
    new FaultInjector(world).schedule(script.actions());
    world.timeline().run(script.ms() * 1_000);
    return new Simulation.Result(
        values.violation(), values.chosen.size(), values.ballots(), 0, 0, 0, false, Map.of());
  }

  /** Finds slots in which quorums have accepted two values. */
  private static final class ChosenValues implements Observer {
    private final int quorum;
    private final TreeMap<Long, TreeMap<Ballot, TreeSet<ReplicaId>>> holders = new TreeMap<>();

    /** For each slot the chosen values, with the ballots and disks of each. */
    private final TreeMap<Long, LinkedHashMap<String, String>> chosen = new TreeMap<>();

    ChosenValues(int quorum) {
      this.quorum = quorum;
    }

    @Override
    public void durable(SimulatedReplica at, Acceptance held) {
      TreeSet<ReplicaId> disks =
          holders
              .computeIfAbsent(held.slot(), slot -> new TreeMap<>())
              .computeIfAbsent(held.ballot(), ballot -> new TreeSet<>());
      disks.add(at.self());
      if (disks.size() >= quorum) {
        String where = "at ballot " + held.ballot() + " on the disks of " + names(disks);
        chosen
            .computeIfAbsent(held.slot(), slot -> new LinkedHashMap<>())
            .put(CommandArguments.value(held.batch().commands()), where);
      }
    }

    private static String names(Set<ReplicaId> disks) {
      return disks.stream().map(ReplicaId::toString).collect(Collectors.joining(" and "));
    }

    int ballots() {
      return (int) holders.values().stream().flatMap(m -> m.keySet().stream()).distinct().count();
    }

    Optional<Simulation.Failure> violation() {
      return chosen.entrySet().stream()
          .filter(slot -> slot.getValue().size() > 1)
          .map(slot -> text(slot.getKey(), slot.getValue()))
          .map(text -> new Simulation.Failure("I1", text, new AssertionError(text)))
          .findFirst();
    }

    private static String text(long slot, Map<String, String> values) {
      return String.format(
          Locale.ROOT,
          "I1: slot %d has two chosen values: %s",
          slot,
          values.entrySet().stream()
              .map(value -> value.getKey() + " " + value.getValue())
              .collect(Collectors.joining(", ")));
    }
  }
}
