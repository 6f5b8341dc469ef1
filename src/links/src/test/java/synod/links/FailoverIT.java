package synod.links;

import static java.time.Duration.ofMillis;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

/** The leader fails while large values are in flight. */
class FailoverIT extends OnSlowLinks {
  /**
   * Both followers have accepted the value, and neither knows that it is chosen. The flow control
   * of the gateway would hold a second large value back.
   */
  @Test
  void aNewLeaderCompletesALargeOpenSlotOverAThinLine() throws Exception {
    LinkQuality thin = LinkQuality.of(ofMillis(30), 10);
    Requests value = Requests.burst(1, 4 * MB, 1);
    create(3);
    network.between(2, 3, thin);
    replicas.start();
    long elections = elections();
    long syncedBy2 = replicas.disk(2).synced() + value.totalBytes();
    long syncedBy3 = replicas.disk(3).synced() + value.totalBytes();
    network.blockConnectionsTo(1);
    Load open = load(1, value);
    replicas.await(
        "both followers accept the value",
        () -> replicas.disk(2).synced() >= syncedBy2 && replicas.disk(3).synced() >= syncedBy3);

    replicas.kill(1);
    assertEquals(elections, elections(), "the slot is no longer open");
    long before = network.delivered();
    Stopwatch clock = new Stopwatch();
    Load small = load(2, Requests.SMALL_WRITES);
    replicas.await("a write succeeds", () -> small.done() > 0);

    // The value crosses the line in a promise, and again in the accepts.
    long needed = 2 * value.totalBytes();
    assertNearLimit(clock.seconds(), thin.secondsFor(needed));
    assertEquals(0, open.done(), "the old leader has answered");
    assertEquals(value.count(), open.storedAt(2));
    assertEquals(value.count(), open.storedAt(3));
    assertAtMost(MAX_COPIES, (double) (network.delivered() - before) / needed, "copies");
    assertEquals(elections + 1, elections());
  }

  /** The value needs 27 s to reach both followers. Its bytes must not keep the leader in office. */
  @Test
  void aLeaderThatHearsNoAnswersIsReplacedWhileItsLargeValueMoves() throws Exception {
    create(3);
    replicas.start();
    network.uplinks(LinkQuality.of(ofMillis(2), 10));
    long elections = elections();
    long before = network.delivered();
    load(1, Requests.burst(1, LARGEST_VALUE, 1));
    replicas.await("the value moves", () -> network.delivered() > before + MB);

    network.blockConnectionsTo(1);
    Load small = load(2, Requests.SMALL_WRITES);
    replicas.await("a write succeeds", () -> small.done() > 0);

    double sent = (network.delivered() - before) / (2.0 * LARGEST_VALUE);
    assertAtMost(0.5, sent, "share of the transfer before the first write");
    assertTrue(replicas.leads(2) || replicas.leads(3), "no follower leads");
    assertEquals(elections + 1, elections());
  }
}
