package synod.replica;

import static synod.fixtures.Waits.awaitUntil;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import synod.base.Bytes;
import synod.base.Level;
import synod.commands.Reply;
import synod.config.Settings;
import synod.diagnostics.RoleName;
import synod.diagnostics.Status;
import synod.fixtures.RealCluster;
import synod.fixtures.Waits;
import synod.gateway.ChangeOutcome;
import synod.memory.MemoryJournal;
import synod.memory.state.MemoryState;
import synod.paxos.DiskStatus;
import synod.paxos.Envelope;
import synod.paxos.Epoch;
import synod.paxos.Incarnation;
import synod.paxos.Message;
import synod.paxos.Network;
import synod.paxos.ReplicaId;
import synod.paxos.Role;
import synod.replica.api.Replica;
import synod.replica.platform.Hooks;
import synod.replica.platform.Platform;
import synod.replica.platform.ReplicaStorage;
import synod.store.KvStateMachine;
import synod.store.log.Answer;
import synod.store.log.Command;
import synod.store.log.Command.CallLimits;
import synod.store.log.Outcome;
import synod.store.members.StoredCapacities;
import synod.transport.Clock;
import synod.transport.EventLoopThread;

/**
 * Replicas as ActorSystems of one JVM, with real links on the loopback interface that a test cuts
 * and heals, and with disks in memory that survive a kill. A new cluster has settled.
 */
public final class TestCluster implements RealCluster, AutoCloseable {
  /** With this setting, a command outlasts each wait of a test. */
  static final String LONG_TIMEOUTS = "gateway.command-timeout = 120 s";

  private final Settings settings;
  private final HooksOf hooks;
  private final Map<Integer, Disk> disks = new TreeMap<>();
  private final Map<Integer, RunningReplica> running = new TreeMap<>();
  private final Set<String> cut = ConcurrentHashMap.newKeySet();
  private final Map<Integer, Network> sending = new ConcurrentHashMap<>();
  private final Map<Integer, EventLoopThread> loops = new TreeMap<>();
  private final Map<Integer, String> fatal = new ConcurrentHashMap<>();

  private TestCluster(int size, String configuration, HooksOf hooks) {
    this.settings = TestSettings.of(size, configuration);
    this.hooks = hooks;
    IntStream.rangeClosed(1, size)
        .forEach(id -> disks.put(id, new Disk(new Incarnation(1, 1), DiskStatus.Kind.VOTING)));
  }

  /** The hooks of a test, for each replica. */
  interface HooksOf {
    Hooks of(int replica);
  }

  private static final class Disk {
    final MemoryJournal journal;
    final MemoryState state = new MemoryState();
    long incarnation;

    Disk(Incarnation incarnation, DiskStatus.Kind kind) {
      journal = new MemoryJournal(incarnation, DiskStatus.of(kind));
    }
  }

  static TestCluster ofFive() {
    return of(5, "");
  }

  static TestCluster of(int size, String configuration) {
    return started(new TestCluster(size, configuration, replica -> Hooks.NONE));
  }

  /** One token elects a leader at once, and a busy machine causes no other election. */
  static TestCluster withSteadyLeader(int size, String configuration) {
    return withSteadyLeader(size, configuration, replica -> Hooks.NONE);
  }

  static TestCluster withSteadyLeader(int size, String configuration, HooksOf hooks) {
    String timeouts = "liveness { suspect = 15 s, leader-timeout = 30 s }, ring.hop-timeout = 5 s";
    TestCluster cluster = new TestCluster(size, timeouts + "\n" + configuration, hooks);
    return cluster.startAll(cluster::electAtOnce);
  }

  private void electAtOnce() {
    awaitUntil("all reach all", () -> alive().stream().allMatch(this::reachesAll));
    replica(1).elect();
  }

  private boolean reachesAll(int id) {
    return alive().stream().map(ReplicaId::new).allMatch(replica(id).status()::reaches);
  }

  static TestCluster of(int size, HooksOf hooks) {
    return started(new TestCluster(size, "", hooks));
  }

  static TestCluster ofFive(String configuration, HooksOf hooks) {
    return started(new TestCluster(5, configuration, hooks));
  }

  /** With these lines of configuration too. */
  static TestCluster ofFive(String configuration) {
    return of(5, configuration);
  }

  private static TestCluster started(TestCluster cluster) {
    return cluster.startAll(() -> {});
  }

  /** No test gets a cluster that fails to start, so no test could close it. */
  private TestCluster startAll(Runnable election) {
    try {
      disks.keySet().forEach(this::start);
      election.run();
      awaitSettled();
      return this;
    } catch (RuntimeException | AssertionError failure) {
      close();
      throw failure;
    }
  }

  private Disk disk(int id) {
    return Objects.requireNonNull(disks.get(id), () -> "no replica " + id);
  }

  void start(int id) {
    start(id, false);
  }

  /** Starts a replica that only learns until the log names its disk. */
  void join(int id) {
    start(id, true);
  }

  private void start(int id, boolean joins) {
    Disk disk = disk(id);
    if (disk.incarnation++ > 0) {
      disk.journal.reopen(disk.incarnation);
    }
    fatal.remove(id);
    var storage =
        new ReplicaStorage(
            disk.journal,
            KvStateMachine.open(disk.state),
            disk.incarnation,
            ReplicaStorage.logClock(Clock.MACHINE),
            Runnable::run,
            joins);
    var platform = new Platform(loop(id), storage, hooksOf(id), why -> fatal.put(id, why));
    running.put(
        id,
        RunningReplica.start(new ReplicaAssembly(new ReplicaId(id), settings, platform), loop(id)));
  }

  private EventLoopThread loop(int id) {
    return loops.computeIfAbsent(id, any -> EventLoopThread.start("loop-" + id));
  }

  private Hooks hooksOf(int id) {
    Hooks own = hooks.of(id);
    return new Hooks() {
      @Override
      public Network network(Network links) {
        Network behind = own.network(links);
        sending.put(id, behind);
        return envelope -> {
          if (!cut.contains(link(envelope.from().number(), envelope.to().number()))) {
            behind.send(envelope);
          }
        };
      }

      @Override
      public <M extends Message> Role<M> role(RoleName name, Role<M> role) {
        return own.role(name, role);
      }
    };
  }

  /** Stops the ActorSystem. The synced contents of the disk remain. */
  void kill(int id) {
    running(id).close();
    running.remove(id);
    MemoryJournal journal = disk(id).journal;
    journal.crash(journal.unsynced());
  }

  /** Replaces the disk of a killed replica by an empty one. */
  void wipe(int id) {
    Disk old = disk(id);
    Disk empty =
        new Disk(
            new Incarnation(old.journal.incarnation().directory() + 1, 1), DiskStatus.Kind.FRESH);
    empty.incarnation = old.incarnation;
    disks.put(id, empty);
  }

  MemoryState state(int id) {
    return disk(id).state;
  }

  MemoryJournal journal(int id) {
    return disk(id).journal;
  }

  Collection<Integer> alive() {
    return List.copyOf(running.keySet());
  }

  Replica replica(int id) {
    return running(id).service();
  }

  RunningReplica running(int id) {
    return Objects.requireNonNull(running.get(id), () -> "replica " + id + " does not run");
  }

  /** Where the other replicas reach this one. */
  int arteryPort(int id) {
    return settings.replicas().get(id - 1).arteryPort();
  }

  Optional<String> fatal(int id) {
    return Optional.ofNullable(fatal.get(id));
  }

  // ---------------------------------------------------------------- links

  private static String link(int from, int to) {
    return from + ">" + to;
  }

  /** Drops all messages from one replica to the other. */
  void cutOneWay(int from, int to) {
    cut.add(link(from, to));
  }

  /** Drops all messages between the two sides. */
  void split(List<Integer> one, List<Integer> other) {
    for (int a : one) {
      for (int b : other) {
        cutOneWay(a, b);
        cutOneWay(b, a);
      }
    }
  }

  void heal() {
    cut.clear();
  }

  /** Sends a message that the replica would not send now, such as a delayed one. */
  void send(int from, int to, Message message) {
    Network links = Objects.requireNonNull(sending.get(from));
    links.send(new Envelope<>(new ReplicaId(from), new ReplicaId(to), message));
  }

  // ---------------------------------------------------------------- clients

  CompletableFuture<Outcome> putAsync(int through, String key, String value) {
    CompletableFuture<Outcome> outcome = new CompletableFuture<>();
    replica(through).write(Command.Call.of("set", key, value), outcome::complete);
    return outcome;
  }

  CompletableFuture<Outcome> getAsync(int through, String key) {
    CompletableFuture<Outcome> outcome = new CompletableFuture<>();
    read(replica(through), key, outcome::complete);
    return outcome;
  }

  /** Reads a key as the server does. */
  static void read(Replica replica, String key, Consumer<Outcome> then) {
    replica.read(confirmed ->
        then.accept(
            confirmed instanceof Outcome.Done
                ? new Outcome.Done(new Answer.Replied(stale(replica, key)))
                : confirmed));
  }

  /** Reads a key from the state of the replica, and asks no other. */
  static Reply stale(Replica replica, String key) {
    return replica.state().read(List.of(Bytes.utf8("get"), Bytes.utf8(key)), CallLimits.NONE);
  }

  void put(int through, String key, String value) {
    Outcome outcome = await(putAsync(through, key, value));
    if (!(outcome instanceof Outcome.Done)) {
      throw new AssertionError("put " + key + " through " + through + ": " + outcome);
    }
  }

  Optional<String> get(int through, String key) {
    Outcome outcome = await(getAsync(through, key));
    if (outcome instanceof Outcome.Done done && done.answer() instanceof Answer.Replied found) {
      return found.reply() instanceof Reply.Bulk value
          ? Optional.of(value.bytes().utf8())
          : Optional.empty();
    }
    throw new AssertionError("get " + key + " through " + through + ": " + outcome);
  }

  /** Turns leases on or off. A change that fails, as under faults, is tried again. */
  void turnLeases(int through, boolean on) {
    awaitUntil(
        "leases are " + (on ? "on" : "off"),
        () -> {
          Epoch now = replica(through).members();
          Epoch next = now.next(Level.NEWEST, now.members(), now.quorums()).withLeases(on);
          CompletableFuture<ChangeOutcome> outcome = new CompletableFuture<>();
          replica(through).change(next, Set.of(), outcome::complete);
          return await(outcome) instanceof ChangeOutcome.Done;
        });
  }

  public static <T> T await(CompletableFuture<T> future) {
    return future.orTimeout(Waits.TIMEOUT.toSeconds(), TimeUnit.SECONDS).join();
  }

  // ---------------------------------------------------------------- waiting

  /** Waits until all running replicas have settled, and returns their leader. */
  int awaitSettled() {
    return awaitSettled(alive());
  }

  @Override
  public Optional<Status> statusAfterARead(int id) {
    boolean serves =
        replica(id).leader().isPresent() && await(getAsync(id, "any")) instanceof Outcome.Done;
    return serves ? Optional.of(replica(id).status()) : Optional.empty();
  }

  @Override
  public String lastLines() {
    return alive().stream().map(id -> replica(id).status()).toList() + ", ended: " + fatal;
  }

  /** Waits until these replicas agree on a leader among them, also while faults go on. */
  int awaitLeader(Collection<Integer> among) {
    // A second look could fall into the next election.
    AtomicInteger leader = new AtomicInteger();
    awaitUntil(
        "one leader among " + among,
        () -> {
          Optional<Integer> common = commonLeader(among);
          common.ifPresent(leader::set);
          return common.isPresent();
        });
    return leader.get();
  }

  int awaitLeader() {
    return awaitLeader(alive());
  }

  private Optional<Integer> commonLeader(Collection<Integer> among) {
    List<Optional<ReplicaId>> leaders =
        among.stream().map(id -> replica(id).leader()).distinct().toList();
    return leaders.size() == 1
        ? leaders.get(0).map(ReplicaId::number).filter(among::contains)
        : Optional.empty();
  }

  /** Waits until every running replica knows what each of them can hold. */
  void awaitAnnouncements() {
    awaitUntil("all have announced", () -> alive().stream().allMatch(this::knowsAllCapacities));
  }

  private boolean knowsAllCapacities(int id) {
    StoredCapacities known = StoredCapacities.read(state(id).tables());
    return alive().stream().allMatch(other -> known.of(new ReplicaId(other)).isPresent());
  }

  /** Waits until the states of all running replicas are equal. */
  void awaitEqualStores() {
    awaitUntil("equal stores", () -> stores().distinct().count() == 1);
  }

  private java.util.stream.Stream<String> stores() {
    return running.values().stream()
        .map(replica -> replica.service().status())
        .map(s -> s.applied() + " " + s.chain() + " " + s.keys() + " " + s.digest());
  }

  int restarts(int id, RoleName role) {
    return replica(id).status().roles().stream()
        .filter(r -> r.name() == role)
        .mapToInt(Status.Role::restarts)
        .sum();
  }

  /** Stops all replicas in parallel, since an ActorSystem stops slowly. */
  @Override
  public void close() {
    CompletableFuture<?>[] closing =
        running.values().stream()
            .map(
                replica -> CompletableFuture.runAsync(replica::close, on -> new Thread(on).start()))
            .toArray(CompletableFuture<?>[]::new);
    CompletableFuture.allOf(closing).join();
    running.clear();
    loops.values().forEach(EventLoopThread::close);
  }
}
