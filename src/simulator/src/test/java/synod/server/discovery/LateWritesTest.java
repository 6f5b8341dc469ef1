package synod.server.discovery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import synod.paxos.ReplicaId;
import synod.server.ExampleSettings;
import synod.server.SimulatedFixture;
import synod.server.TestClient;
import synod.tools.sim.net.Line;
import synod.tools.sim.script.Knob;
import synod.tools.sim.script.WorldSettings;

/** The writes of clients that leave a replica while it is paused, or does not reach the leader. */
final class LateWritesTest extends SimulatedFixture {
  private static final long PAUSE_MS = 3_000;

  @Override
  public WorldSettings worldSettings() {
    return threeReplicas();
  }

  private String askElsewhere(String request) {
    return connect(machine(1), Line.FAST).ask(request);
  }

  private void assertANewerWriteStays() {
    assertEquals("+OK", askElsewhere("SET k new"));
    pass(2 * PAUSE_MS);
    assertEquals("new", askElsewhere("GET k"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SET k old",
        "GET k;DEL k",
        "AUTH default any;SET k old",
        "MULTI;SET k old;EXEC",
        "ACL SETUSER default -get"
      })
  void aRequestOfAClientThatHasLeftDoesNotStart(String requests) {
    TestClient client = connect();
    machine.pause(1_000 * PAUSE_MS);
    client.send(requests.replace(";", "\r\n") + "\r\n").close();

    assertANewerWriteStays();
  }

  @Test
  void theEndOfAConnectionIsFoundBehindMoreThanTheKernelHolds() {
    TestClient client = connect(machine, new Line(1 << 10, 1 << 10, 20, 0));
    machine.pause(1_000 * PAUSE_MS);
    client.send("SET k old\r\n".repeat(1_000)).closeItsSide();

    assertANewerWriteStays();
  }

  /** The line takes two seconds for the value, which is longer than any wake-up. */
  private TestClient sendLargeValueDuringAPause() {
    TestClient client = connect(machine, new Line(1 << 10, 1 << 10, 20_000, 0));
    machine.pause(1_000 * PAUSE_MS);
    return client.call("SET", "k", "x".repeat(100_000));
  }

  @Test
  void aLargeWriteOfAClientThatHasLeftDoesNotStartAfterTheWakeupEither() {
    sendLargeValueDuringAPause().closeItsSide();

    assertANewerWriteStays();
    pass(10_000);
    assertEquals(":3", askElsewhere("STRLEN k"));
  }

  @Test
  void aLargeWriteOfAClientThatHasStayedStarts() {
    assertEquals("+OK", sendLargeValueDuringAPause().reply());
  }

  @Test
  void aWriteInFlightIsRetriedOnlyIfItsClientHasStayed() {
    world.network().cut(machine.self(), new ReplicaId(1));
    TestClient before = connect().call("INCR", "n");
    TestClient leaving = connect().call("SET", "k", "old");
    TestClient after = connect().call("INCR", "n");
    machine.pause(1_000 * PAUSE_MS);
    world.network().heal();
    leaving.close();

    assertANewerWriteStays();
    assertEquals(":1", before.reply());
    assertEquals(":2", after.reply());
  }

  @Test
  void aClientThatClosesItsSideIsServedAfterAShortPauseAndAfterTheWakeup() {
    machine.pause(1_000 * PAUSE_MS);
    pass(PAUSE_MS + 1_000);
    machine.pause(300_000);
    TestClient client = connect().call("SET", "k", "v");
    client.closeItsSide();

    assertEquals("+OK", client.reply());
  }

  @Test
  void aDroppedWriteIsCountedLoggedAndAnswered() {
    TestClient client = connect();
    machine.pause(1_000 * PAUSE_MS);
    client.call("SET", "k", "old").call("SET", "k", "older").closeItsSide();

    assertTrue(client.reply().startsWith("-BUSY the client had closed during a pause"));
    assertTrue(ask("INFO", "stats").contains("guard_pause:1"));
    assertTrue(takeLog().toString().contains("dropped the writes of a client"));
    assertEquals("nil", ask("GET", "k"));
  }

  @ParameterizedTest
  @ValueSource(longs = {0, 10_000})
  void aShortCutDropsOnlyTheWritesOfClientsThatHaveTimedOut(long bandwidth) {
    startAnew(worldSettings().with(Knob.BANDWIDTH, bandwidth));
    world.network().cut(machine.self(), new ReplicaId(1));
    TestClient timingOut = connect().call("SET", "k", "old").call("SET", "k", "older");
    connect().call("INCR", "n").close();
    TestClient staying = connect().call("INCR", "n");
    pass(300);
    timingOut.close();
    pass(100);
    assertEquals("+OK", askElsewhere("SET k new"));
    world.network().heal();

    assertEquals(":2", staying.reply());
    assertEquals("new", ask("GET", "k"));
    assertTrue(ask("INFO", "stats").contains("guard_outage:1"));
    takeLog();
  }

  /** The write of the first client that leaves uses up the overdraft of the write budget. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aShortCutAlsoDropsSuchAWriteIfItWaitsForTheLog(boolean isSecondToLeave) {
    restartServer(ExampleSettings.of(ExampleSettings.DEFAULTS.limits()));
    world.network().cut(machine.self(), new ReplicaId(1));
    TestClient staying = connect().call("SET", "large", "x".repeat(100_000));
    if (isSecondToLeave) {
      TestClient first = connect().call("SET", "other", "x".repeat(200_000));
      pass(50);
      first.close();
    }
    TestClient timingOut = connect().call("SET", "k", "x".repeat(10_000));
    pass(300);
    assertTrue(ask("CLIENT", "LIST").contains("waits-for=throughput"));
    timingOut.close();
    pass(100);
    assertEquals("+OK", askElsewhere("SET k new"));
    world.network().heal();

    assertEquals("+OK", staying.reply());
    pass(1_000);
    assertEquals(":3", ask("STRLEN", "k"));
  }

  @Test
  void aBulkLoadThatHasClosedItsSideAndStillReadsOutlastsAShortCut() {
    int writes = 100;
    tap.hold();
    TestClient load = connect().send("INCR n\r\n".repeat(writes));
    pass(300);
    load.closeItsSide();
    tap.releaseOldest();
    assertEquals(":1", load.reply());

    world.network().cut(machine.self(), new ReplicaId(1));
    tap.releaseAll();
    pass(400);
    world.network().heal();

    for (int n = 2; n <= writes; n++) {
      assertEquals(":" + n, load.reply());
    }
  }

  @Test
  void theRestOfAResetPipelineDoesNotOutlastAPause() {
    TestClient client = connect();
    world.network().cut(machine.self(), new ReplicaId(1));
    client.send("INCR n\r\nHELLO 2\r\nSET k old\r\n").reset();
    machine.pause(1_000 * PAUSE_MS);
    world.network().heal();

    assertANewerWriteStays();
  }
}
