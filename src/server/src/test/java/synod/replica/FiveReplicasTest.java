package synod.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.fixtures.Waits.awaitUntil;
import static synod.replica.TestCluster.LONG_TIMEOUTS;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import synod.base.Bytes;
import synod.commands.Reply;
import synod.diagnostics.Contact;
import synod.diagnostics.Fact;
import synod.diagnostics.RoleName;
import synod.paxos.ReplicaId;
import synod.replica.api.Replica;
import synod.store.log.Command;
import synod.store.log.Outcome;

/** Five ActorSystems of one JVM, with links that the test cuts. */
@Tag("full")
class FiveReplicasTest {
  private static final List<Integer> ALL = List.of(1, 2, 3, 4, 5);

  /** These tests share a cluster, and leave it with equal stores. */
  @Nested
  @TestInstance(TestInstance.Lifecycle.PER_CLASS)
  class WithoutFaults {
    private final TestCluster cluster = TestCluster.ofFive(LONG_TIMEOUTS);

    @AfterAll
    void close() {
      cluster.close();
    }

    @Test
    void electOneLeaderAndServeThroughAnyReplica() {
      ALL.forEach(id -> cluster.put(id, "key" + id, "value" + id));

      for (int id : ALL) {
        int next = id % 5 + 1;
        assertEquals(Optional.of("value" + id), cluster.get(next, "key" + id));
      }
      cluster.awaitEqualStores();
    }

    @Test
    void agreeOnCountersAndExpiry() {
      long others = cluster.replica(1).status().keys();
      List<CompletableFuture<Outcome>> adds =
          ALL.stream()
              .map(id -> write(cluster, id, Command.Call.of("incrby", "counter", id.toString())))
              .toList();
      adds.forEach(TestCluster::await);
      ALL.forEach(id -> assertEquals(Optional.of("15"), cluster.get(id, "counter")));

      TestCluster.await(write(cluster, 3, Command.Call.of("pexpire", "counter", "10")));

      awaitUntil(
          "the counter is gone everywhere",
          () -> ALL.stream().allMatch(id -> cluster.replica(id).status().keys() == others));
      cluster.awaitEqualStores();
    }

    @Test
    void fiveTokensAtOnceElectOneLeader() {
      cluster.put(1, "a", "1");

      ALL.forEach(id -> cluster.replica(id).elect());

      cluster.put(2, "b", "2");
      cluster.awaitSettled();
      assertEquals(Optional.of("1"), cluster.get(3, "a"));
      assertEquals(Optional.of("2"), cluster.get(4, "b"));
      cluster.awaitEqualStores();
    }
  }

  /** Without a slot, a key that has expired is still there. */
  @Test
  void anIdleClusterHasSlotsForDueKeysAndDeletedItemsAndForNothingElse() {
    try (TestCluster cluster = TestCluster.withSteadyLeader(5, "liveness.heartbeat = 60 s")) {
      int id = cluster.awaitSettled();
      cluster.awaitAnnouncements();
      cluster.put(id, "stays", "1");
      TestCluster.await(write(cluster, id, Command.Call.of("pexpire", "stays", "600000")));
      cluster.put(id, "goes", "1");
      TestCluster.await(write(cluster, id, Command.Call.of("pexpire", "goes", "1000")));
      Replica leader = cluster.replica(id);
      long before = leader.status().applied();

      awaitUntil("the key is gone", () -> leader.status().keys() == 1);

      long slots = leader.status().applied() - before;
      assertTrue(slots <= 3, slots + " slots, though one will do unless the leader has changed");

      // A full store refuses writes, so only such slots can make room in it.
      String[] push = ("rpush q" + (" " + "i".repeat(100)).repeat(5_000)).split(" ", -1);
      TestCluster.await(write(cluster, id, Command.Call.of(push)));
      assertTrue(leader.status().resources().memory() > 100_000);
      TestCluster.await(write(cluster, id, Command.Call.of("del", "q")));
      awaitUntil("the items are gone", () -> leader.status().resources().memory() < 20_000);
    }
  }

  private static CompletableFuture<Outcome> write(TestCluster cluster, int id, Command command) {
    CompletableFuture<Outcome> outcome = new CompletableFuture<>();
    cluster.replica(id).write(command, outcome::complete);
    return outcome;
  }

  @Test
  void serveWithTwoReplicasDownAndWaitWithThreeDown() {
    try (TestCluster cluster = TestCluster.ofFive(LONG_TIMEOUTS)) {
      int first = cluster.awaitSettled();
      cluster.put(first, "a", "1");

      cluster.kill(first);
      int second = cluster.awaitLeader();
      cluster.kill(second);
      int third = cluster.awaitLeader();
      cluster.put(third, "b", "2");
      List<Integer> left = List.copyOf(cluster.alive());
      cluster.kill(left.get(0).equals(third) ? left.get(1) : left.get(0));
      CompletableFuture<Outcome> put = cluster.putAsync(third, "c", "3");
      awaitUntil("the leader stands down", () -> cluster.replica(third).leader().isEmpty());
      assertFalse(put.isDone(), "two of five must not agree on anything");

      cluster.start(first);

      assertInstanceOf(Outcome.Done.class, TestCluster.await(put));
      assertEquals(Optional.of("1"), cluster.get(first, "a"));
      assertEquals(Optional.of("2"), cluster.get(first, "b"));
      assertEquals(Optional.of("3"), cluster.get(first, "c"));
    }
  }

  @Test
  void aLeaderInTheMinorityStepsDownAndTheMajorityServes() {
    try (TestCluster cluster = TestCluster.ofFive(LONG_TIMEOUTS)) {
      int leader = cluster.awaitSettled();
      List<Integer> minority = List.of(leader, leader % 5 + 1);
      List<Integer> majority = ALL.stream().filter(id -> !minority.contains(id)).toList();
      cluster.put(leader, "before", "split");

      cluster.split(minority, majority);
      CompletableFuture<Outcome> stuck = cluster.putAsync(leader, "stuck", "minority");
      int other = cluster.awaitLeader(majority);
      cluster.put(other, "during", "split");
      awaitUntil("the old leader stands down", () -> cluster.replica(leader).leader().isEmpty());
      assertFalse(stuck.isDone());

      cluster.heal();

      assertInstanceOf(Outcome.Done.class, TestCluster.await(stuck));
      assertEquals(Optional.of("split"), cluster.get(leader, "during"));
      cluster.awaitEqualStores();
    }
  }

  @Test
  void allReplicasServeThoughOneDoesNotHearTheLeader() {
    try (TestCluster cluster = TestCluster.ofFive(LONG_TIMEOUTS)) {
      int leader = cluster.awaitSettled();
      int deaf = leader % 5 + 1;

      cluster.cutOneWay(leader, deaf);

      cluster.put(leader, "through the leader", "1");
      cluster.put(deaf, "through the deaf one", "2");
      assertEquals(Optional.of("1"), cluster.get(deaf, "through the leader"));
      cluster.heal();
      cluster.awaitEqualStores();
    }
  }

  @Test
  void aRestartedReplicaCatchesUpWithoutAnElection() {
    try (TestCluster cluster = TestCluster.withSteadyLeader(5, LONG_TIMEOUTS)) {
      int leader = cluster.awaitSettled();
      int away = leader == 5 ? 4 : 5;
      cluster.kill(away);
      IntStream.range(0, 100).forEach(i -> cluster.put(leader, "key" + i, "value" + i));
      var ballot = cluster.replica(leader).status().ballot();

      cluster.start(away);

      cluster.awaitSettled();
      cluster.awaitEqualStores();
      assertEquals(Optional.of("value99"), cluster.get(away, "key99"));
      assertEquals(ballot, cluster.replica(leader).status().ballot());
    }
  }

  @Test
  void aCrashedProposerLeadsAgainWithoutAnElection() {
    try (TestCluster cluster = TestCluster.withSteadyLeader(5, LONG_TIMEOUTS)) {
      int leader = cluster.awaitSettled();
      cluster.put(leader, "a", "1");
      var before = cluster.replica(leader).status().ballot();
      List<Fact.Happened> events = new CopyOnWriteArrayList<>();
      ALL.forEach(id -> cluster.replica(id).follow(events::add));

      cluster.replica(leader).crash(RoleName.PROPOSER);
      awaitUntil(
          "a higher ballot", () -> cluster.replica(leader).status().ballot().isAbove(before));

      cluster.put(leader, "b", "2");
      assertEquals(leader, cluster.awaitLeader());
      assertTrue(
          events.stream().noneMatch(event -> event.kind().startsWith("Token")),
          "no token: " + events);
    }
  }

  @Test
  void aRestartedLeaderDoesNotReuseItsBallot() {
    try (TestCluster cluster = TestCluster.ofFive(LONG_TIMEOUTS)) {
      int leader = cluster.awaitSettled();
      var before = cluster.replica(leader).status().ballot();

      cluster.kill(leader);
      cluster.start(leader);

      cluster.put(leader, "a", "1");
      cluster.awaitSettled();
      assertNotEquals(before, cluster.replica(leader).status().ballot());
    }
  }

  @Test
  void aLeaderThatIsCutOffStepsDownAndFollowsOnceItIsHealed() {
    try (TestCluster cluster = TestCluster.ofFive(LONG_TIMEOUTS)) {
      int leader = cluster.awaitSettled();
      List<Integer> others =
          IntStream.rangeClosed(1, 5).filter(id -> id != leader).boxed().toList();
      cluster.put(leader, "a", "1");
      giveUpWhenCutOff(cluster.replica(leader));

      for (int other : others) {
        cluster.replica(leader).cut(new ReplicaId(other));
      }
      CompletableFuture<Outcome> stray = new CompletableFuture<>();
      cluster.replica(leader).write(Command.Call.of("set", "a", "stray"), stray::complete);
      int next = cluster.awaitLeader(others);
      cluster.put(next, "a", "2");

      // Its client has gone elsewhere, long before the timeout of the command.
      assertFalse(TestCluster.await(stray) instanceof Outcome.Done);
      assertEquals(4, cluster.replica(leader).status().cut().size());
      assertEquals(
          new Reply.Bulk(Bytes.utf8("1")), TestCluster.stale(cluster.replica(leader), "a"));

      cluster.replica(leader).healAll();
      cluster.awaitSettled();
      cluster.awaitEqualStores();
      assertEquals(List.of(), cluster.replica(leader).status().cut());
      cluster.put(leader, "b", "after all that its gateway had");
      assertEquals(
          new Reply.Bulk(Bytes.utf8("2")), TestCluster.stale(cluster.replica(leader), "a"));
    }
  }

  /** As the server does. The follower also runs a tick after the cut has healed. */
  private static void giveUpWhenCutOff(Replica replica) {
    replica.followCuts(() -> {
      if (replica.contact() == Contact.CUT_OFF) {
        replica.giveUpPending();
      }
    });
  }
}
