package synod.server.pubsub;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import synod.server.TestClient;
import synod.tools.sim.net.Line;

/** {@code SYNOD ACQUIRE ... BLOCK}. */
final class BlockingAcquireTest extends WatchFixture {
  private static String acquire(String owner, String options) {
    return ("SYNOD ACQUIRE k " + owner + " PX 60000 " + options).strip().replace("  ", " ");
  }

  private static String release(String owner, String mode) {
    return ("SYNOD RELEASE k " + owner + " " + mode).strip();
  }

  private static void assertQueued(int place, String reply) {
    assertTrue(reply.startsWith("[nil, :" + place + ", :"), reply);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "PERMITS 1", "WRITE"})
  void aHandOverAnswersOnlyItsOwnerWithTheTokenAndWithoutAFurtherCommand(String mode) {
    assertTrue(run(acquire("ann", mode + " BLOCK 0")).startsWith("[k"));
    TestClient bob = blocked(acquire("bob", mode + " BLOCK 0"));
    TestClient cat = blocked(acquire("cat", mode + " BLOCK 0"));
    long before = loggedCommands();

    run(release("ann", mode));

    assertTrue(bob.hasReply());
    assertFalse(cat.hasReply());
    assertEquals(before + 1, loggedCommands());
    assertEquals(run(acquire("bob", mode)), bob.reply());
  }

  @Test
  void readersAreAnsweredTogetherAndTheWriterBehindThemWaits() {
    run(acquire("ann", "WRITE"));
    TestClient bob = blocked(acquire("bob", "READ BLOCK 0"));
    TestClient cat = blocked(acquire("cat", "READ BLOCK 0"));
    TestClient dan = blocked(acquire("dan", "WRITE BLOCK 0"));

    run(release("ann", "WRITE"));

    assertEquals(run(acquire("bob", "READ")), bob.reply());
    assertEquals(run(acquire("cat", "READ")), cat.reply());
    assertFalse(dan.hasReply());
  }

  @ParameterizedTest
  @ValueSource(strings = {"PERMITS 1", "WRITE"})
  void anotherLockOfTheOwnerBelowTheNameIsNoGrant(String mode) {
    run(acquire("ann", mode));
    TestClient bob = blocked(acquire("bob", mode + " BLOCK 0"));

    for (String key : List.of("k/2", "k/01", "k/writer", "k/1/1", "k")) {
      run("SYNOD LOCK " + key + " bob PX 9000");
    }

    assertFalse(bob.hasReply());
  }

  /** Otherwise a hundred of them share a slot, and all other clients wait for seconds. */
  @ParameterizedTest
  @CsvSource({
    "SYNOD ACQUIRE k ann PX 9000 PERMITS 100, false",
    "SYNOD ACQUIRE k ann PX 9000 PERMITS 50000, true",
    "SYNOD RELEASE k ann PERMITS 50000, true",
    "SYNOD IF THEN 6 SYNOD RELEASE k ann PERMITS 50000, true"
  })
  void pipelinedRequestsForALargeSemaphoreGetASlotEach(String request, boolean isLong) {
    TestClient client = connect();
    long before = loggedSlots();

    client.send(
        IntStream.range(0, 8)
            .mapToObj(i -> request.replace("ann", "ann" + i) + "\r\n")
            .collect(Collectors.joining()));

    for (int i = 0; i < 8; i++) {
      assertFalse(client.reply().startsWith("-"));
    }
    assertEquals(isLong, loggedSlots() - before >= 8);
  }

  @Test
  void theNameOfTheLastPermitMustFitTheLimitOfKeys() {
    String request = "SYNOD ACQUIRE " + "k".repeat(limits().maxKeyBytes() - 4) + " ann PX 9000 ";

    assertTrue(run(request + "PERMITS 1000").startsWith("-ERR"));
    assertTrue(run(request + "PERMITS 999").startsWith("[k"));
  }

  @Test
  void aHandOverInTheSlotOfTheRequestIsNotMissed() {
    startAnew(threeReplicas());
    run(acquire("ann", ""));
    TestClient bob = connect();
    TestClient ann = connect();
    long slots = loggedSlots();

    tap.hold();
    bob.send(acquire("bob", "BLOCK 0") + "\r\n");
    ann.send(release("ann", "") + "\r\n");
    tap.releaseAll();

    pass(20);
    assertEquals(slots + 1, loggedSlots());
    assertTrue(bob.hasReply());
    assertEquals(run(acquire("bob", "")), bob.reply());
  }

  @ParameterizedTest
  @CsvSource({"PX 9000 BLOCK 500, 500", "PX 9000 BLOCK 0, 3000", "EX 9 BLOCK 8000, 3000"})
  void itWaitsForAtMostAThirdOfItsTimeToLiveAndLaterRequestsWaitBehindIt(String times, long ms) {
    run(acquire("ann", ""));
    TestClient bob = connect().send("SYNOD ACQUIRE k bob " + times + "\r\nINCR n\r\n");
    pass(ms - 20);
    assertFalse(bob.hasReply());
    assertEquals("nil", run("GET n"));

    pass(40);

    assertTrue(bob.hasReply());
    assertQueued(1, bob.reply());
    assertEquals(":1", bob.reply());
  }

  @Test
  void theExpiryOfALockWakesItsWaiterAtAFollower() {
    startAnew(threeReplicas());
    connect(machine(1), Line.FAST).ask("SYNOD ACQUIRE k ann PX 5000");
    TestClient bob = connect().send(acquire("bob", "BLOCK 0") + "\r\n");

    pass(5100);

    assertTrue(bob.hasReply());
    assertTrue(bob.reply().startsWith("[k, :"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"FLUSHDB", "SWAPDB 0 1", "CLIENT UNBLOCK"})
  void itAnswersAtOnceIfItsClientMustAskAgain(String event) {
    run(acquire("ann", "WRITE"));
    TestClient bob = connect();
    String id = beginWait(bob, acquire("bob", "WRITE BLOCK 0").split(" "));

    run(event.startsWith("CLIENT") ? event + " " + id : event);

    assertTrue(bob.hasReply());
    assertQueued(1, bob.reply());
  }

  @Test
  void aClientThatLeavesKeepsItsPlaceAndItsLaterRequestsAreDropped() {
    run(acquire("ann", ""));
    blocked(acquire("bob", "BLOCK 0")).send("SET late 1\r\n").close();
    pass(20);
    assertTrue(run("INFO clients").contains("blocked_clients:0"));

    run(release("ann", ""));

    assertEquals("bob", run("GET k"));
    assertEquals("nil", run("GET late"));
  }

  @Test
  void theLossOfTheRightToAKeyEndsTheWait() {
    run(acquire("ann", "PERMITS 1"));
    run("ACL SETUSER u on nopass +@all ~k/*");
    TestClient bob = connect();
    bob.ask("AUTH u any");
    beginWait(bob, acquire("bob", "PERMITS 1 BLOCK 0").split(" "));

    run("ACL SETUSER u resetkeys ~k");

    assertTrue(bob.reply().startsWith("-NOPERM"));
  }

  @Test
  void itDoesNotBlockInATransactionAScriptOrASession() {
    run(acquire("ann", ""));
    String request = acquire("bob", "BLOCK 0");
    TestClient bob = connect();
    bob.ask("SYNOD SESSION OPEN");
    long began = world.timeline().now();

    assertQueued(1, bob.ask("SYNOD DO 1 " + request));
    assertQueued(1, bob.ask("SYNOD DO 2 SYNOD CALL 8 " + request).substring(1));
    assertQueued(1, bob.ask("EVAL return(redis.call(unpack(ARGV))) 0 " + request));
    bob.ask("MULTI");
    bob.ask(request);
    assertQueued(1, bob.ask("EXEC").substring(1));

    assertTrue(world.timeline().now() - began < 1_000_000);
  }

  @Test
  void aMistakeIsAnsweredAtOnce() {
    run(acquire("ann", ""));

    for (String options : List.of("BLOCK -1", "BLOCK x", "PERMITS 0 BLOCK 1", "WAIT BLOCK 1")) {
      assertTrue(run(acquire("bob", options)).startsWith("-ERR"), options);
    }
  }

  @Test
  void explainNamesTheClientThatGotTheLockWhileItWasBlocked() {
    run(acquire("ann", ""));
    TestClient bob = connect();
    bob.ask("CLIENT SETNAME winner");
    beginWait(bob, acquire("bob", "BLOCK 0").split(" "));

    run(release("ann", ""));

    assertTrue(run("SYNOD EXPLAIN KEY k").contains("winner"));
  }
}
