package synod.tools.sim.machine;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import synod.client.ClientSettings;
import synod.client.SynodClient;
import synod.client.core.Connection;
import synod.client.core.Origin;
import synod.client.host.Machine;
import synod.paxos.Epoch;
import synod.paxos.ReplicaId;
import synod.tools.sim.net.ClientNetwork;
import synod.tools.sim.net.Wire;
import synod.tools.sim.script.Knob;
import synod.tools.sim.script.WorldSettings;
import synod.tools.sim.world.SimulatedReplica;
import synod.tools.sim.world.World;

/**
 * The machine and the process of an application. Its owner must {@link #kill} it at the end of the
 * run, which ends its threads.
 *
 * <p>A test may also call the client on its own thread. While that thread waits for the client, the
 * time of the world passes.
 */
public final class ClientMachine implements Machine {
  private static final long CONNECT_MICROS = 100;

  private final ClientNetwork network;
  private final World world;
  private final String name;
  private final SplittableRandom random;
  private final Processor processor;
  private final Map<Wire, SimulatedReplica> wires = new LinkedHashMap<>();
  private final Set<SimulatedReplica> cut = new LinkedHashSet<>();
  private final List<Runnable> exitHooks = new ArrayList<>();
  private final List<String> warnings = new ArrayList<>();
  private Function<List<String>, Optional<String>> errors = request -> Optional.empty();
  private Optional<SimulatedReplica> connected = Optional.empty();
  private long wallAheadMs;
  private boolean ignoresNewConnections;

  /** No two machines of a world may get the same random numbers. */
  public ClientMachine(ClientNetwork network, String name, SplittableRandom random) {
    this.network = network;
    this.world = network.world();
    this.name = name;
    this.random = random;
    this.processor = new Processor(world.timeline(), random.split());
  }

  /** The default settings, with the addresses of these replicas. */
  public static ClientSettings settingsFor(List<ReplicaId> replicas) {
    return ClientSettings.of(replicas.stream().map(ClientMachine::addressOf).toList());
  }

  private static String addressOf(ReplicaId replica) {
    Epoch.Address address = WorldSettings.addressOf(replica);
    return address.host() + ":" + address.clientPort();
  }

  /** The constructor is not public, since a {@link Machine} is no part of the client's API. */
  public SynodClient newClient(ClientSettings settings) {
    try {
      var constructor =
          SynodClient.class.getDeclaredConstructor(ClientSettings.class, Machine.class);
      constructor.setAccessible(true);
      return constructor.newInstance(settings, this);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }

  // ---------------------------------------------------------------- for the client

  @Override
  public long monotonicTime() {
    return 1_000 * processor.monotonicTime();
  }

  @Override
  public long wallTime() {
    return 1_000 * (world.timeline().now() + 1_000 * wallAheadMs);
  }

  @Override
  public RandomGenerator random() {
    return random;
  }

  @Override
  public Origin origin() {
    return new Origin("1@" + name, "0");
  }

  @Override
  public Connection connect(String address, Connection.Listener listener) {
    WireConnection connection = new WireConnection(processor, listener, this::sending);
    processor.after(CONNECT_MICROS, () -> open(connection, address));
    return connection;
  }

  private void open(WireConnection connection, String address) {
    world.log(() -> name + " connects to " + address);
    connected =
        world.alive().stream().filter(one -> addressOf(one.self()).equals(address)).findFirst();
    if (connected.isEmpty()) {
      connection.fail(Connection.Fault.UNREACHABLE, "connection refused");
    } else if (!cut.contains(connected.get()) && !ignoresNewConnections) {
      Wire wire = network.open(connected.get(), network.drawLine(), connection);
      wires.put(wire, connected.get());
      connection.open(wire, world.settings().is(Knob.PASSWORD));
    }
  }

  private Optional<String> sending(List<String> request) {
    world.log(() -> name + " sends " + String.join(" ", request));
    return errors.apply(request);
  }

  @Override
  public void post(Runnable task) {
    processor.after(0, task);
  }

  @Override
  public void after(long nanos, Runnable task) {
    processor.after(-Math.floorDiv(-nanos, 1_000), task);
  }

  @Override
  public void start(Runnable task) {
    processor.start(task);
  }

  @Override
  public void await(CompletableFuture<?> future, long nanos) throws InterruptedException {
    blockUntil(future::isDone, nanos);
  }

  /** An {@link Error} in a callback, such as a failed assertion, fails the run. */
  @Override
  public void warn(String text, @Nullable Throwable cause) {
    String line = cause == null ? text : text + ": " + cause;
    if (cause instanceof Error) {
      fail(cause);
    } else {
      warnings.add(line);
      world.log(() -> name + " logs: " + line);
    }
  }

  @Override
  public void atExit(Runnable task) {
    exitHooks.add(task);
  }

  /** The threads end with the process. */
  @Override
  public void close() {}

  // ---------------------------------------------------------------- for the application

  /** Takes the place of {@link Thread#sleep}. */
  public void block(long ms) throws InterruptedException {
    blockUntil(() -> false, TimeUnit.MILLISECONDS.toNanos(ms));
  }

  /** Takes the place of a latch. {@link Long#MAX_VALUE} stands for no limit. */
  public void blockUntil(BooleanSupplier condition, long nanos) throws InterruptedException {
    long begin = monotonicTime();
    if (nanos != Long.MAX_VALUE) {
      after(nanos, () -> {});
    }
    processor.await(() -> condition.getAsBoolean() || monotonicTime() - begin >= nanos);
  }

  /** Fails the run, from any thread of this machine. */
  public void fail(Throwable failure) {
    processor.fail(failure);
  }

  /** The lines that the client has logged. */
  public List<String> warnings() {
    return List.copyOf(warnings);
  }

  /** The replica of the last attempt to connect, if it was running. */
  public Optional<SimulatedReplica> connected() {
    return connected;
  }

  /** The time since the last pause or sleep has ended. */
  public long awakeMs() {
    return processor.awake() / 1_000;
  }

  // ---------------------------------------------------------------- faults

  /** The process stands still, and both clocks go on. */
  public void pause(long ms) {
    processor.pause(1_000 * ms);
  }

  /** The process and the monotonic clock stand still. */
  public void sleep(long ms) {
    processor.sleep(1_000 * ms);
  }

  /** Sets the wall clock forward, or back if the time is negative. */
  public void moveWallClock(long ms) {
    wallAheadMs += ms;
  }

  /** No byte passes between this machine and these replicas, and neither side is told. */
  public void cutOff(List<SimulatedReplica> replicas) {
    cut.addAll(replicas);
    wires.forEach((wire, replica) -> wire.setSilent(cut.contains(replica)));
  }

  /** New connections get no answer, as behind a proxy at its limit. The open ones still work. */
  public void ignoreNewConnections() {
    ignoresNewConnections = true;
  }

  /** Like {@link #cutOff}, but only for the connection that was opened last. */
  public void cutNewestConnection() {
    List.copyOf(wires.keySet()).get(wires.size() - 1).setSilent(true);
  }

  /** The open connections still carry requests, but no replies. */
  public void holdReplies() {
    wires.keySet().forEach(wire -> wire.setReading(false));
  }

  /** Ends all faults of the network. */
  public void heal() {
    cut.clear();
    ignoresNewConnections = false;
    for (Wire wire : wires.keySet()) {
      wire.setSilent(false);
      wire.setReading(true);
    }
  }

  /** The open connections break, and lose the bytes that are in flight. */
  public void resetConnections() {
    wires.keySet().forEach(Wire::reset);
  }

  /**
   * The function sees each request. If it returns an error, that is the reply, and the request has
   * no effect.
   */
  public void intercept(Function<List<String>, Optional<String>> next) {
    errors = next;
  }

  /** Like {@link #kill}, but it runs the shutdown hooks first. */
  public void exit() {
    exitHooks.forEach(Runnable::run);
    kill();
  }

  /** Ends the process. Only the thread of the simulator may call it. */
  public void kill() {
    processor.end();
    wires.keySet().forEach(Wire::close);
    wires.clear();
  }

  @Override
  public String toString() {
    return name;
  }
}
