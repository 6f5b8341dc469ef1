package synod.tools.sim;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import synod.diagnostics.Entry;
import synod.paxos.Event;
import synod.paxos.ReplicaId;
import synod.store.log.Command;
import synod.store.log.Outcome;
import synod.tools.sim.output.TraceLog;
import synod.tools.sim.world.Observer;
import synod.tools.sim.world.SimulatedReplica;
import synod.tools.sim.world.World;

/**
 * Five replicas of Synod for a {@link TwoPhaseComparison}. Each client writes to one of the
 * replicas that live. If that one dies, the client writes again elsewhere: to write the same value
 * twice does no harm.
 */
final class PaxosCluster implements TwoPhaseComparison.Store, Observer {
  private final World world;
  private final TraceLog log;
  private final TreeMap<Long, PendingWrite> pending = new TreeMap<>();

  /** When the leader proposed each open slot. */
  private final TreeMap<Long, Long> proposed = new TreeMap<>();

  /** When each write began, and when its slot was chosen. */
  private final TreeMap<Long, Long> chosenAt = new TreeMap<>();

  private long writes;

  private record PendingWrite(ReplicaId at, Consumer<Boolean> then) {}

  PaxosCluster(TwoPhaseComparison.Scenario scenario, List<Observer> observers) {
    this.world = new World(scenario.settings(), observers);
    this.log = new TraceLog(world.timeline()::now);
    world.addObserver(this);
    world.start();
    new TwoPhaseComparison.Writers(world.timeline(), this, log).start(scenario.seed());
  }

  World world() {
    return world;
  }

  List<Entry> entries() {
    return log.entries();
  }

  /**
   * Whether the leader had proposed a slot at that moment, and did not know it to be chosen. The
   * slot must not overlap an earlier one, so that the next leader's phase 1 begins with it.
   */
  boolean wasInMidWrite(long moment) {
    Map.Entry<Long, Long> last = chosenAt.lowerEntry(moment);
    return last != null
        && moment < last.getValue()
        && chosenAt.headMap(last.getKey()).values().stream().allMatch(end -> end < last.getKey());
  }

  @Override
  public void happened(SimulatedReplica at, Event event) {
    long now = world.timeline().now();
    int self = at.self().number();
    switch (event) {
      case Event.Proposed one -> proposed.putIfAbsent(one.slot(), now);
      case Event.SlotChosen one when at.leads() ->
          Optional.ofNullable(proposed.remove(one.slot()))
              .ifPresent(began -> chosenAt.put(began, now));
      case Event.Led one -> log.addEvent(self, "proposer", "Led", one.slot(), "at " + one.ballot());
      case Event.Suspected _ -> log.addEvent(self, "elector", "Suspected", 0, event.toString());
      default -> {}
    }
  }

  @Override
  public void processStarted(SimulatedReplica at) {
    log.addEvent(at.self().number(), "process", "Began", 0, "the process begins");
  }

  /** The clients of the replica lose their connections. */
  @Override
  public void processEnded(SimulatedReplica at) {
    log.addEvent(at.self().number(), "process", "Ended", 0, "the process ends");
    List<Long> lost =
        pending.entrySet().stream()
            .filter(write -> write.getValue().at().equals(at.self()))
            .map(Map.Entry::getKey)
            .toList();
    lost.forEach(write -> answer(write, false));
  }

  @Override
  public void write(String client, List<String> keys, Consumer<Boolean> then) {
    List<SimulatedReplica> alive = world.alive();
    SimulatedReplica at = alive.get((client.charAt(1) - '0') % alive.size());
    long write = ++writes;
    pending.put(write, new PendingWrite(at.self(), then));
    List<String> words = new ArrayList<>(List.of("mset"));
    keys.forEach(key -> words.addAll(List.of(key, client)));
    at.write(
        Command.Call.of(words.toArray(String[]::new)),
        outcome -> answer(write, outcome instanceof Outcome.Done));
  }

  private void answer(long write, boolean done) {
    Optional.ofNullable(pending.remove(write)).ifPresent(one -> one.then().accept(done));
  }
}
