package synod.tools.sim.saturation;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import synod.base.Invariant;
import synod.paxos.Batch;
import synod.paxos.Envelope;
import synod.paxos.Event;
import synod.paxos.Message;
import synod.paxos.ReplicaId;
import synod.tools.sim.net.ClientNetwork;
import synod.tools.sim.net.Line;
import synod.tools.sim.net.RedisConnection;
import synod.tools.sim.net.Replies;
import synod.tools.sim.script.Knob;
import synod.tools.sim.script.WorldSettings;
import synod.tools.sim.world.Observer;
import synod.tools.sim.world.SimulatedReplica;
import synod.tools.sim.world.World;

/**
 * Machines with lines and disks of given rates, and the checks of I45. Replica 1 leads first. Times
 * are in microseconds, and rates in bytes per second.
 */
public final class Testbed implements Observer {
  public static final long SECOND = 1_000_000;

  /** Bytes that a line or a disk may move for each byte that it has to. */
  private static final double MAX_COPIES = 1.1;

  /** Beside these copies, each connection has pings, keep-alives and answers. */
  private static final long OVERHEAD_PER_SECOND = 3_000;

  private final World world;
  private final ClientNetwork clients;
  private final Map<ReplicaId, Used> usedBefore = new TreeMap<>();
  private final List<String> disturbances = new ArrayList<>();
  private final List<Writers> writers = new ArrayList<>();
  private final Map<String, Double> figures = new TreeMap<>();
  private long began;
  private int ballots;
  private int snapshots;
  private long pagesOfFollowers;

  private record Used(long received, long written) {
    static Used of(SimulatedReplica replica) {
      return new Used(replica.line().down().bytes(), replica.diskRate().bytes());
    }
  }

  public Testbed(World world) {
    this.world = world;
    this.clients = new ClientNetwork(world);
    world.addObserver(this);
  }

  /** Returns the settings of a world with so many voters, and fast lines and disks. */
  public static WorldSettings settings(long seed, int voters) {
    return new WorldSettings(seed)
        .with(Knob.REPLICAS, voters)
        .with(Knob.PHASE1, voters / 2 + 1)
        .with(Knob.PHASE2, voters / 2 + 1)
        .with(Knob.SHIPPED_SETTINGS, 1)
        .with(Knob.WINDOW, 8)
        .with(Knob.HEAP, 1_024)
        .with(Knob.BANDWIDTH, 1_000_000)
        .with(Knob.DISK_RATE, 3_000_000);
  }

  public World world() {
    return world;
  }

  public SimulatedReplica replica(int number) {
    return world.replica(new ReplicaId(number));
  }

  public long now() {
    return world.timeline().now();
  }

  public void pass(long micros) {
    world.timeline().run(now() + micros);
  }

  /** Starts the replicas, makes replica 1 the leader, and begins to measure. */
  public void start() {
    world.start();
    pass(5 * SECOND);
    lead(1);
    pass(2 * SECOND);
    restartMeasuring();
  }

  /** Moves the leadership as an operator does. */
  public void lead(int number) {
    SimulatedReplica wanted = replica(number);
    wanted.process().orElseThrow().request(replica -> replica.lead(outcome -> {}));
    await("replica " + number + " leads", 10 * SECOND, wanted::leads);
  }

  /** The checks ignore what has happened so far. */
  public void restartMeasuring() {
    began = now();
    ballots = 0;
    snapshots = 0;
    pagesOfFollowers = 0;
    disturbances.clear();
    writers.clear();
    world.replicas().forEach(replica -> usedBefore.put(replica.self(), Used.of(replica)));
  }

  public Writers write(int at, Writers.Load load) {
    writers.add(new Writers(clients, replica(at), load));
    return writers.getLast();
  }

  public RedisConnection connect(int at) {
    return clients.connect(replica(at), Line.FAST);
  }

  /** Starts a client that writes ten small values a second. */
  public Writers probe(int at) {
    return write(at, Writers.Load.steady(1, 10, 100));
  }

  /** Starts a client that reads ten times a second. An error is a disturbance. */
  public void read(int at) {
    read(connect(at));
  }

  private void read(RedisConnection connection) {
    connection.send(
        List.of("GET", "absent"),
        reply -> {
          if (Replies.isError(reply)) {
            disturbances.add("a read gets " + Replies.show(reply));
          } else {
            world.timeline().in(SECOND / 10, () -> read(connection));
          }
        });
  }

  /** Returns the time until the condition holds, and fails if that exceeds the timeout. */
  public long await(String condition, long timeout, BooleanSupplier holds) {
    long since = now();
    Invariant.check(
        world.timeline().runUntil(holds, since + timeout),
        "I45: it takes over %s ms until %s; %s",
        timeout / 1_000,
        condition,
        world.replicas());
    return now() - since;
  }

  // ---------------------------------------------------------------- limits

  /** The time that so many bytes take at this rate. */
  public static long timeOf(long bytes, long rate) {
    return bytes * SECOND / rate;
  }

  /** The rate at which a follower can receive the log and write it. */
  public static long rateOf(SimulatedReplica follower) {
    return Math.min(follower.line().down().rate(), follower.diskRate().rate());
  }

  /**
   * The highest rate of writes that the leader can sustain. Its disk and a quorum have to take
   * them, and its line serves each other replica at that rate, or at the replica's own if that is
   * lower.
   */
  public long limit() {
    SimulatedReplica leader = world.leader().orElseThrow();
    long[] all = ratesOfFollowers(world.alive(), leader);
    long[] voters = ratesOfFollowers(world.voters(), leader);
    long line = leader.line().up().rate();
    int served = 0;
    while (served < all.length - 1 && all[served] < line / (all.length - served)) {
      line -= all[served++];
    }
    long ofQuorum = voters[voters.length - world.epoch().quorums().phase2() + 1];
    return Math.min(Math.min(leader.diskRate().rate(), ofQuorum), line / (all.length - served));
  }

  private static long[] ratesOfFollowers(List<SimulatedReplica> all, SimulatedReplica leader) {
    return all.stream()
        .filter(one -> one != leader && one.isUp())
        .mapToLong(Testbed::rateOf)
        .sorted()
        .toArray();
  }

  /** The longest round trip between two replicas. */
  public long roundTrip() {
    return 4 * world.replicas().stream().mapToLong(one -> one.line().delay()).max().orElseThrow();
  }

  // ---------------------------------------------------------------- checks

  /** The ratios to the physical limits that the checks have found, by their names. */
  public Map<String, Double> figures() {
    return new TreeMap<>(figures);
  }

  /** Checks that an amount is at most {@code factor * limit + slack}. */
  public void checkRatio(String name, long amount, long limit, double factor, long slack) {
    figures.merge(name, (double) amount / Math.max(1, limit), Math::max);
    Invariant.check(
        amount <= factor * limit + slack, "I45: %s: %s, and the limit is %s", name, amount, limit);
  }

  /** Checks that the replica has received so many bytes about once. */
  public void checkReceived(SimulatedReplica replica, long needed) {
    long received = Used.of(replica).received() - before(replica).received();
    long overhead = OVERHEAD_PER_SECOND * world.replicas().size() * (now() - began) / SECOND;
    checkRatio("bytes received", received, needed, MAX_COPIES, overhead);
  }

  /** Checks that the replica has written so many bytes to its log about once. */
  public void checkWritten(SimulatedReplica replica, long needed) {
    long written = Used.of(replica).written() - before(replica).written();
    long overhead = OVERHEAD_PER_SECOND * (now() - began) / SECOND;
    checkRatio("bytes written", written, needed, MAX_COPIES, overhead);
  }

  private Used before(SimulatedReplica replica) {
    return Objects.requireNonNull(usedBefore.get(replica.self()));
  }

  /** The bytes of the values that all clients have written. */
  public long bytesChosen() {
    return writers.stream().mapToLong(Writers::bytes).sum();
  }

  public int snapshots() {
    return snapshots;
  }

  /** The bytes of the log that replicas have received from others than the leader. */
  public long pagesOfFollowers() {
    return pagesOfFollowers;
  }

  /** Checks that no client got an error, and that no replica called itself cut off. */
  public void checkCalm(int allowedBallots) {
    writers.forEach(some -> disturbances.addAll(some.errors()));
    Invariant.check(ballots <= allowedBallots, "I45: %s new ballots", ballots);
    Invariant.check(disturbances.isEmpty(), "I45: %s", disturbances.stream().distinct().toList());
  }

  @Override
  public void happened(SimulatedReplica at, Event event) {
    ballots += event instanceof Event.BallotMade ? 1 : 0;
    snapshots += event instanceof Event.SnapshotBegun ? 1 : 0;
  }

  @Override
  public void received(SimulatedReplica at, Envelope<?> envelope, long number) {
    if (envelope.message() instanceof Message.Learned page
        && !world.replica(envelope.from()).leads()) {
      pagesOfFollowers += page.batches().stream().mapToLong(Batch::size).sum();
    }
  }

  @Override
  public void logged(Supplier<String> line) {
    if (line.get().contains("is cut off")) {
      disturbances.add(line.get());
    }
  }
}
