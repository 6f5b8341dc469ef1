package synod.tools.sim.net;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import synod.base.Invariant;
import synod.heap.Account;
import synod.heap.Accounts;
import synod.tools.sim.script.Knob;
import synod.tools.sim.script.WorldSettings;
import synod.tools.sim.world.Observer;
import synod.tools.sim.world.SimulatedProcess;
import synod.tools.sim.world.SimulatedReplica;
import synod.tools.sim.world.World;

/**
 * Connects clients to the replicas of a world.
 *
 * <p>I36: while its event loop is idle, the clients of a replica hold no more memory than the plan
 * has for them. When they have gone, the server holds no socket, buffer or memory for them.
 */
public final class ClientNetwork implements Observer {
  /** In microseconds: longer than the server waits for a client to close its side. */
  private static final long RELEASED_WITHIN = 10_000_000;

  private static final long STEP = 50_000;

  private final World world;
  private final SplittableRandom random;
  private final List<Wire> wires = new ArrayList<>();

  public ClientNetwork(World world) {
    this.world = world;
    this.random = new SplittableRandom(world.settings().seed() + 65);
    world.addObserver(this);
  }

  public World world() {
    return world;
  }

  /** A line as the world has them. */
  public Line drawLine() {
    return Line.draw(world.settings(), random);
  }

  /** Connects to a replica that runs, and logs in if the world has a password. */
  public RedisConnection connect(SimulatedReplica at) {
    return connect(at, drawLine());
  }

  public RedisConnection connect(SimulatedReplica at, Line line) {
    RedisConnection connection = connectAsStranger(at, line);
    if (world.settings().is(Knob.PASSWORD)) {
      connection.send("AUTH", WorldSettings.PASSWORD);
    }
    return connection;
  }

  public RedisConnection connectAsStranger(SimulatedReplica at, Line line) {
    return new RedisConnection(at, client -> open(at, line, client));
  }

  public RedisConnection connectToSentinel(SimulatedReplica at, Line line) {
    return new RedisConnection(at, client -> openToSentinel(at, line, client));
  }

  /** A connection for any bytes. */
  public Wire open(SimulatedReplica at, Line line, Wire.Listener client) {
    SimulatedProcess process = at.process().orElseThrow();
    return keep(new Wire(process, process.server()::accept, line, random.split(), client));
  }

  /** The same to the port that is only a sentinel. */
  public Wire openToSentinel(SimulatedReplica at, Line line, Wire.Listener client) {
    SimulatedProcess process = at.process().orElseThrow();
    return keep(
        new Wire(process, process.server()::acceptAsSentinel, line, random.split(), client));
  }

  private Wire keep(Wire wire) {
    wires.add(wire);
    return wire;
  }

  @Override
  public void idle(SimulatedProcess process) {
    Accounts accounts = process.service().accounts();
    if (accounts.used() - accounts.used(Account.RESULTS) > accounts.size()) {
      Invariant.check(
          false,
          "I36: %s plans %s bytes, and has %s",
          process.machine().self(),
          accounts.size(),
          held(accounts));
    }
  }

  private static List<String> held(Accounts accounts) {
    return Stream.of(Account.values())
        .filter(account -> accounts.used(account) != 0)
        .map(account -> accounts.used(account) + " as " + account.label())
        .toList();
  }

  /** The faults have ended. All clients go. */
  public void checkRelease() {
    world.log(() -> "-- all clients go");
    wires.forEach(Wire::close);
    long end = world.timeline().now() + RELEASED_WITHIN;
    for (List<String> left = leftOver(); !left.isEmpty(); left = leftOver()) {
      Invariant.check(world.timeline().now() < end, "I36: all clients have gone, and %s", left);
      world.timeline().run(world.timeline().now() + STEP);
      // A client may have planned a connection before.
      wires.forEach(Wire::close);
    }
  }

  private List<String> leftOver() {
    wires.removeIf(wire ->
        wire.socket().process().hasEnded()
            || (!wire.holdsASocket() && wire.socket().buffersInUse() == 0));
    List<String> left = new ArrayList<>();
    for (Wire wire : wires) {
      left.add(
          wire.socket().process().machine().self()
              + " keeps a "
              + (wire.holdsASocket() ? "socket" : "buffer"));
    }
    for (SimulatedReplica replica : world.alive()) {
      held(replica.process().orElseThrow().service().accounts())
          .forEach(some -> left.add(replica.self() + " keeps " + some));
    }
    return left;
  }
}
