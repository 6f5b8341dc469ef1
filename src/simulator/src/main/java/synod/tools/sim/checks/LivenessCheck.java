package synod.tools.sim.checks;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import synod.base.Invariant;
import synod.base.Level;
import synod.paxos.Ballot;
import synod.paxos.Epoch;
import synod.paxos.Message;
import synod.ring.ElectorSettings;
import synod.store.log.Command;
import synod.store.log.Outcome;
import synod.tools.sim.clients.SimulatedClients;
import synod.tools.sim.script.Knob;
import synod.tools.sim.world.FaultInjector;
import synod.tools.sim.world.SimulatedAddresses;
import synod.tools.sim.world.SimulatedNetwork;
import synod.tools.sim.world.SimulatedReplica;
import synod.tools.sim.world.World;

/**
 * The second phase of a run (I14): the faults end, as many replicas live as both quorums need or
 * more, and the cluster must serve again. It has one leader, all replicas are within two slots, and
 * each client gets a new answer. Then every key is read once more (I12).
 *
 * <p>In some runs one fault at the leader comes before: see {@link Knob#ORDEAL}.
 */
public final class LivenessCheck {
  private static final long STEP = 100_000;

  /**
   * A replica that has lost its disk needs all others, perhaps a snapshot, and a quorum that knows
   * its new incarnation.
   */
  private static final long ALL_VOTE_WITHIN = 60_000_000;

  /** The longest back-off, a suspect timeout, a lost lap, a failed takeover, and some retries. */
  private static final long SERVED_WITHIN = 15_000_000;

  /** Chance may send a lone client to the replica that cannot serve a dozen times in a row. */
  private static final long WRONG_REPLICA = 30_000_000;

  /** After this a leader that has outbid another one may do so again. */
  private static final long OUTBID_PAUSE =
      2_000 * ElectorSettings.DEFAULTS.backoff().maxMs() + SimulatedNetwork.MUCH_LATER;

  /** Less than a suspect timeout. */
  private static final long SOON = 500_000;

  private static final long LINK_DOWN = 6_000_000;

  /** Some pings, and then everything that was lost is sent again. */
  private static final long LINK_RECOVERED_WITHIN = 1_500_000;

  private static final long TAKEN_OVER_WITHIN = 6_000_000;

  /** The log waits up to half a minute for an earlier replica. */
  private static final long TRUNCATED_WITHIN = 60_000_000;

  /** Longer than the retry of a request for a snapshot. */
  private static final long SLOW_SNAPSHOT = 12_000_000;

  /** Longer than a suspect timeout. */
  private static final long IDLE = 1_500_000;

  /** A replica keeps up if it has applied all that any other had applied so long ago. */
  private static final long MAX_LAG = 200_000;

  /** With such disks, a crowd may bring more commands than the replicas can ever take. */
  private static final long SLOW_SYNC = 30_000;

  private static final long RETRY = 20_000;

  private final World world;
  private final SimulatedClients clients;
  private final SplittableRandom random;
  private final BooleanSupplier noOldCopyVotes;

  /**
   * {@code noOldCopyVotes}: no replica votes on an old copy of its disk, see {@link VoterCheck}.
   */
  public LivenessCheck(
      World world,
      SimulatedClients clients,
      SplittableRandom random,
      BooleanSupplier noOldCopyVotes) {
    this.world = world;
    this.clients = clients;
    this.random = random;
    this.noOldCopyVotes = noOldCopyVotes;
  }

  // ---------------------------------------------------------------- after all faults

  public void check() {
    world.log(() -> "-- the faults end");
    calm();
    loseReplicas();
    clients.countServed();
    NavigableMap<Long, Long> highest = new TreeMap<>();
    await(SERVED_WITHIN, () -> isServed(highest), () -> "no service");
    if (world.settings().get(Knob.SYNC) >= SLOW_SYNC) {
      clients.disperseCrowd();
    }
    world.alive().forEach(this::serves);
    clients.rest();
    await(SERVED_WITHIN, clients::allIdle, () -> "some client has no outcome");
    for (String key : clients.keys()) {
      clients.readLast(key);
      await(SERVED_WITHIN, clients::allIdle, () -> "no outcome of reading " + key);
    }
    if (world.settings().is(Knob.LEARNERS)) {
      keepsItsLeaderWhileIdle();
    }
  }

  /** A member that suspects the leader holds back the commands of its clients. */
  private void keepsItsLeaderWhileIdle() {
    long[] knownSince = {world.timeline().now()};
    await(
        SERVED_WITHIN,
        () -> {
          if (world.alive().stream().anyMatch(one -> one.leader().isEmpty())) {
            knownSince[0] = world.timeline().now();
          }
          return world.timeline().now() - knownSince[0] > IDLE;
        },
        () -> "a member of an idle cluster loses its leader again and again");
  }

  private void calm() {
    world.calm();
    world.versions().endMixture();
    world.replicas().stream()
        .filter(one -> one.levels().newest() < Level.NEWEST)
        .forEach(one -> one.kill("it is upgraded"));
    world.replicas().forEach(SimulatedReplica::start);
    await(ALL_VOTE_WITHIN, this::allVote, () -> "not all may answer again");
    if (world.mayStillChange()) {
      world.timeline().run(world.timeline().now() + SimulatedNetwork.MUCH_LATER);
      await(ALL_VOTE_WITHIN, this::allVote, () -> "not all may answer after the last change");
    }
  }

  /** Now and then an operator has the members vote on their present disks and addresses. */
  private boolean allVote() {
    boolean replaces = world.timeline().now() / STEP % 20 == 0;
    Optional<SimulatedReplica> leader = world.leader();
    List<SimulatedReplica> voters = world.voters();
    boolean allVote =
        voters.stream()
            .allMatch(one -> one.votes() && SimulatedAddresses.isRight(world.epoch(), one.self()));
    if (replaces && !allVote && leader.isPresent()) {
      Epoch epoch = leader.get().epoch();
      new FaultInjector(world)
          .changeMembers(leader.get(), epoch.voters().replicas(), epoch.quorums());
    }
    boolean knowTheirEpoch =
        voters.stream().allMatch(one -> one.epoch().number() == world.epoch().number());
    return noOldCopyVotes.getAsBoolean()
        && allVote
        && knowTheirEpoch
        && !world.isChanging()
        && !objects(voters);
  }

  /** An old copy that has lost no vote also goes into quarantine when the objection arrives. */
  private static boolean objects(List<SimulatedReplica> voters) {
    return voters.stream()
        .anyMatch(one -> voters.stream().anyMatch(other -> one.hasMetLaterLife(other)));
  }

  /** Kills some replicas for good, as many as both quorums can spare or fewer. */
  private void loseReplicas() {
    List<SimulatedReplica> voters = world.voters();
    world.alive().stream()
        .filter(one -> world.epoch().member(one.self()).isEmpty())
        .forEach(one -> one.kill("it is no member"));
    int all = voters.size();
    int needed = world.needed();
    int alive = needed + random.nextInt(all - needed + 1);
    while (voters.stream().filter(SimulatedReplica::isUp).count() > alive) {
      voters.get(random.nextInt(all)).kill("lost for good");
    }
  }

  /** {@code highest}: the highest applied slot at each earlier call, by its time. */
  private boolean isServed(NavigableMap<Long, Long> highest) {
    List<SimulatedReplica> alive = world.alive();
    var slots = alive.stream().mapToLong(replica -> replica.state().applied()).summaryStatistics();
    long now = world.timeline().now();
    highest.put(now, slots.getMax());
    // Replicas outside the quorum receive slots in bursts, so under load they may never be level.
    var earlier = highest.floorEntry(now - MAX_LAG);
    boolean keepUp = earlier != null && slots.getMin() >= earlier.getValue();
    return alive.stream().map(SimulatedReplica::leader).distinct().count() == 1
        && (keepUp || slots.getMax() - slots.getMin() <= 2)
        && clients.allServed();
  }

  /** A client may know only this replica. */
  private void serves(SimulatedReplica replica) {
    List<Outcome> outcomes = new ArrayList<>();
    await(
        SERVED_WITHIN,
        () -> {
          replica.write(Command.Call.of("ping"), outcomes::add);
          return outcomes.stream().anyMatch(Outcome.Done.class::isInstance);
        },
        () -> "no service at " + replica.self());
  }

  /** Lets time pass until the condition holds, and fails if that takes too long. */
  private void await(long micros, BooleanSupplier condition, Supplier<String> failure) {
    long end = world.timeline().now() + micros;
    while (!condition.getAsBoolean()) {
      Invariant.check(world.timeline().now() < end, "I14: %s: %s", failure.get(), world.replicas());
      world.timeline().run(world.timeline().now() + STEP);
    }
  }

  // ---------------------------------------------------------------- one fault at the leader

  /** Nothing else fails meanwhile. */
  public void checkLeaderFault(int fault) {
    calm();
    await(SERVED_WITHIN, () -> leaders() == 1, () -> "no leader");
    if (fault > 2) {
      // These faults must cost less time than the retry of a gateway whose leader is overloaded.
      clients.disperseCrowd();
      long rested = world.timeline().now() + OUTBID_PAUSE;
      await(
          SERVED_WITHIN,
          () -> world.timeline().now() > rested && leaders() == 1,
          () -> "no leader after a rest");
    }
    SimulatedReplica leader = world.leader().orElseThrow();
    List<SimulatedReplica> others = world.replicas().stream().filter(one -> one != leader).toList();
    switch (fault) {
      case 1 -> diskHangs(leader);
      case 2 -> receivesNothing(leader);
      case 3 -> candidateDies(leader, others.get(0), others.get(1));
      case 4 -> linkRecovers(leader, others.get(0));
      case 7 ->
          new CutOffCheck(clients.network()).check(random.nextBoolean() ? leader : others.get(0));
      case 6 -> comesBack(others.get(0), others.get(1));
      case 8 -> new PauseCheck(clients.network(), random).acrossChangesOfUsers();
      case 9 -> new PauseCheck(clients.network(), random).besideClientsThatGiveUp();
      case 10 -> new WriteOrderCheck(clients.network(), random).acrossCuts();
      case 11 -> new WriteOrderCheck(clients.network(), random).behindScripts();
      default -> operatorChangesLeader(leader, others.get(0));
    }
  }

  private long leaders() {
    return world.alive().stream().filter(SimulatedReplica::leads).count();
  }

  private void diskHangs(SimulatedReplica leader) {
    world.log(() -> "-- " + leader.self() + ": its disk hangs");
    leader.hang();
    isReplaced(leader);
  }

  private void receivesNothing(SimulatedReplica leader) {
    world.log(() -> "-- " + leader.self() + " hears nobody");
    world.replicas().forEach(other -> world.network().cut(other.self(), leader.self()));
    isReplaced(leader);
  }

  private void isReplaced(SimulatedReplica old) {
    await(
        SERVED_WITHIN,
        () -> world.alive().stream().anyMatch(replica -> replica != old && replica.leads()),
        () -> "nobody takes over from " + old.self());
    int enough = clients.answered() + 3;
    await(
        WRONG_REPLICA + SERVED_WITHIN,
        () -> clients.answered() >= enough,
        () -> "no service without " + old.self());
  }

  /** The prepare of the candidate gets to a single acceptor. */
  private void candidateDies(
      SimulatedReplica leader, SimulatedReplica candidate, SimulatedReplica acceptor) {
    world.log(() -> "-- " + candidate.self() + " prepares at " + acceptor.self() + " and dies");
    world.replicas().stream()
        .filter(other -> other != acceptor)
        .forEach(other -> world.network().cut(candidate.self(), other.self()));
    world.network().cut(acceptor.self(), candidate.self());
    Ballot before = acceptor.disk().promised();
    candidate
        .process()
        .orElseThrow()
        .inject(new Message.Lead(before.round(), candidate.state().applied()));
    await(
        SOON,
        () -> acceptor.disk().promised().isAbove(before),
        () -> "no prepare gets to " + acceptor.self());
    candidate.kill("a candidate dies");
    world.network().heal();
    goesOn(leader, "a dead candidate stops the leader " + leader.self());
  }

  /** Both replicas still reach all others. */
  private void linkRecovers(SimulatedReplica leader, SimulatedReplica other) {
    world.log(() -> "-- " + other.self() + " does not reach the leader for a while");
    world.network().cut(other.self(), leader.self());
    write(other, new AtomicBoolean());
    long end = world.timeline().now() + LINK_DOWN;
    await(2 * LINK_DOWN, () -> world.timeline().now() >= end, () -> "time stands still");
    world.log(() -> "-- the link works again");
    world.network().heal();
    AtomicBoolean done = write(other);
    await(
        LINK_RECOVERED_WITHIN,
        done::get,
        () -> "a link is back, and no service at " + other.self());
  }

  private void operatorChangesLeader(SimulatedReplica leader, SimulatedReplica successor) {
    world.log(() -> "-- a person wants " + successor.self() + " to lead");
    successor.process().orElseThrow().request(replica -> replica.lead(outcome -> {}));
    await(TAKEN_OVER_WITHIN, successor::leads, () -> successor.self() + " does not take over");
    goesOn(leader, "no service after " + successor.self() + " took over");
  }

  /**
   * Its slots are truncated, each snapshot takes long to write, and the leader changes meanwhile.
   */
  private void comesBack(SimulatedReplica away, SimulatedReplica successor) {
    world.log(() -> "-- " + away.self() + " is away until it needs a snapshot");
    away.kill("it is away for long");
    long had = away.state().applied();
    await(
        TRUNCATED_WITHIN,
        () -> world.alive().stream().allMatch(one -> one.disk().truncated() > had),
        () -> "the log stays for " + away.self());
    world.alive().forEach(one -> one.slowSnapshots(SLOW_SNAPSHOT));
    away.start();
    successor.process().orElseThrow().request(replica -> replica.lead(outcome -> {}));
    long chosen = successor.state().applied();
    await(
        2 * SLOW_SNAPSHOT + SERVED_WITHIN,
        () -> away.state().applied() >= chosen,
        () -> away.self() + " gets no snapshot");
  }

  /** One answer is enough: with slow disks and a small window not every client gets one soon. */
  private void goesOn(SimulatedReplica at, String failure) {
    int before = clients.answered();
    AtomicBoolean done = write(at);
    await(SOON, () -> done.get() || clients.answered() > before, () -> failure);
  }

  /** The result becomes true when the write is done. */
  private AtomicBoolean write(SimulatedReplica at) {
    AtomicBoolean done = new AtomicBoolean();
    write(at, done);
    return done;
  }

  /** A gateway that is full of large commands refuses the write. Then it is sent again. */
  private void write(SimulatedReplica at, AtomicBoolean done) {
    if (!at.isUp()) {
      return;
    }
    at.write(
        Command.Call.of("set", "trifle", "trifle"),
        outcome -> {
          if (outcome instanceof Outcome.Done) {
            done.set(true);
          } else {
            world.timeline().in(RETRY, () -> write(at, done));
          }
        });
  }
}
