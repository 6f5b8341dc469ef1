package synod.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static synod.fixtures.Waits.awaitUntil;

import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import synod.diagnostics.RoleName;
import synod.diagnostics.Subscription;
import synod.memory.MemorySnapshots;
import synod.paxos.Message;

/**
 * A replica returns after a partition and catches up, by slots or by a snapshot. Meanwhile a role
 * crashes at both ends of the transfer.
 */
@Tag("full")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class CrashWhileCatchingUpTest {
  private static final List<Integer> ALL = List.of(1, 2, 3, 4, 5);
  private static final int KEPT_SLOTS = 200;
  private static final String VALUE = "x".repeat(8 * 1024);

  private final Faults faults = new Faults();
  private final AtomicInteger name = new AtomicInteger();
  private final List<String> events = new CopyOnWriteArrayList<>();
  private final TestCluster cluster =
      TestCluster.ofFive(
          String.format(
              Locale.ROOT,
              """
              # A short tick, since such a short log is truncated quickly.
              liveness { tick = 25 ms, keep-alive = 100 ms, suspect = 500 ms, leader-timeout = 1000 ms }
              ring.ping-interval = 200 ms
              supervision.restarts = 1000
              gateway { retry = 100 ms, command-timeout = 60 s }
              proposer.retransmit = 100 ms
              log.max-slots = %d
              """,
              KEPT_SLOTS),
          faults);
  private Subscription following = () -> {};
  private int away;
  private List<Integer> others = List.of();

  @BeforeEach
  void chooseReplica() {
    int leader = cluster.awaitSettled();
    away = leader % 5 + 1;
    others = ALL.stream().filter(id -> id != away).toList();
    others.forEach(
        id -> crash(id, RoleName.LEARNER)); // so they keep the log for no earlier replica
    events.clear();
    following = cluster.replica(away).follow(event -> events.add(event.text()));
  }

  @AfterEach
  void disarm() {
    following.close();
    faults.disarm();
    others.forEach(id -> snapshots(id).finishMaking());
  }

  @AfterAll
  void close() {
    cluster.close();
  }

  @ParameterizedTest
  @EnumSource
  void aSnapshotIsMadeThoughARoleCrashes(RoleName role) {
    others.forEach(id -> snapshots(id).holdMaking());
    CountingClients clients = returnForASnapshot();
    awaitUntil("one makes a snapshot", () -> !making().isEmpty());

    making().forEach(id -> crash(id, role));
    crash(away, role);
    others.forEach(id -> snapshots(id).finishMaking());

    awaitCaughtUp();
    check(clients);
    assertNotEquals(0, count("took over the state"));
  }

  @ParameterizedTest
  @EnumSource
  void aSnapshotTransferResumesAfterACrash(RoleName role) {
    // A piece after the first one shows that the first has arrived.
    CompletableFuture<Integer> sender =
        crashAt(
            message -> message instanceof Message.SnapshotPiece piece && piece.offset() > 0, role);
    CountingClients clients = returnForASnapshot();

    TestCluster.await(sender);

    awaitCaughtUp();
    check(clients);
    assertNotEquals(0, count("took over the state"));
    if (role == RoleName.LEARNER) {
      assertNotEquals(0, count("goes on receiving the state"));
      assertEquals(0, count("goes on receiving the state at slot \\d+: has 0 of"));
    } else {
      assertEquals(1, count("receives the state"), "the transfer continues");
    }
  }

  @ParameterizedTest
  @EnumSource
  void aReplicaCatchesUpThoughARoleCrashes(RoleName role) {
    CompletableFuture<Integer> sender = crashAtTheSecond(Message.Learned.class, role);
    cluster.split(List.of(away), others);
    putLargeValues();
    cluster.heal();

    TestCluster.await(sender);

    awaitCaughtUp();
    assertEquals(0, count("receives the state"), "no snapshot is needed");
    check(CountingClients.start(cluster, ALL, "slots " + role));
  }

  // ---------------------------------------------------------------- steps

  private CompletableFuture<Integer> crashAtTheSecond(Class<?> kind, RoleName role) {
    AtomicInteger count = new AtomicInteger();
    return crashAt(message -> kind.isInstance(message) && count.incrementAndGet() == 2, role);
  }

  /** Crashes the role at both ends of the first such message, and returns the sender. */
  private CompletableFuture<Integer> crashAt(Predicate<Message> moment, RoleName role) {
    CompletableFuture<Integer> sender = new CompletableFuture<>();
    faults.lose(envelope -> {
      if (envelope.to().number() == away && !sender.isDone() && moment.test(envelope.message())) {
        crash(envelope.from().number(), role);
        crash(away, role);
        sender.complete(envelope.from().number());
      }
      return false;
    });
    return sender;
  }

  /** Cuts the replica off until the others have truncated the slots that it misses. */
  private CountingClients returnForASnapshot() {
    cluster.split(List.of(away), others);
    CountingClients clients =
        CountingClients.start(cluster, ALL, "state " + name.incrementAndGet());
    putLargeValues();
    long before = applied(away);
    awaitUntil(
        "the log is truncated",
        () -> others.stream().allMatch(id -> cluster.journal(id).truncated() > before));
    cluster.heal();
    return clients;
  }

  /** Together they take several pieces of a snapshot. */
  private void putLargeValues() {
    for (int i = 0; i < 40; i++) {
      cluster.put(others.get(i % 4), "large " + i, VALUE);
    }
  }

  private void awaitCaughtUp() {
    long chosen = applied(others.get(0));
    awaitUntil("it has caught up", () -> applied(away) >= chosen);
  }

  private void check(CountingClients clients) {
    clients.awaitProgress(5);
    clients.end();
    cluster.awaitEqualStores();
  }

  private void crash(int id, RoleName role) {
    cluster.replica(id).crash(role);
  }

  private long applied(int id) {
    return cluster.replica(id).status().applied();
  }

  private Collection<Integer> making() {
    return others.stream().filter(id -> snapshots(id).isMaking()).toList();
  }

  private MemorySnapshots snapshots(int id) {
    return cluster.state(id).snapshots();
  }

  private long count(String pattern) {
    return events.stream().filter(event -> event.matches(pattern + ".*")).count();
  }
}
