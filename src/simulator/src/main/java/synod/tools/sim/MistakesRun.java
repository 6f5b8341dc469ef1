package synod.tools.sim;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import synod.base.Bytes;
import synod.base.Invariant;
import synod.commands.Reply;
import synod.paxos.Epoch;
import synod.paxos.Members;
import synod.paxos.Quorums;
import synod.paxos.ReplicaId;
import synod.store.StateRepair;
import synod.store.log.Command;
import synod.store.log.Outcome;
import synod.store.tables.Tables;
import synod.tools.sim.checks.HistoryCheck;
import synod.tools.sim.script.Knob;
import synod.tools.sim.script.Script;
import synod.tools.sim.world.FaultInjector;
import synod.tools.sim.world.Observer;
import synod.tools.sim.world.SimulatedNetwork;
import synod.tools.sim.world.SimulatedReplica;
import synod.tools.sim.world.World;

/**
 * A run with an operator who errs ({@link Knob#MISTAKES}). The operator changes the members, and
 * starts replicas on empty disks with any file that the cluster has ever had. Some of these begin a
 * second cluster, so {@link HistoryCheck} takes the place of the usual invariants. The operator
 * also restores an old backup for one replica, with the id of the living cluster.
 *
 * <p>In the end the operator follows the manual: strangers and replicas with a wrong state join
 * anew. All voters then have every write that the first cluster has acknowledged (I12, I14).
 */
final class MistakesRun {
  private static final long STEP = 50_000;
  private static final long SERVED_WITHIN = 60_000_000;

  /** Three pings: one may come from ahead, and is compared at the next one. */
  private static final long STOPPED_WITHIN = 3_000_000;

  // Values of Knob.MISTAKES.
  private static final int TRIAL = 2;
  private static final int RESTORES = 3;

  private final Script script;
  private final int mistakes;
  private final World world;
  private final HistoryCheck history;
  private final SplittableRandom random;
  private final List<Members> files = new ArrayList<>();
  private final List<String> acknowledged = new ArrayList<>();
  private Tables backup = new Tables();
  private long cluster;
  private int writes;

  MistakesRun(Script script, List<Observer> observers) {
    this.script = script;
    this.mistakes = script.settings().number(Knob.MISTAKES);
    this.world = new World(script.settings(), observers);
    this.history = new HistoryCheck(world);
    this.random = new SplittableRandom(script.settings().seed() + 1);
    world.addObserver(history);
    files.add(script.settings().members());
  }

  Simulation.Result go() {
    Optional<Simulation.Failure> failure = Optional.empty();
    try {
      run();
    } catch (RuntimeException | Error e) {
      failure = Optional.of(Simulation.Failure.of(e));
    }
    long slots =
        world.replicas().stream()
            .mapToLong(one -> one.state().applied() % HistoryCheck.FOREIGN_SLOT)
            .max()
            .orElse(0);
    return new Simulation.Result(
        failure, Math.toIntExact(slots), 0, acknowledged.size(), 0, 0, false, Map.of());
  }

  private void run() {
    world.start();
    awaitFirstSlot();
    if (world.voters().size() > 1 && (mistakes == TRIAL || random.nextInt(4) == 0)) {
      keepOneDiskOfATrial();
    }
    while (world.timeline().now() < script.ms() * 1_000) {
      act();
      pass(random.nextLong(2_000_000));
    }
    world.log(() -> "-- the mistakes end");
    world.calm();
    repair();
    world.voters().forEach(this::checkWrites);
  }

  private void awaitFirstSlot() {
    await(
        () -> world.replicas().stream().allMatch(one -> one.state().applied() > 0),
        "no cluster begins");
    cluster = world.voters().get(0).clusterId();
    history.follow(cluster);
    backup = world.voters().get(0).state().tables();
  }

  // ---------------------------------------------------------------- mistakes

  /** The trial's replica keeps the others from beginning a cluster until its disk is gone. */
  private void keepOneDiskOfATrial() {
    world.log(() -> "-- this was a trial, and one of its disks stays");
    SimulatedReplica stranger = any(world.voters());
    List<SimulatedReplica> others = new ArrayList<>(world.replicas());
    others.remove(stranger);
    world.replicas().forEach(one -> one.kill("the trial ends"));
    others.forEach(SimulatedReplica::wipe);
    world.timeline().run(world.timeline().now() + SimulatedNetwork.MUCH_LATER);
    world.voters().forEach(SimulatedReplica::start);
    world.timeline().run(world.timeline().now() + random.nextLong(6_000_000));
    for (SimulatedReplica other : world.alive()) {
      Invariant.check(
          other == stranger || other.clusterId() == 0,
          "I22: %s has an id beside the disk of a trial",
          other.self());
    }
    stranger.kill("it has the disk of the trial");
    stranger.wipe();
    world.timeline().run(world.timeline().now() + SimulatedNetwork.MUCH_LATER);
    world.replicas().forEach(SimulatedReplica::start);
    acknowledged.clear();
    awaitFirstSlot();
  }

  private void act() {
    SimulatedReplica one = any(world.replicas());
    if (mistakes == RESTORES) {
      restoreOne(one);
      return;
    }
    switch (random.nextInt(10)) {
      case 0, 1, 2 -> changeMembers();
      case 3, 4, 5 -> loseDisk(one);
      case 6 -> spoilState(one);
      case 7, 8 -> restoreOne(one);
      default -> rejoinIfStranger(one);
    }
  }

  private void changeMembers() {
    List<ReplicaId> ids =
        world.replicas().stream()
            .filter(one -> isRight(one) && random.nextInt(4) > 0)
            .map(SimulatedReplica::self)
            .toList();
    if (!ids.isEmpty() && !world.isChanging()) {
      Members next = Members.of(ids);
      files.add(next);
      leader().ifPresent(at -> change(at, ids, next.quorums()));
    }
  }

  private void change(SimulatedReplica at, List<ReplicaId> ids, Quorums quorums) {
    new FaultInjector(world).changeMembers(at, ids, quorums);
  }

  /** The others may be out of reach at first, and the process may end again at any moment. */
  private void loseDisk(SimulatedReplica one) {
    List<Members> listing =
        files.stream().filter(file -> file.replicas().contains(one.self())).toList();
    if (listing.isEmpty() || !world.canSpare(one)) {
      return;
    }
    Members file = random.nextBoolean() ? listing.get(0) : any(listing);
    world.log(() -> "-- " + one.self() + " starts on an empty disk, and its file has " + file);
    one.kill("its disk is lost");
    one.wipe();
    one.forgetJoining();
    if (random.nextBoolean()) {
      world.network().isolate(one.self());
    }
    one.start(file);
    pass(random.nextLong(random.nextBoolean() ? 300_000 : 3_000_000));
    world.network().heal();
    if (random.nextBoolean()) {
      pass(random.nextLong(400_000));
      one.kill("killed");
      world.network().isolate(one.self());
      one.start(file);
      pass(random.nextLong(3_000_000));
      world.network().heal();
    }
  }

  /** Only a majority of other voters can tell that a state is wrong. */
  private boolean isOutvoted(SimulatedReplica one) {
    List<SimulatedReplica> voters = world.voters();
    return voters.size() >= 3
        && voters.contains(one)
        && !world.isChanging()
        && !world.mayStillChange()
        && voters.stream().allMatch(voter -> isRight(voter) && voter.votes())
        && world.canSpare(one);
  }

  /**
   * The restored state gets a new directory, or is copied into the old one. The others may have no
   * leader for a while, unless they trust that directory.
   */
  private void restoreOne(SimulatedReplica one) {
    boolean isNew = random.nextBoolean();
    boolean isListed = files.get(0).replicas().contains(one.self());
    if (!isListed || !isOutvoted(one) || (!isNew && one.leads())) {
      return;
    }
    world.log(() -> "-- " + one.self() + " is restored with the id of the cluster");
    one.kill("it is restored");
    if (isNew) {
      one.wipe();
      one.forgetJoining();
    }
    Tables restored = backup.copy();
    StateRepair.skipTo(HistoryCheck.FOREIGN_SLOT, HistoryCheck.FOREIGN_SLOT / 8, restored);
    one.plant(restored, cluster);
    history.excuse(one);
    if (isNew && random.nextBoolean()) {
      separateAllBut(one);
    }
    one.start();
    pass(random.nextLong(6_000_000));
    world.network().heal();
    await(() -> leader().isPresent(), "no leader beside a restored replica");
    boolean stops = holdsWithin(2 * STOPPED_WITHIN, one::isDiverged);
    // A directory that belongs to other members than those of the file refuses the start.
    Invariant.check(stops || !one.isUp(), "I23: %s goes on with a foreign state", one.self());
    rejoinIfStranger(one);
  }

  private void separateAllBut(SimulatedReplica one) {
    List<SimulatedReplica> others = new ArrayList<>(world.replicas());
    others.remove(one);
    others.forEach(from -> others.forEach(to -> world.network().cut(from.self(), to.self())));
  }

  private void spoilState(SimulatedReplica one) {
    if (!isOutvoted(one)) {
      return;
    }
    world.log(() -> "-- " + one.self() + " applies its next slot wrongly");
    history.excuse(one);
    long slot = one.state().misapplyNext();
    await(() -> one.state().applied() >= slot, "no slot is applied");
    boolean stops = holdsWithin(STOPPED_WITHIN, one::isDiverged);
    Invariant.check(stops, "I23: %s goes on with a wrong state", one.self());
    pass(random.nextLong(2_000_000));
    rejoinIfStranger(one);
  }

  // ---------------------------------------------------------------- the way back

  private void rejoinIfStranger(SimulatedReplica one) {
    if (!isRight(one)) {
      one.erase(world.epoch());
    }
  }

  private void repair() {
    world.replicas().forEach(this::rejoinIfStranger);
    await(
        () -> {
          Epoch epoch = world.epoch();
          boolean allVote = world.voters().stream().allMatch(SimulatedReplica::votes);
          if (!allVote && !world.isChanging()) {
            leader().ifPresent(at -> change(at, epoch.voters().replicas(), epoch.quorums()));
          }
          return allVote && !world.isChanging();
        },
        "not all vote again");
  }

  private void checkWrites(SimulatedReplica voter) {
    List<String> keys = List.copyOf(acknowledged);
    await(() -> acknowledged.size() > keys.size(), "no service");
    long slot = leader().orElse(voter).state().applied();
    await(() -> voter.state().applied() >= slot, "a voter stays behind");
    for (String key : keys) {
      Reply value =
          voter
              .state()
              .reader()
              .read(List.of(Bytes.utf8("get"), Bytes.utf8(key)), Command.CallLimits.NONE);
      Invariant.check(value instanceof Reply.Bulk, "I12: %s lacks %s", voter.self(), key);
    }
  }

  // ---------------------------------------------------------------- time and clients

  /** Whether the replica has the history of the first cluster. */
  private boolean isRight(SimulatedReplica one) {
    return one.clusterId() == cluster && !history.isExcused(one);
  }

  private Optional<SimulatedReplica> leader() {
    return world.alive().stream().filter(one -> isRight(one) && one.leads()).findFirst();
  }

  private void await(BooleanSupplier condition, String failure) {
    boolean holds = holdsWithin(SERVED_WITHIN, condition);
    Invariant.check(holds, "I14: %s: %s", failure, world.replicas());
  }

  private boolean holdsWithin(long micros, BooleanSupplier condition) {
    long end = world.timeline().now() + micros;
    while (!condition.getAsBoolean()) {
      if (world.timeline().now() >= end) {
        return false;
      }
      pass(STEP);
    }
    return true;
  }

  /** A client writes to any replica meanwhile. */
  private void pass(long micros) {
    long end = world.timeline().now() + micros;
    while (world.timeline().now() < end) {
      write(any(world.replicas()), "key-" + writes++);
      world.timeline().run(Math.min(end, world.timeline().now() + STEP));
    }
  }

  private void write(SimulatedReplica at, String key) {
    if (at.isUp()) {
      at.write(
          Command.Call.of("set", key, "value"),
          outcome -> {
            if (outcome instanceof Outcome.Done && at.clusterId() == cluster) {
              acknowledged.add(key);
            }
          });
    }
  }

  private <T> T any(List<T> all) {
    return all.get(random.nextInt(all.size()));
  }
}
