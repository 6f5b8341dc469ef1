package synod.testing;

import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import synod.base.Bytes;
import synod.client.ClientSettings;
import synod.client.SynodClient;
import synod.config.BadSettings;
import synod.config.Settings;
import synod.memory.state.MemoryState;
import synod.paxos.ReplicaId;
import synod.replica.api.Replica;
import synod.store.KvStateMachine;
import synod.store.log.Command;
import synod.store.log.Command.CallLimits;
import synod.transport.EventLoopThread;
import synod.transport.WorkerThread;

/**
 * A store for tests, in this JVM. Its replicas are numbered from 1, and each listens on a free port
 * of 127.0.0.1, for the Java client and any Redis client. Nothing is written to a disk.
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
 * by the store's own threads.
 */
public final class TestStore implements AutoCloseable {
  private static final String HOST = "127.0.0.1";
  private static final int REPLICAS = 3;
  private static final int MAX_REPLICAS = 9;

  private static final Duration TICK = Duration.ofMillis(20);

  /**
   * Elections are faster than in a server, and the log is shorter. Sessions must not end because a
   * test moves the clock. No replica listens on the ports for its peers.
   */
  private static final String SETTINGS =
      """
      liveness { tick = 20 ms, keep-alive = 100 ms, suspect = 500 ms }
      ring.ping-interval = 150 ms
      log.max-slots = 10000
      sessions.time = 3650 d
      store.max-memory = 80 %
      """;

  private final EventLoopThread loop = EventLoopThread.start("synod-test-store");
  private final TestClock clock = new TestClock();
  private final Map<Integer, TestMachine> machines = new TreeMap<>();
  private final List<SynodClient> clients = new ArrayList<>();
  private final Settings settings;
  private final TestNetwork network;
  private boolean isClosed;

  /** {@code overrides}: settings that replace those of {@link #SETTINGS}. */
  TestStore(int replicas, String overrides) {
    IntStream.rangeClosed(1, replicas)
        .forEach(id -> machines.put(id, new TestMachine(new ReplicaId(id), loop, clock)));
    this.settings = settings(overrides);
    this.network = new TestNetwork(loop, settings);
    try {
      machines.values().forEach(machine -> machine.start(settings, network));
      electFirstLeader();
      settle();
    } catch (RuntimeException e) {
      close();
      throw e;
    }
  }

  /**
   * On their own, the replicas would wait a whole suspect timeout for a leader. Their time stands
   * still before the first {@link #tick}, so no election of theirs competes with this one.
   */
  private void electFirstLeader() {
    // Only a replica that reaches a quorum can win, and early pings have found no peer.
    clock.skip(settings.ring().pingInterval());
    machines.values().forEach(TestMachine::awaitPeers);
    loop.await(() -> {
      tick();
      running().getFirst().elect();
    });
  }

  private void tick() {
    clock.tick();
    machines.values().forEach(TestMachine::followWallClock);
    loop.after(TICK, this::tick);
  }

  /** Starts an empty store of three replicas, which serves when this method returns. */
  public static TestStore start() {
    return start(REPLICAS);
  }

  /** Starts an empty store with the given number of replicas, from 1 to 9. */
  public static TestStore start(int replicas) {
    if (replicas < 1 || replicas > MAX_REPLICAS) {
      throw new IllegalArgumentException(
          "a store for tests has 1 to " + MAX_REPLICAS + " replicas, not " + replicas);
    }
    WorkerThread.daemons("synod-class-loading").newThread(TestStore::loadCommands).start();
    return new TestStore(replicas, "");
  }

  /** The first store of a JVM starts sooner if a second thread loads some of the classes. */
  private static void loadCommands() {
    KvStateMachine.open(new MemoryState()).read(List.of(Bytes.utf8("ping")), CallLimits.NONE);
  }

  private Settings settings(String overrides) {
    String replicas =
        machines.keySet().stream().map(this::member).collect(Collectors.joining(", ", "[", "]"));
    try {
      return Settings.parse(SETTINGS + overrides + "\nreplicas = " + replicas, Map.of());
    } catch (BadSettings e) {
      throw new IllegalStateException(e);
    }
  }

  /** The first replica wins an election among equals. */
  private String member(int id) {
    return String.format(
        Locale.ROOT,
        "{ id = %d, host = \"%s\", artery-port = %d, link-port = %d, client-port = %d, priority = %d }",
        id,
        HOST,
        2 * id,
        2 * id + 1,
        port(id),
        id == 1 ? 1 : 0);
  }

  // ---------------------------------------------------------------- clients

  /** The addresses of all replicas, also of those that do not run: {@code 127.0.0.1:PORT}. */
  public List<String> addresses() {
    return machines.keySet().stream().map(id -> HOST + ":" + port(id)).toList();
  }

  /** The client port of a replica. It stays the same across a stop and a restart. */
  public int port(int replica) {
    return machine(replica).port();
  }

  /** Connects a new client that uses {@link #clock}. Closing the store also closes the client. */
  public synchronized SynodClient client() {
    checkOpen();
    SynodClient client = SynodClient.connect(ClientSettings.of(addresses()), clock);
    clients.add(client);
    return client;
  }

  // ---------------------------------------------------------------- time

  /**
   * The store's wall clock, which {@link #advance} moves. Pass it to the code under test, and to
   * {@link SynodClient#connect(ClientSettings, Clock)} for clients that you create yourself.
   */
  public Clock clock() {
    return clock;
  }

  /**
   * Moves the store's time forward. When this method returns, keys and locks whose time to live has
   * passed are gone. Owners cannot renew their locks during the jump, as if their machines were
   * suspended.
   */
  public synchronized void advance(Duration time) {
    if (time.isNegative()) {
      throw new IllegalArgumentException("time does not go back: " + time);
    }
    checkOpen();
    loop.await(() -> {
      clock.advance(time);
      machines.values().forEach(machine -> machine.leap(time.toMillis()));
    });
    if (2 * running().size() > machines.size()) {
      settle();
    }
  }

  /** Waits until each replica has applied a command that is sent now. */
  private void settle() {
    CompletableFuture<?>[] applied =
        running().stream()
            .map(one -> {
              CompletableFuture<Object> outcome = new CompletableFuture<>();
              one.write(Command.Call.of("ping"), outcome::complete);
              return outcome;
            })
            .toArray(CompletableFuture<?>[]::new);
    CompletableFuture.allOf(applied).join();
  }

  // ---------------------------------------------------------------- replicas

  /** The current leader, if a majority is running and has elected one. */
  public synchronized OptionalInt leader() {
    return running().stream()
        .filter(one -> one.leader().equals(Optional.of(one.self())))
        .mapToInt(one -> one.self().number())
        .findFirst();
  }

  /**
   * Stops a replica, as if its process had ended. Its clients fail over to another one, and if it
   * led, the others elect a leader. Without a majority nothing is answered. Does nothing if it is
   * stopped already.
   */
  public synchronized void stop(int replica) {
    machine(replica).stop(network);
  }

  /** Starts a stopped replica again, with the data that it had. Does nothing if it runs. */
  public synchronized void restart(int replica) {
    checkOpen();
    if (machine(replica).replica().isEmpty()) {
      machine(replica).start(settings, network);
    }
  }

  private TestMachine machine(int replica) {
    return Optional.ofNullable(machines.get(replica))
        .orElseThrow(() ->
            new IllegalArgumentException(
                "there is no replica " + replica + ", only 1 to " + machines.size()));
  }

  private List<Replica> running() {
    return machines.values().stream().flatMap(machine -> machine.replica().stream()).toList();
  }

  private void checkOpen() {
    if (isClosed) {
      throw new IllegalStateException("the store is closed");
    }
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
    loop.close();
    machines.values().forEach(TestMachine::releasePort);
  }
}
