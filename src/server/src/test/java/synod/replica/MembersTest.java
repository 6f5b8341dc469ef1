package synod.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.fixtures.Waits.awaitUntil;
import static synod.replica.TestCluster.LONG_TIMEOUTS;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import synod.gateway.ChangeOutcome;
import synod.paxos.Epoch;
import synod.paxos.Quorums;
import synod.paxos.ReplicaId;

/** Replicas of one JVM whose members change while clients write. */
@Tag("full")
class MembersTest {
  private static final List<Integer> ALL = List.of(1, 2, 3, 4, 5);
  private static final List<Integer> THREE = List.of(1, 2, 3);

  private static ChangeOutcome change(TestCluster cluster, int at, Epoch next) {
    CompletableFuture<ChangeOutcome> done = new CompletableFuture<>();
    cluster.replica(at).change(next, Set.of(), done::complete);
    return TestCluster.await(done);
  }

  private static Epoch next(TestCluster cluster, int at, List<Integer> voters) {
    Epoch now = cluster.replica(at).members();
    return now.next(
        now.level(),
        now.members().stream().filter(m -> voters.contains(m.id().number())).toList(),
        Quorums.majority(voters.size()));
  }

  @Test
  void fewerMembersGoOnWithoutTheOthers() {
    try (TestCluster cluster = TestCluster.ofFive(LONG_TIMEOUTS)) {
      int leader = cluster.awaitSettled();
      int asked = leader % 5 + 1;
      cluster.put(asked, "key", "value");
      List<Integer> rest =
          ALL.stream().filter(id -> id != leader && id != (asked % 5 + 1)).toList();

      assertInstanceOf(
          ChangeOutcome.Done.class, change(cluster, asked, next(cluster, asked, rest)));

      assertEquals(1, cluster.replica(asked).members().number());
      ALL.stream().filter(id -> !rest.contains(id)).forEach(cluster::kill);
      cluster.awaitSettled();
      rest.forEach(id -> cluster.put(id, "key" + id, "value" + id));
      assertEquals(Optional.of("value"), cluster.get(asked, "key"));
      cluster.awaitEqualStores();
    }
  }

  @Test
  void aWipedDiskIsReplacedAtOnce() {
    try (TestCluster cluster = TestCluster.of(3, LONG_TIMEOUTS)) {
      cluster.put(1, "key", "value");
      cluster.kill(3);
      cluster.wipe(3);
      cluster.start(3);
      awaitUntil("3 has learned", () -> cluster.replica(3).status().applied() > 1);

      assertInstanceOf(ChangeOutcome.Done.class, change(cluster, 1, next(cluster, 1, THREE)));
      cluster.kill(1);
      cluster.awaitSettled();

      cluster.put(3, "key", "with the new disk");
      cluster.awaitEqualStores();
    }
  }

  /** Before the first change, no log tells a replica that joins who the members are. */
  @Test
  void aMemberThatJoinsWithANewDiskIsReplaced() {
    try (TestCluster cluster = TestCluster.of(3, LONG_TIMEOUTS)) {
      cluster.put(1, "key", "value");
      cluster.kill(3);
      cluster.wipe(3);
      CompletableFuture<ChangeOutcome> early = new CompletableFuture<>();
      Set<ReplicaId> third = Set.of(new ReplicaId(3));
      cluster.replica(1).change(next(cluster, 1, THREE), third, early::complete);
      assertEquals(
          ChangeOutcome.Cause.SILENT,
          assertInstanceOf(ChangeOutcome.NotDone.class, TestCluster.await(early)).cause());
      cluster.join(3);
      awaitUntil("3 has learned", () -> cluster.replica(3).status().applied() > 1);

      CompletableFuture<ChangeOutcome> done = new CompletableFuture<>();
      cluster.replica(1).change(next(cluster, 1, THREE), third, done::complete);
      assertInstanceOf(ChangeOutcome.Done.class, TestCluster.await(done));
      cluster.kill(1);
      cluster.awaitSettled();

      cluster.put(3, "key", "with the new disk");
      cluster.awaitEqualStores();
    }
  }

  @Test
  void clientsHardlyNoticeAChange() {
    try (TestCluster cluster = TestCluster.ofFive(LONG_TIMEOUTS)) {
      CountingClients clients = CountingClients.start(cluster, ALL, "change");
      clients.awaitProgress(10);

      for (int i = 0; i < 5; i++) {
        assertInstanceOf(
            ChangeOutcome.Done.class, change(cluster, 1 + i, next(cluster, 1 + i, ALL)));
        cluster.awaitSettled();
      }

      clients.awaitProgress(10);
      clients.end();
      assertTrue(cluster.replica(1).members().number() >= 5);
      cluster.awaitEqualStores();
    }
  }
}
