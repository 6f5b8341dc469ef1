package synod.testing;

import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import synod.base.Bytes;
import synod.base.Level;
import synod.client.ClientSettings;
import synod.client.SynodClient;
import synod.memory.MemoryState;
import synod.paxos.Epoch;
import synod.paxos.Quorums;
import synod.paxos.ReplicaId;
import synod.server.Server;
import synod.server.call.ServerSettings;
import synod.store.KvStateMachine;
import synod.store.log.Command;
import synod.store.log.Command.CallLimits;
import synod.transport.EventLoopThread;

/**
 * A store for tests, in this JVM. Its replicas are numbered from 1, and each takes clients on a
 * free port of 127.0.0.1: the Java client and all clients of Redis. Nothing is written to a disk.
 *
 * <pre>{@code
 * try (TestStore store = TestStore.start()) {
 *   SynodClient synod = store.client();
 *   ...
 * }
 * }</pre>
 *
 * <p>The replicas run the same code as in production: they elect a leader, agree on each command,
 * and answer none without a majority. All methods may be called by any thread of the test, but not
 * by one of the store.
 */
public final class TestStore implements AutoCloseable {
  private static final String HOST = "127.0.0.1";
  private static final int REPLICAS = 3;
  private static final int MOST_REPLICAS = 9;

  private final EventLoopThread loop = EventLoopThread.start("synod-test-store");
  private final TestClock clock = new TestClock();
  private final Map<Integer, Machine> machines = new TreeMap<>();
  private final List<SynodClient> clients = new ArrayList<>();
  private final TestNetwork network;
  private boolean isClosed;

  /** What a replica has also while it does not run. */
  private static final class Machine {
    private final ReservedPort port = new ReservedPort();
    private final ReplicaInMemory.Disk disk = new ReplicaInMemory.Disk();
    private Optional<Running> running = Optional.empty();
  }

  private record Running(ReplicaInMemory process, TestReplica replica, Server server) {}

  private TestStore(int replicas) {
    IntStream.rangeClosed(1, replicas).forEach(id -> machines.put(id, new Machine()));
    this.network = new TestNetwork(loop, epoch(), clock);
    try {
      launch(machines.keySet());
    } catch (RuntimeException e) {
      close();
      throw e;
    }
  }

  /** Starts an empty store of three replicas, which serves when this method returns. */
  public static TestStore start() {
    return start(REPLICAS);
  }

  /** Starts an empty store of so many replicas: from 1 to 9. */
  public static TestStore start(int replicas) {
    if (replicas < 1 || replicas > MOST_REPLICAS) {
      throw new IllegalArgumentException(
          "a store for tests has 1 to " + MOST_REPLICAS + " replicas, not " + replicas);
    }
    var unused = CompletableFuture.runAsync(TestStore::loadCommands);
    return new TestStore(replicas);
  }

  /** The first store of a JVM starts sooner if a second thread loads some of the classes. */
  private static void loadCommands() {
    KvStateMachine.open(new MemoryState()).read(List.of(Bytes.utf8("ping")), CallLimits.NONE);
  }

  private Epoch epoch() {
    List<Epoch.Member> members = new ArrayList<>();
    machines.forEach(
        (id, machine) ->
            members.add(
                new Epoch.Member(
                    new ReplicaId(id),
                    new Epoch.Address(HOST, 0, 0, machine.port.number()),
                    0,
                    true,
                    Optional.empty())));
    return new Epoch(0, 1, Level.FIRST, 0, members, Quorums.majority(members.size()));
  }

  // ---------------------------------------------------------------- clients

  /** The addresses of all replicas, also of those that do not run: {@code 127.0.0.1:PORT}. */
  public List<String> addresses() {
    return machines.keySet().stream().map(id -> HOST + ":" + port(id)).toList();
  }

  /** The port on which this replica takes clients. It keeps it when it is stopped. */
  public int port(int replica) {
    return machine(replica).port.number();
  }

  /** Connects a new client, which ends with the store. It knows when the test moves the clock. */
  public synchronized SynodClient client() {
    checkOpen();
    SynodClient client = SynodClient.connect(ClientSettings.of(addresses()), clock);
    clients.add(client);
    return client;
  }

  // ---------------------------------------------------------------- time

  /**
   * The time of day in the store, for the parts of the application that need it, and for clients
   * that the application makes itself: {@link SynodClient#connect(ClientSettings, Clock)}.
   */
  public Clock clock() {
    return clock;
  }

  /**
   * Lets so much time pass at once. When this method returns, keys and locks whose time is over are
   * gone. So is a lock whose owner would have renewed it: for the owner, it is as if its machine
   * had slept.
   */
  public synchronized void advance(Duration time) {
    if (time.isNegative()) {
      throw new IllegalArgumentException("time does not go back: " + time);
    }
    checkOpen();
    onLoop(
        () -> {
          clock.advance(time);
          running().forEach(one -> one.process.leap(time.toMillis()));
        });
    if (2 * running().size() > machines.size()) {
      settle();
    }
  }

  /** Waits until each replica has applied a command that is sent now. */
  private void settle() {
    CompletableFuture<?>[] applied =
        running().stream()
            .map(
                one -> {
                  CompletableFuture<Object> outcome = new CompletableFuture<>();
                  one.replica.write(Command.Call.of("ping"), outcome::complete);
                  return outcome;
                })
            .toArray(CompletableFuture<?>[]::new);
    CompletableFuture.allOf(applied).join();
  }

  // ---------------------------------------------------------------- replicas

  /** The replica that leads, if a majority runs and has one. */
  public synchronized OptionalInt leader() {
    return running().stream()
        .filter(one -> one.replica.leader().equals(Optional.of(one.replica.self())))
        .mapToInt(one -> one.replica.self().number())
        .findFirst();
  }

  /**
   * Stops a replica, as if its process had ended. Its clients go on with another one, and if it
   * led, the others elect a leader. Without a majority nothing is answered. Does nothing if it is
   * stopped already.
   */
  public synchronized void stop(int replica) {
    Machine machine = machine(replica);
    machine.running.ifPresent(
        running -> {
          onLoop(() -> network.stop(new ReplicaId(replica)));
          running.server.close();
          machine.port.hold();
        });
    machine.running = Optional.empty();
  }

  /** Starts a stopped replica again, with the data that it had. Does nothing if it runs. */
  public synchronized void restart(int replica) {
    checkOpen();
    if (machine(replica).running.isEmpty()) {
      launch(Set.of(replica));
    }
  }

  /** The servers listen before the roles begin, so that no election passes meanwhile. */
  private void launch(Set<Integer> ids) {
    Map<ReplicaId, ReplicaInMemory> processes = new TreeMap<>();
    for (int id : ids) {
      Machine machine = machine(id);
      ReplicaId self = new ReplicaId(id);
      ReplicaInMemory process = new ReplicaInMemory(self, machine.disk, network);
      TestReplica replica = new TestReplica(self, process, network);
      machine.port.release();
      Server server = Server.open(ServerSettings.of(HOST, port(id)), loop, replica);
      machine.running = Optional.of(new Running(process, replica, server));
      processes.put(self, process);
    }
    onLoop(() -> network.start(processes));
  }

  private Machine machine(int replica) {
    return Optional.ofNullable(machines.get(replica))
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    "there is no replica " + replica + ", only 1 to " + machines.size()));
  }

  private List<Running> running() {
    return machines.values().stream().flatMap(machine -> machine.running.stream()).toList();
  }

  private void checkOpen() {
    if (isClosed) {
      throw new IllegalStateException("the store is closed");
    }
  }

  private void onLoop(Runnable step) {
    CompletableFuture.runAsync(step, loop.executor()).join();
  }

  /** Ends the replicas and the clients of {@link #client}. All data is gone. */
  @Override
  public synchronized void close() {
    if (isClosed) {
      return;
    }
    isClosed = true;
    clients.forEach(SynodClient::close);
    machines.keySet().forEach(this::stop);
    onLoop(network::end);
    loop.close();
    machines.values().forEach(machine -> machine.port.release());
  }
}
