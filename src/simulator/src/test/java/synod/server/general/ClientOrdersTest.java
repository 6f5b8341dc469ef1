package synod.server.general;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import synod.base.Level;
import synod.server.SimulatedFixture;
import synod.server.TestClient;
import synod.store.keys.ClientOrders;
import synod.tools.sim.net.Line;
import synod.tools.sim.script.Knob;
import synod.tools.sim.script.WorldSettings;
import synod.tools.sim.world.SimulatedLoop;

/** {@code CLIENT PAUSE} and {@code CLIENT KILL} reach the clients of all replicas. */
final class ClientOrdersTest extends SimulatedFixture {
  @Override
  public WorldSettings worldSettings() {
    return threeReplicas().with(Knob.RETAIN, 3);
  }

  private TestClient at(int replica) {
    return connect(machine(replica), Line.FAST);
  }

  @Test
  void aPauseHoldsTheWritesOfAllReplicasUntilAnyOfThemEndsIt() {
    assertEquals("+OK", at(1).ask("CLIENT PAUSE 600000 WRITE"));
    TestClient writer = at(2).call("SET", "k", "v");
    pass(60_000);

    assertFalse(writer.hasReply());
    assertEquals("nil", at(3).ask("GET k"));
    assertEquals("+OK", at(3).ask("CLIENT UNPAUSE"));
    assertEquals("+OK", writer.reply());
  }

  @Test
  void theWritesInFlightEndWithoutAnErrorBeforeThePauseIsAnswered() {
    TestClient writer = connect(machine(3), new Line(1 << 10, 1 << 10, 20_000, 0));
    writer.readInBackground();
    writer.send("INCR n\r\n".repeat(5_000));
    pass(100);

    assertEquals("+OK", at(2).ask("CLIENT PAUSE 5000 WRITE"));
    String frozen = ask("GET", "n");
    pass(4_000);

    assertEquals(frozen, ask("GET", "n"));
    assertTrue(Long.parseLong(frozen) < 5_000, frozen);
    for (int n = 1; n <= 5_000; n++) {
      assertEquals(":" + n, writer.reply());
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SET k v",
        "EVAL redis.pcall('set','k','v') 0",
        "SYNOD LOCK k ann PX 60000",
        "LMOVE list k LEFT LEFT"
      })
  void aReplicaThatWasCutOffGetsNoWriteIntoThePause(String write) {
    ask("RPUSH", "list", "a");
    TestClient writer = at(3);
    writer.ask("PING");
    world.network().isolate(machine(3).self());
    writer.call(write.split(" ", -1));
    assertEquals("+OK", at(1).ask("CLIENT PAUSE 600000 WRITE"));

    world.network().heal();

    pass(60_000);

    assertFalse(writer.hasReply());
    assertEquals(":0", ask("EXISTS", "k"));
    at(1).ask("CLIENT UNPAUSE");
    assertFalse(writer.reply().startsWith("-"));
    assertEquals(":1", ask("EXISTS", "k"));
  }

  /** Its requests have left the server, and reach the log during a pause. */
  private TestClient late(TestClient client, String requests, long pauseMs) {
    client.ask("PING");
    tap.hold();
    client.send(requests.replace(";", "\r\n") + "\r\n");
    assertEquals("+OK", at(1).ask("CLIENT PAUSE " + pauseMs + " WRITE"));
    return client;
  }

  private static List<String> replies(TestClient client, int count) {
    return Stream.generate(client::reply).limit(count).toList();
  }

  @Test
  void theRestOfAPipelineDoesNotOvertakeItsLateWriteAfterThePause() {
    TestClient writer = late(connect(), "APPEND k a;GET k;APPEND k b;GET k;APPEND k c", 100);

    tap.releaseOldest();
    pass(1_000);
    tap.releaseAll();

    assertEquals(List.of(":1", "a", ":2", "ab", ":3"), replies(writer, 5));
  }

  @Test
  void lateNumberedWritesRunOnceAndInOrder() {
    TestClient writer = connect();
    String session = writer.ask("SYNOD SESSION OPEN").substring(1);
    String first = "SYNOD DO " + session + " 1 APPEND k a";
    late(writer, first + ";SYNOD DO " + session + " 2 AFTER 1 APPEND k b", 5_000);

    tap.releaseAll();

    assertEquals(List.of(":1", ":2"), replies(writer, 2));
    assertEquals(":1", writer.ask(first));
  }

  @Test
  void aLateWriteHoldsUpNoRenewalOfAnotherClient() {
    TestClient owner = connect();
    String token = owner.ask("SYNOD LOCK lock ann PX 2000");
    TestClient writer = late(connect(), "SET k v", 600_000);
    owner.call("SYNOD", "RENEW", "lock", "ann", "PX", "2000");

    tap.releaseAll();

    assertEquals(token, owner.reply());
    assertEquals(token, owner.ask("SYNOD RENEW lock ann PX 2000"));
    assertFalse(writer.hasReply());
  }

  @Test
  void aLatePopWaitsToo() {
    ask("RPUSH", "jobs", "job");
    TestClient worker = late(connect(), "BLPOP jobs 0", 5_000);

    tap.releaseAll();

    assertEquals(":1", ask("LLEN", "jobs"));
    assertEquals("[jobs, job]", worker.reply());
  }

  @Test
  void aLateWriteIsDroppedIfItsClientLeavesDuringThePause() {
    TestClient writer = late(connect(), "SET k v", 5_000);
    tap.releaseAll();

    writer.close();
    pass(1_000);

    assertTrue(ask("INFO", "all").contains("guard_blocked:1"));
    pass(10_000);
    assertEquals(":0", ask("EXISTS", "k"));
  }

  @Test
  void soAreTheWritesBehindAScriptIfItsClientLeavesJustBeforeTheEnd() {
    SimulatedLoop loop = machine.process().orElseThrow().loop();
    loop.hangWorkers("short-scripts", "long-scripts");
    String script = "for i = 1, 3000000 do end redis.call('set', 'first', 1)";
    TestClient writer = connect().call("EVAL", script, "0").call("SET", "second", "1");
    pass(100);
    assertEquals("+OK", at(1).ask("CLIENT PAUSE 600000 WRITE"));
    loop.hangWorkers();
    pass(2_000);

    writer.close();
    ask("CLIENT", "UNPAUSE");
    pass(2_000);

    assertEquals("[nil, nil]", ask("MGET", "first", "second"));
  }

  @ParameterizedTest
  @CsvSource({"14, false", "15, false", "15, true"})
  void scriptsWhoseTrialsEndDuringAPauseWait(int level, boolean haveLeft) {
    startAtLevel(level);
    String script = "for i = 1, 3000000 do end return redis.call('incr', 'n')";
    SimulatedLoop loop = machine.process().orElseThrow().loop();
    loop.hangWorkers("short-scripts", "long-scripts");
    List<TestClient> clients =
        Stream.generate(() -> connect().call("EVAL", script, "0").call("INCR", "n"))
            .limit(2)
            .toList();
    pass(100);
    clients.stream().filter(_ -> haveLeft).forEach(TestClient::close);
    assertEquals("+OK", at(1).ask("CLIENT PAUSE 5000 WRITE"));

    loop.hangWorkers();
    pass(2_000);

    assertEquals("nil", ask("GET", "n"));
    pass(5_000);
    assertEquals("4", ask("GET", "n"));
  }

  @Test
  void aPauseOutlastsARestartAndEndsAcrossAFailover() {
    assertEquals("+OK", at(1).ask("CLIENT PAUSE 20000 ALL"));
    machine(3).kill("killed");
    machine(3).start();
    pass(2_000);
    TestClient writer = at(3).call("SET", "k", "v");
    machine(1).kill("killed");

    pass(17_000);
    assertFalse(writer.hasReply());
    pass(5_000);
    assertTrue(writer.hasReply());
    assertEquals("+OK", writer.reply());
  }

  @Test
  void aPauseEndsOnTimeAtAReplicaThatWasDownForMostOfIt() {
    assertEquals("+OK", at(1).ask("CLIENT PAUSE 60000 WRITE"));
    pass(2_000);
    machine(3).kill("killed");
    pass(48_000);
    machine(3).start();
    pass(2_000);
    TestClient writer = at(3).call("SET", "k", "v");

    pass(7_000);
    assertFalse(writer.hasReply());
    pass(3_000);
    assertTrue(writer.hasReply());
  }

  @Test
  void aPauseThatIsOverAfterAnOutageHoldsNoClient() {
    assertEquals("+OK", at(1).ask("CLIENT PAUSE 60000 WRITE"));
    TestClient writer = at(3).call("SET", "k", "v");
    pass(5_000);
    machine(1).kill("killed");
    machine(2).kill("killed");
    pass(80_000);
    machine(1).start();
    machine(2).start();

    pass(5_000);

    assertTrue(writer.hasReply() || !writer.holdsASocket());
  }

  @Test
  void aPauseDoesNotHoldAReplicaWithoutAQuorumForGood() {
    assertEquals("+OK", at(1).ask("CLIENT PAUSE 2000 ALL"));
    world.network().isolate(machine(3).self());
    pass(20_000);

    assertEquals("+PONG", at(3).ask("PING"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"WRITE", "ALL"})
  void anOwnerKeepsItsLockDuringAPause(String mode) {
    TestClient owner = at(3);
    String token = owner.ask("SYNOD LOCK lock ann PX 2000");
    at(1).ask("CLIENT PAUSE 600000 " + mode);

    for (int second = 0; second < 5; second++) {
      pass(1_000);
      assertEquals(token, owner.ask("SYNOD RENEW lock ann PX 2000"));
    }
  }

  @Test
  void blockedWorkersWaitThroughAPause() {
    ask("XGROUP", "CREATE", "s", "g", "$", "MKSTREAM");
    TestClient consumer =
        waiting("XREADGROUP", "GROUP", "g", "c", "BLOCK", "0", "STREAMS", "s", ">");
    TestClient dead = waiting("BRPOP", "jobs", "0");
    TestClient worker = waiting("BRPOP", "jobs", "0");
    dead.die(2_000);
    ask("LPUSH", "jobs", "job");
    at(1).ask("CLIENT PAUSE 10000 WRITE");
    long commands = loggedCommands();

    pass(9_000);

    assertFalse(worker.hasReply() || consumer.hasReply());
    assertTrue(loggedCommands() - commands < 10, "no attempt is repeated");
    assertEquals("[jobs, job]", worker.reply());
  }

  // ---------------------------------------------------------------- CLIENT KILL

  private TestClient annAt(int replica) {
    at(1).ask("ACL SETUSER ann on nopass +@all ~*");
    TestClient ann = at(replica);
    assertEquals("+OK", ann.ask("AUTH ann any"));
    ann.ask("CLIENT SETNAME shop");
    return ann;
  }

  @ParameterizedTest
  @ValueSource(strings = {"USER ann", "NAME shop", "NOT-USER default", "TYPE normal USER ann"})
  void aKillClosesTheConnectionsOfAProgramAtAllReplicas(String filters) {
    TestClient caller = annAt(1);
    TestClient ann = annAt(3);
    TestClient other = at(3);

    caller.ask("CLIENT KILL " + filters);

    assertFalse(ann.holdsASocket());
    assertEquals("+PONG", caller.ask("PING"));
    assertEquals("+PONG", other.ask("PING"));
    TestClient again = annAt(3);
    caller.ask("CLIENT KILL NAME none");
    assertEquals("+PONG", again.ask("PING"));
  }

  @Test
  void aKillWithoutSuchAFilterConcernsOneReplica() {
    TestClient ann = annAt(3);

    at(1).ask("CLIENT KILL TYPE normal");

    assertEquals("+PONG", ann.ask("PING"));
  }

  @ParameterizedTest
  @ValueSource(ints = {Level.OLDEST_SPOKEN, Level.NEWEST})
  void hundredsOfKillsAtOnceCloseOnlyTheConnectionsThatTheyName(int level) {
    startAtLevel(level);
    TestClient ann = annAt(3);
    TestClient other = at(3);
    List<TestClient> callers = Stream.generate(() -> at(1)).limit(200).toList();
    at(1).ask("CLIENT PAUSE 1000 ALL"); // the kills start together at its end

    callers.getFirst().call("CLIENT", "KILL", "NAME", "shop");
    callers.stream().skip(1).forEach(each -> each.call("CLIENT", "KILL", "NAME", "nobody"));
    pass(2_000);

    assertFalse(ann.holdsASocket());
    assertEquals("+PONG", other.ask("PING"));
    callers.forEach(each -> assertEquals(":0", each.reply()));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aLateKillSparesTheConnectionsThatCameAfterIt(boolean skipsToASnapshot) {
    world.network().isolate(machine(3).self());
    TestClient earlier = at(3);
    pass(10);
    at(1).ask("CLIENT KILL USER default");
    TestClient later = at(3);
    pass(100);
    if (skipsToASnapshot) {
      truncateBeyondReplica3();
    }

    world.network().heal();

    await("the connection is closed", () -> !earlier.holdsASocket());
    assertEquals("+PONG", later.ask("PING"));
  }

  @Test
  void aClientThatConnectsAgainAtOnceIsClosedOnce() {
    TestClient ann = annAt(1);
    TestClient operator = at(1).call("CLIENT", "KILL", "NAME", "shop");
    await("the connection is closed", () -> !ann.holdsASocket());

    TestClient again = at(3).call("CLIENT", "SETNAME", "shop");
    pass(1_000);

    assertEquals(":1", operator.reply());
    assertTrue(again.holdsASocket());
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 2 * ClientOrders.KEPT_KILLS})
  void aReplicaThatCatchesUpFromASnapshotObeysTheLastKills(int earlierKills) {
    TestClient ann = annAt(3);
    TestClient other = at(3);
    List<TestClient> callers = Stream.generate(() -> at(1)).limit(earlierKills).toList();
    world.network().isolate(machine(3).self());
    callers.forEach(each -> each.call("CLIENT", "KILL", "NAME", "nobody"));
    at(1).ask("CLIENT KILL USER ann");
    truncateBeyondReplica3();
    assertTrue(ann.holdsASocket());

    world.network().heal();

    await("the connection is closed", () -> !ann.holdsASocket());
    assertEquals("+PONG", other.ask("PING"));
  }

  private void truncateBeyondReplica3() {
    TestClient writer = at(1);
    while (machine(1).disk().truncated() <= machine(3).state().applied()) {
      writer.ask("INCR k");
    }
  }
}
