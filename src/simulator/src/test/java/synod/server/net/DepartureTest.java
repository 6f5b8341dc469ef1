package synod.server.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import synod.server.SimulatedFixture;
import synod.server.TestClient;
import synod.store.log.Outcome.Cause;
import synod.store.log.Outcome.NotDone;
import synod.tools.sim.net.Line;

/** The requests of a client that has left run up to the first one that blocks. */
final class DepartureTest extends SimulatedFixture {
  enum End implements Consumer<TestClient> {
    CLOSE,
    HALF_CLOSE,
    RESET;

    @Override
    public void accept(TestClient client) {
      switch (this) {
        case CLOSE -> client.close();
        case HALF_CLOSE -> client.closeItsSide();
        case RESET -> client.reset();
      }
    }
  }

  private TestClient sending(String requests) {
    return connect().send(requests.replace(";", "\r\n") + "\r\n");
  }

  private void assertFreed(TestClient client, String... guards) {
    pass(100);
    assertFalse(client.holdsASocket());
    assertTrue(ask("INFO", "clients").contains("connected_clients:1\r"));
    assertEquals(
        List.of(guards),
        ask("INFO", "stats").lines().filter(line -> line.matches("guard_\\w+:[^0].*")).toList());
  }

  // ---------------------------------------------------------------- holds

  @ParameterizedTest
  @EnumSource
  void aWriteThatWaitsInAPauseIsDroppedAtOnce(End end) {
    ask("CLIENT", "PAUSE", "60000", "WRITE");
    TestClient client = sending("SET k old");
    end.accept(client);

    assertFreed(client, "guard_blocked:1");
    ask("CLIENT", "UNPAUSE");
    assertEquals("nil", ask("GET", "k"));
  }

  @Test
  void aClientThatHasClosedItsSideIsToldWhereItsPipelineHasEnded() {
    tap.hold();
    TestClient client = sending("INCR n;CLIENT PAUSE 1000 ALL;INCR n;INCR n");
    client.closeItsSide();
    tap.releaseAll();

    assertEquals(":1", client.reply());
    assertEquals("+OK", client.reply());
    assertTrue(client.reply().startsWith("-BUSY the client had closed"));
    assertTrue(client.isClosedByServer());
    assertEquals("1", ask("GET", "n"));
  }

  @Test
  void theEndIsFoundInAPauseBehindMoreThanTheKernelHolds() {
    ask("CLIENT", "PAUSE", "60000", "WRITE");
    TestClient client = connect(machine, new Line(1 << 10, 1 << 10, 20, 0));
    client.send("SET k old\r\n".repeat(20_000)).closeItsSide();
    pass(1_000);

    assertFreed(client, "guard_blocked:1");
  }

  @Test
  void aClientThatStaysOutlastsAPause() {
    ask("CLIENT", "PAUSE", "5000", "WRITE");
    TestClient client = connect().send("INCR n\r\n".repeat(5_000));

    for (int n = 1; n <= 5_000; n++) {
      assertEquals(":" + n, client.reply());
    }
  }

  @ParameterizedTest
  @EnumSource
  void aPauseIsAnsweredAfterTheWritesOfAClientThatHadLeftBefore(End end) {
    TestClient operator = connect();
    tap.hold();
    TestClient client = sending("INCR n;HELLO 2;INCR n");
    end.accept(client);
    operator.call("CLIENT", "PAUSE", "60000", "WRITE");
    tap.releaseNewest(); // the check of the operator's rights
    tap.releaseNewest(); // the announcement
    tap.releaseNewest(); // the slot after it
    pass(500);
    assertFalse(operator.hasReply());
    tap.releaseAll();

    assertEquals("+OK", operator.reply());
    operator.close();
    assertFreed(client);
    assertEquals("2", ask("GET", "n"));
  }

  @ParameterizedTest
  @EnumSource
  void aWriteThatWaitsForTheCatchUpAfterAStartIsDropped(End end) {
    tap.hold();
    restartServer(serverSettings());
    TestClient client = sending("SET k old");
    end.accept(client);
    tap.releaseAll();

    assertFreed(client, "guard_outage:1");
    assertEquals("nil", ask("GET", "k"));
  }

  @Test
  void aFailedCatchUpLongAgoDropsNothing() {
    tap.endWith(NotDone.of(Cause.NO_QUORUM));
    restartServer(serverSettings());
    tap.resume();

    tap.hold();
    TestClient client = sending("SET k v");
    client.close();
    tap.releaseAll();

    assertFreed(client);
    assertEquals("v", ask("GET", "k"));
  }

  // ---------------------------------------------------------------- blocking commands

  @ParameterizedTest
  @EnumSource
  void nothingRunsBehindAPopThatGotNothing(End end) {
    TestClient client = sending("INCR n;BLPOP mutex 0;INCR n;RPUSH mutex token");
    end.accept(client);

    assertFreed(client, "guard_blocked:1");
    assertEquals("1", ask("GET", "n"));
    assertEquals(":0", ask("EXISTS", "mutex"));
  }

  @ParameterizedTest
  @EnumSource
  void thatAlsoHoldsIfTheClientHadLeftBeforeThePopBegan(End end) {
    tap.hold();
    TestClient client = sending("INCR n;XREAD BLOCK 0 STREAMS s $;INCR n");
    end.accept(client);
    tap.releaseAll();

    assertFreed(client, "guard_blocked:1");
    assertEquals("1", ask("GET", "n"));
  }

  @ParameterizedTest
  @EnumSource
  void aBlockingCommandThatFindsDataRunsWithAllBehindIt(End end) {
    tap.hold();
    TestClient client = sending("RPUSH from a;BLMOVE from to LEFT LEFT 0;INCR n");
    end.accept(client);
    tap.releaseAll();

    assertFreed(client);
    assertEquals("[a]", ask("LRANGE", "to", "0", "-1"));
    assertEquals("1", ask("GET", "n"));
  }

  @ParameterizedTest
  @EnumSource
  void aWorkerThatLeavesWithNothingBehindItsPopIsNotCounted(End end) {
    TestClient client = sending("BLPOP jobs 0");
    end.accept(client);

    assertFreed(client);
  }

  // ---------------------------------------------------------------- errors

  @ParameterizedTest
  @EnumSource
  void theErrorOfAScriptDropsNothing(End end) {
    tap.hold();
    String failing = "EVAL \"return {err='%s job 7'}\" 0;HELLO 2;INCR n";
    TestClient client =
        sending("INCR n;" + failing.formatted("BUSY") + ";" + failing.formatted("UNKNOWN"));
    end.accept(client);
    tap.releaseAll();

    assertFreed(client);
    assertTrue(ask("INFO", "errorstats").contains("errorstat_BUSY:count=1"));
    assertEquals("3", ask("GET", "n"));
  }

  @ParameterizedTest
  @EnumSource
  void nothingRunsBehindAWriteWithAnUnknownOutcome(End end) {
    tap.hold();
    TestClient client = sending("INCR n;HELLO 2;INCR m;HELLO 2;SET k old");
    end.accept(client);
    tap.loseNextAnswer(false);
    tap.releaseAll();

    assertFreed(client, "guard_outage:1");
    assertEquals("nil", ask("GET", "k"));
  }

  @ParameterizedTest
  @EnumSource
  void nothingRunsBehindAPopThatFoundNoQuorum(End end) {
    tap.hold();
    TestClient client = sending("INCR n;BLPOP mutex 0;SET k old");
    end.accept(client);
    tap.releaseOldest();
    pass(10);
    assertHeld(1);
    tap.endWith(NotDone.of(Cause.NO_QUORUM));
    tap.releaseAll();
    tap.resume();

    assertFreed(client, "guard_outage:1");
    assertEquals("nil", ask("GET", "k"));
  }
}
