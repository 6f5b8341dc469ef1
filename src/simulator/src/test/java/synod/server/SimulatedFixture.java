package synod.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import synod.heap.HeapPlan;
import synod.paxos.Batch;
import synod.paxos.CommandResult;
import synod.paxos.ReplicaId;
import synod.replica.api.Replica;
import synod.server.call.ServerSettings;
import synod.store.log.Command;
import synod.store.log.Outcome;
import synod.tools.sim.net.ClientNetwork;
import synod.tools.sim.net.Line;
import synod.tools.sim.script.Knob;
import synod.tools.sim.script.WorldSettings;
import synod.tools.sim.world.Observer;
import synod.tools.sim.world.SimulatedProcess;
import synod.tools.sim.world.SimulatedReplica;
import synod.tools.sim.world.World;

/**
 * A whole replica in a simulated world without faults, and a server with small limits. A test sends
 * bytes, moves the clock, and asserts: it has no thread, and waits for nothing.
 *
 * <p>Each test also fails if the replica logs an exception, if clients hold more memory than the
 * plan has for them, or if they leave some behind.
 */
public abstract class SimulatedFixture {
  public static final int MIB = 1024 * 1024;

  private static final WorldSettings ALONE =
      new WorldSettings(1)
          .with(Knob.REPLICAS, 1)
          .with(Knob.PHASE1, 1)
          .with(Knob.PHASE2, 1)
          .with(Knob.HEAP, 1024)
          .with(Knob.BATCH_BYTES, 64 << 10)
          .with(Knob.PENDING_BYTES, 32 * MIB)
          .with(Knob.WAITING_BYTES, 32 * MIB)
          .with(Knob.TIMEOUT, 10_000)
          .with(Knob.SYNC, 0);

  /** In microseconds of the world. */
  private static final long TIMEOUT = 60_000_000;

  /** The kernels buffer about as much as they do for a real server. */
  private static final Line LOOPBACK = new Line(256 << 10, 64 << 10, 20, 0);

  private final List<String> log = new ArrayList<>();
  private ClientNetwork network;
  private long commands;
  private long slots;

  public World world;

  /** That of the replica to which clients connect: replica 2, unless there is only one. */
  public SimulatedReplica machine;

  public Replica replica;
  public Tap tap;

  // ---------------------------------------------------------------- what a class may choose

  /** One replica. */
  public WorldSettings worldSettings() {
    return ALONE;
  }

  public static WorldSettings threeReplicas() {
    return ALONE.with(Knob.REPLICAS, 3).with(Knob.PHASE1, 2).with(Knob.PHASE2, 2);
  }

  /** The replicas that start. Replica 1 leads. */
  public List<SimulatedReplica> running() {
    return world.replicas();
  }

  public ServerSettings.Limits limits() {
    return ExampleSettings.SMALL;
  }

  public ServerSettings serverSettings() {
    return ExampleSettings.of(limits());
  }

  // ---------------------------------------------------------------- start and end

  @BeforeEach
  public void startWorld() {
    startAnew(worldSettings());
  }

  /** Replaces the world. Its clients are gone. */
  public void startAnew(WorldSettings settings) {
    world = new World(settings.withSeed(1), List.of(new Recorder()));
    network = new ClientNetwork(world);
    machine = machine(Math.min(2, world.replicas().size()));
    world.calm();
    running().forEach(SimulatedReplica::start);
    replica = process().service();
    tap = new Tap(replica, this::onLoop);
    lead(1);
    restartServer(serverSettings());
    await("a write is done", () -> write("ping") instanceof Outcome.Done);
    log.clear();
    commands = 0;
    slots = 0;
  }

  /** The log has an older level, as during an upgrade. */
  public void startAtLevel(int level) {
    startAnew(worldSettings().with(Knob.LEVEL, level));
  }

  public void startWithClientMemory(long bytes) {
    startAnew(withClientMemory(worldSettings(), bytes));
  }

  /** With the smallest heap whose plan has so many bytes for clients. */
  public static WorldSettings withClientMemory(WorldSettings settings, long bytes) {
    long heap = MIB;
    while (new HeapPlan(heap, 0).clients() < bytes) {
      heap += MIB;
    }
    return settings.with(Knob.HEAP, heap / MIB);
  }

  /** Begins a stop in order. The result completes at its end. */
  public CompletableFuture<Void> stopServer() {
    CompletableFuture<Void> stopped = new CompletableFuture<>();
    onLoop(() -> process().server().stop().thenAccept(stopped::complete));
    return stopped;
  }

  /** The replica goes on. */
  public void restartServer(ServerSettings settings) {
    await("the server stops", stopServer()::isDone);
    onLoop(() -> process().replaceServer(settings, tap.front()));
  }

  @AfterEach
  void checkRelease() {
    world.calm();
    tap.releaseAll();
    network.checkRelease();
  }

  // ---------------------------------------------------------------- clients

  public ClientNetwork network() {
    return network;
  }

  public TestClient connect() {
    return connect(machine, LOOPBACK);
  }

  public TestClient connect(SimulatedReplica at, Line line) {
    return new TestClient(world, client -> network.open(at, line, client));
  }

  /** From the machine of the replica. */
  public TestClient connectLocally() {
    return connect(machine, Line.FAST.local());
  }

  public TestClient connectToSentinel() {
    return new TestClient(world, client -> network.openToSentinel(machine, Line.FAST, client));
  }

  /** Sends a request on a connection of its own. */
  public String ask(String... arguments) {
    try (TestClient client = connect()) {
      return client.call(arguments).reply();
    }
  }

  /** A client that waits for a key. */
  public TestClient waiting(String... arguments) {
    TestClient client = connect();
    beginWait(client, arguments);
    return client;
  }

  /** Returns the id of the client. */
  public String beginWait(TestClient client, String... arguments) {
    String id = client.ask("CLIENT ID").substring(1);
    client.call(arguments);
    assertTrue(ask("CLIENT", "LIST", "ID", id).contains(" flags=b "), "the client waits");
    return id;
  }

  /** So many requests of the server wait at the {@link #tap}. */
  public void assertHeld(int requests) {
    assertEquals(requests, tap.held(), "requests that have left the server");
  }

  // ---------------------------------------------------------------- time

  public void pass(long ms) {
    world.timeline().run(world.timeline().now() + 1_000 * ms);
    world.runUntilIdle();
  }

  /** Lets time pass until the condition holds. */
  public void await(String what, BooleanSupplier condition) {
    for (long end = world.timeline().now() + TIMEOUT; !condition.getAsBoolean(); pass(5)) {
      assertTrue(world.timeline().now() < end, () -> "never: " + what);
    }
  }

  /** So much time has passed at the leader, and no slot knows of it yet. */
  public void leap(long ms) {
    machine.logClock().leap(ms);
  }

  // ---------------------------------------------------------------- past the server

  public SimulatedReplica machine(int id) {
    return world.replica(new ReplicaId(id));
  }

  private SimulatedProcess process() {
    return machine.process().orElseThrow();
  }

  /** Runs a task on the replica's event loop, and then all that follows from it. */
  public void onLoop(Runnable task) {
    process().request(service -> task.run());
    world.runUntilIdle();
  }

  /** Has this replica take over, and waits until all that run know it. */
  public void lead(int id) {
    await("a replica leads", () -> world.leader().isPresent());
    machine(id).process().orElseThrow().request(service -> service.lead(outcome -> {}));
    Optional<ReplicaId> wanted = Optional.of(new ReplicaId(id));
    await(id + " leads", () -> world.alive().stream().allMatch(one -> one.leader().equals(wanted)));
  }

  public Outcome write(String... arguments) {
    return write(Command.Call.of(arguments));
  }

  public Outcome write(Command command) {
    CompletableFuture<Outcome> outcome = new CompletableFuture<>();
    onLoop(() -> replica.write(command, outcome::complete));
    await("an outcome", outcome::isDone);
    return outcome.join();
  }

  /** How many commands the log has got since the test began. */
  public long loggedCommands() {
    return commands;
  }

  /** The same for slots, without those that have no command. */
  public long loggedSlots() {
    return slots;
  }

  /** The lines that the replica has logged since the last call. */
  public List<String> takeLog() {
    List<String> lines = List.copyOf(log);
    log.clear();
    return lines;
  }

  private final class Recorder implements Observer {
    @Override
    public void applied(SimulatedReplica at, long slot, Batch batch, List<CommandResult> results) {
      commands += at == machine ? results.size() : 0;
      slots += at == machine && !results.isEmpty() ? 1 : 0;
    }

    @Override
    public void logged(Supplier<String> line) {
      String head = machine.self() + " logs: ";
      if (line.get().startsWith(head)) {
        log.add(line.get().substring(head.length()));
      }
    }
  }
}
