package synod.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.fixtures.Waits.awaitUntil;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import synod.diagnostics.RoleName;
import synod.gateway.Gateway;
import synod.paxos.Message;
import synod.store.log.Outcome;

/**
 * The leader of five replicas ends, after a failure or because it is stopped. It reports the
 * reason, each of its clients gets an outcome, and the others continue.
 */
@Tag("full")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class EndOfAReplicaTest {
  private static final int RESTARTS = 3;

  private final AtomicInteger name = new AtomicInteger();
  private final Faults faults = new Faults();
  private final TestCluster cluster =
      TestCluster.ofFive(String.format(Locale.ROOT, "supervision.restarts = %d", RESTARTS), faults);
  private int leader;
  private List<Integer> others = List.of();
  private List<Put> puts = List.of();

  @AfterAll
  void close() {
    cluster.close();
  }

  private record Put(String key, CompletableFuture<Outcome> outcome) {}

  @ParameterizedTest
  @EnumSource
  void aRoleThatCrashesTooOftenEndsOnlyItsReplica(RoleName role) {
    CountingClients clients = load();

    for (int i = 0; i <= RESTARTS; i++) {
      cluster.replica(leader).crash(role);
    }

    assertEquals(
        role
            + " cannot go on: it crashed more than 3 times within 60 s, at last by "
            + "synod.replica.hosting.CrashedOnPurpose: crashed on purpose",
        awaitFatal());
    endAndCheckTheOthers(clients);
  }

  @Test
  void aReplicaWhoseActorSystemEndsSaysSo() {
    CountingClients clients = load();

    cluster.running(leader).system().terminate();

    assertTrue(awaitFatal().startsWith("its ActorSystem has ended"));
    endAndCheckTheOthers(clients);
  }

  @Test
  void aJournalFailureEndsItsReplicaAtOnce() {
    CountingClients clients = load();

    cluster.journal(leader).poison();

    String reason = awaitFatal();
    assertTrue(
        reason.endsWith(" cannot go on: synod.base.StoreException: the journal is poisoned"),
        reason);
    endAndCheckTheOthers(clients);
  }

  @Test
  void aStoppedReplicaReportsUnknownOutcomes() {
    CountingClients clients = load();
    CompletableFuture<Boolean> sent = new CompletableFuture<>();
    loseSubmitsOfTheLeader(sent);
    Put lost = put();
    TestCluster.await(sent);

    endAndCheckTheOthers(clients);

    assertInstanceOf(Outcome.Unknown.class, TestCluster.await(lost.outcome()));
  }

  private void loseSubmitsOfTheLeader(CompletableFuture<Boolean> sent) {
    faults.lose(envelope -> {
      boolean lost =
          envelope.message() instanceof Message.Submit && envelope.from().number() == leader;
      if (lost) {
        sent.complete(true);
      }
      return lost;
    });
  }

  /** Starts clients of the other replicas, and sends puts through the leader. */
  private CountingClients load() {
    leader = cluster.awaitSettled();
    others = cluster.alive().stream().filter(id -> id != leader).toList();
    puts = new ArrayList<>();
    CountingClients clients =
        CountingClients.start(cluster, others, "end " + name.incrementAndGet());
    for (int i = 0; i < 50; i++) {
      put();
    }
    return clients;
  }

  private Put put() {
    String key = "key " + name.incrementAndGet();
    Put put = new Put(key, cluster.putAsync(leader, key, "value"));
    puts.add(put);
    return put;
  }

  private String awaitFatal() {
    awaitUntil("it ends", () -> cluster.fatal(leader).isPresent());
    return cluster.fatal(leader).orElseThrow();
  }

  private void endAndCheckTheOthers(CountingClients clients) {
    cluster.kill(leader);
    puts.forEach(put -> assertTrue(put.outcome().isDone(), "a client has no outcome"));
    int next = cluster.awaitLeader(others);
    clients.awaitProgress(5);
    clients.end();
    faults.disarm();
    puts.forEach(put -> check(put, cluster.get(next, put.key()).isPresent()));
    cluster.start(leader);
    cluster.awaitSettled();
    cluster.awaitEqualStores();
  }

  private static void check(Put put, boolean found) {
    Outcome outcome = TestCluster.await(put.outcome());
    if (outcome instanceof Outcome.Done) {
      assertTrue(found, put.key() + " was said to be done");
    } else if (outcome instanceof Outcome.NotDone) {
      assertEquals(Gateway.STOPPED, outcome);
      assertFalse(found, put.key() + " was said not to be done");
    }
  }
}
