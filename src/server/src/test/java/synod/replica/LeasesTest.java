package synod.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.fixtures.Waits.awaitUntil;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import synod.diagnostics.RoleName;
import synod.diagnostics.TakeoverOutcome;
import synod.paxos.Ballot;
import synod.paxos.Message;
import synod.replica.platform.Hooks;
import synod.store.log.Outcome;

/** Three replicas with leases, with their actors, links and real clocks. */
@Tag("full")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class LeasesTest {
  private final TestCluster cluster = TestCluster.of(3, replica -> Hooks.NONE);
  private int leader;
  private List<Integer> others = List.of();

  @BeforeEach
  void awaitALease() {
    cluster.heal();
    cluster.put(1, "k", "old");
    if (!cluster.replica(1).members().leases()) {
      cluster.turnLeases(1, true);
    }
    leader = awaitHolder();
    others = Stream.of(1, 2, 3).filter(id -> id != leader).toList();
  }

  @AfterAll
  void close() {
    cluster.close();
  }

  @Test
  void aLeaderThatIsCutOffServesNoReadOnceAnotherOneHasWritten() {
    cluster.split(List.of(leader), others);
    cluster.put(others.get(0), "k", "new");

    assertFalse(readsAtOnce(leader));
    cluster.heal();
    assertEquals(Optional.of("new"), cluster.get(leader, "k"));
  }

  @Test
  void aReadAtOneReplicaSeesWhatAnotherHasAcknowledged() {
    for (int i = 0; i < 90; i++) {
      cluster.put(i % 3 + 1, "k", "v" + i);
      assertEquals(Optional.of("v" + i), cluster.get(i / 3 % 3 + 1, "k"));
    }
  }

  @Test
  void aSuccessorGetsALease() {
    int successor = others.get(0);

    awaitUntil("the handover", () -> takesOver(successor));

    awaitUntil("the successor has a lease", () -> readsAtOnce(successor));
  }

  @Test
  void aLeaderWhoseHandoverFailsGetsALeaseAtANewBallot() {
    Ballot before = cluster.replica(leader).status().ballot();

    cluster.send(others.get(0), leader, new Message.HandOver(before));

    awaitUntil("a new ballot", () -> cluster.replica(leader).status().ballot().isAbove(before));
    awaitHolder();
  }

  @Test
  void theLeaseReturnsAfterCrashesOfAcceptorsAndTheProposer() {
    Ballot before = cluster.replica(leader).status().ballot();

    others.forEach(id -> cluster.replica(id).crash(RoleName.ACCEPTOR));
    cluster.replica(leader).crash(RoleName.PROPOSER);

    awaitUntil("a new ballot", () -> cluster.replica(leader).status().ballot().isAbove(before));
    assertEquals(Optional.of("old"), cluster.get(awaitHolder(), "k"));
  }

  @Test
  void withoutLeasesEachReadAsksAQuorumAgain() {
    cluster.turnLeases(leader, false);
    long before = cluster.replica(leader).leaseUse().reads();

    Stream.of(1, 2, 3).forEach(id -> assertEquals(Optional.of("old"), cluster.get(id, "k")));

    assertEquals(before, cluster.replica(leader).leaseUse().reads());
    assertTrue(before > 0);
  }

  /** A replica refuses while it does not vote, and gives up after some seconds. */
  private boolean takesOver(int id) {
    CompletableFuture<TakeoverOutcome> outcome = new CompletableFuture<>();
    cluster.replica(id).lead(outcome::complete);
    return outcome.join() instanceof TakeoverOutcome.Done;
  }

  private int awaitHolder() {
    awaitUntil("a read under a lease", () -> readsAtOnce(cluster.awaitLeader()));
    return cluster.awaitLeader();
  }

  /** Whether the replica confirms a read on the thread of its caller. */
  private boolean readsAtOnce(int id) {
    Thread caller = Thread.currentThread();
    CompletableFuture<Boolean> atOnce = new CompletableFuture<>();
    cluster
        .replica(id)
        .read(outcome ->
            atOnce.complete(
                outcome instanceof Outcome.Done && Thread.currentThread().equals(caller)));
    return atOnce.getNow(false);
  }
}
