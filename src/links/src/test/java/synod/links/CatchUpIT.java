package synod.links;

import static java.time.Duration.ofMillis;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import synod.links.CatchUp.Follower;

/** A replica behind a thin line has fallen behind, and the writes go on. */
class CatchUpIT extends OnSlowLinks {
  private static final LinkQuality FAR = LinkQuality.of(ofMillis(30), 20);

  @Test
  void aFarNonVotingMemberCatchesUpAtHalfLoad() throws Exception {
    create(4);
    network.site(4, FAR);
    replicas.start();
    replicas.synod(1, "MEMBER", "SET", "1", "2", "3", "4", "NON-VOTING");
    replicas.settle();
    long elections = elections();
    Follower far = new Follower(replicas, 4, FAR);

    try (Load writes = far.startHalfLoad()) {
      assertEfficient(far.leaveAndReturn(writes));
      stopWithoutErrors(writes);
    }
    assertEquals(elections, elections());
  }

  @Test
  void aFollowerThatLostItsDiskNeedsOneSnapshot() throws Exception {
    LinkQuality line = LinkQuality.of(ofMillis(30), 100);
    create(3);
    replicas.start();
    long elections = elections();
    replicas.kill(3);
    replicas.loseDisk(3);
    Load state = fill(120 * MB, 100 * KB);
    network.site(3, line);
    Follower far = new Follower(replicas, 3, line);

    long before = network.deliveredTo(3);
    replicas.launch(3);
    replicas.await(
        "the transfer begins",
        () -> network.deliveredTo(3) > before + 100 * KB && replicas.applied(3) >= 0);
    try (Load writes = far.startHalfLoad()) {
      assertEfficient(far.catchUp(state.bytes(), writes));
      stopWithoutErrors(writes);
    }

    assertEquals(1, logged(3, "receives the state at slot"));
    assertEquals(elections, elections());
  }

  @Test
  void aReplicaThatIsToldToLeadWhileItCatchesUpReceivesItsBacklogOnce() throws Exception {
    create(3);
    replicas.start();
    long elections = elections();
    network.site(3, LinkQuality.CUT);
    Load backlog = fill(30 * MB, 100 * KB);
    long last = replicas.applied(1);
    long before = network.deliveredTo(3);
    network.site(3, FAR);
    replicas.await("the transfer begins", () -> network.deliveredTo(3) > before + MB);
    Load small = load(2, Requests.SMALL_WRITES);
    assertTrue(replicas.applied(3) < last, "replica 3 does not lag");

    Stopwatch clock = new Stopwatch();
    replicas.makeLeader(3);
    replicas.await("replica 3 has caught up", () -> replicas.applied(3) >= last);
    stopWithoutErrors(small);

    double limit = FAR.secondsFor(backlog.bytes());
    assertNearLimit(clock.seconds(), limit);
    assertOneCopy((double) (network.deliveredTo(3) - before) / backlog.bytes(), "to replica 3");
    assertAtMost(0.5, small.longestWait() / limit, "wait of a small write / limit");
    assertEquals(elections + 1, elections());
    assertEquals(backlog.done(), backlog.storedAt(3));
  }

  private static void assertEfficient(CatchUp catchUp) {
    assertTrue(catchUp.isComplete(), catchUp::toString);
    assertNearLimit(catchUp.seconds(), catchUp.limit());
    assertOneCopy(catchUp.copies(), "to the follower");
  }
}
