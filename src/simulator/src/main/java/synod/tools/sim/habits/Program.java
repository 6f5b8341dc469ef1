package synod.tools.sim.habits;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import synod.heap.HeapPlan;
import synod.tools.sim.net.ClientNetwork;
import synod.tools.sim.net.RedisConnection;
import synod.tools.sim.script.Knob;
import synod.tools.sim.script.WorldSettings;
import synod.tools.sim.world.SimulatedReplica;
import synod.tools.sim.world.World;

/** The connections, keys and choices of one run of a habit. */
final class Program implements AutoCloseable {
  /** In microseconds: the longest wait for one reply. */
  private static final long TIMEOUT = 5_000_000;

  /** The most bytes that a habit stores or sends in one step, if the plan has room for more. */
  private static final int MAX_VOLUME = 600_000;

  private final ClientNetwork network;
  private final World world;
  private final SplittableRandom random;
  private final String prefix;
  private final List<String> keys;
  private final long end;
  private final SimulatedReplica home;
  private final List<RedisConnection> open = new ArrayList<>();

  /** A request got an error or no reply. That is allowed only during the faults. */
  static final class Interrupted extends RuntimeException {
    private static final long serialVersionUID = 1;

    Interrupted(String why) {
      super(why, null, false, false);
    }
  }

  /**
   * @param keys those of all habits that may exist
   * @param end the program is interrupted at this time
   */
  Program(
      ClientNetwork network, SplittableRandom random, String prefix, List<String> keys, long end) {
    this.network = network;
    this.world = network.world();
    this.random = random;
    this.prefix = prefix;
    this.keys = keys;
    this.end = end;
    this.home = anyReplica();
  }

  World world() {
    return world;
  }

  /** The replica of the program's clients. */
  SimulatedReplica home() {
    return home;
  }

  private SimulatedReplica anyReplica() {
    return world.anyAlive(random).orElseThrow(() -> new Interrupted("no replica runs"));
  }

  // ---------------------------------------------------------------- connections

  BlockingClient connect() {
    return connect(home);
  }

  /** To any replica, which may be the same. */
  BlockingClient connectElsewhere() {
    return connect(anyReplica());
  }

  BlockingClient connect(SimulatedReplica at) {
    BlockingClient client = connectAsStranger(at);
    if (world.settings().is(Knob.PASSWORD)) {
      client.ok("AUTH", WorldSettings.PASSWORD);
    }
    return client;
  }

  BlockingClient connectAsStranger(SimulatedReplica at) {
    return keep(() -> network.connectAsStranger(at, network.drawLine()), at);
  }

  BlockingClient connectToSentinel() {
    return keep(() -> network.connectToSentinel(home, network.drawLine()), home);
  }

  private BlockingClient keep(Supplier<RedisConnection> connect, SimulatedReplica at) {
    if (!at.isUp()) {
      throw new Interrupted("replica " + at.self() + " refuses the connection");
    }
    RedisConnection connection = connect.get();
    open.add(connection);
    return new BlockingClient(this, connection);
  }

  List<BlockingClient> connect(int count) {
    return Stream.generate(this::connect).limit(count).toList();
  }

  @Override
  public void close() {
    open.forEach(RedisConnection::close);
  }

  // ---------------------------------------------------------------- time

  /** {@code what} names the condition for an error. */
  void await(BooleanSupplier condition, Supplier<String> what) {
    if (!world.timeline().runUntil(condition, Math.min(end, world.timeline().now() + TIMEOUT))) {
      throw new Interrupted("waits in vain for " + what.get());
    }
  }

  void pass(long micros) {
    long until = world.timeline().now() + micros;
    world.timeline().run(Math.min(end, until));
    if (until > end) {
      throw new Interrupted("the faults end");
    }
  }

  // ---------------------------------------------------------------- data

  /** A name that no other run of a habit uses. */
  String name(String name) {
    return prefix + name;
  }

  /** The same for a key, which the next habit deletes. */
  String key(String name) {
    keys.add(name(name));
    return name(name);
  }

  void deleteEarlierKeys() {
    BlockingClient client = connect();
    client.call(
        Stream.concat(Stream.of("UNLINK", name("none")), keys.stream()).toArray(String[]::new));
    keys.clear();
  }

  /** From {@code least} to {@code most}. */
  int between(int least, int most) {
    return random.nextInt(least, most + 1);
  }

  /** Bytes for which the replica has memory without doubt: a quarter of its plan for clients. */
  int volume() {
    long plan = new HeapPlan(world.settings().heapOf(home.self()), 0).clients();
    int most = (int) Math.min(MAX_VOLUME, plan / 4);
    return between(most / 2, most);
  }

  /** A value that tells its number. */
  static String value(int number, int bytes) {
    String head = number + ":";
    return head
        + String.valueOf((char) ('a' + number % 26)).repeat(Math.max(0, bytes - head.length()));
  }
}
