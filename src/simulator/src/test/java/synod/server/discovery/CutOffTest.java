package synod.server.discovery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import synod.diagnostics.Contact;
import synod.heap.Account;
import synod.paxos.ReplicaId;
import synod.server.ExampleSettings;
import synod.server.SimulatedFixture;
import synod.server.TestClient;
import synod.server.call.ServerSettings;
import synod.store.log.Outcome;
import synod.tools.sim.net.Line;
import synod.tools.sim.script.WorldSettings;

/** What the clients of a cut-off replica see. {@code FollowTheLeaderIT} has real libraries. */
final class CutOffTest extends SimulatedFixture {
  @Override
  public WorldSettings worldSettings() {
    return threeReplicas();
  }

  /** Cuts or heals the links of the replica, and waits until it knows. */
  private void reach(Contact contact) {
    if (contact == Contact.IN_TOUCH) {
      world.network().heal();
    } else {
      await(
          "it has heard both others",
          () ->
              replica.status().reaches(new ReplicaId(3)) || replica.contact() != Contact.IN_TOUCH);
      world.network().isolate(replica.self());
    }
    await("it is " + contact, () -> replica.contact() == contact);
    pass(50); // the server hears of it with the next tick
  }

  /** They have answered before, and their machines refuse further connections. */
  private void endTheOthers() {
    pass(2_000);
    List.of(1, 3).forEach(id -> machine(id).kill("by the test"));
    pass(100); // their last messages arrive
    List.of(1, 3).forEach(id -> machine.process().orElseThrow().refusedBy(new ReplicaId(id)));
  }

  /** From now on the requests of clients reach no leader. */
  private void cut() {
    world.network().cut(replica.self(), new ReplicaId(1));
  }

  @Test
  void thoseWhoWaitForTheOtherReplicasLeaveAndAnIdleClientStays() {
    TestClient worker = waiting("BRPOP", "jobs", "0");
    TestClient subscriber = connect();
    TestClient writer = connect();
    TestClient idle = connect();
    subscriber.call("SUBSCRIBE", "news").reply();
    cut();
    writer.call("SET", "a", "1");

    reach(Contact.CUT_OFF);

    assertTrue(worker.isClosedByServer());
    assertTrue(subscriber.isClosedByServer());
    assertTrue(writer.isClosedByServer(), "an error would deny a write that may be done");
    assertEquals("+PONG", idle.call("PING").reply());
    reach(Contact.IN_TOUCH);
    assertEquals(":0", ask("EXISTS", "a"), "the write must not be sent again after the cut");
  }

  @ParameterizedTest
  @CsvSource({"1, false, false", "1, false, true", "2, false, true", "2, true, false"})
  void itFailsTheCheckOfAProxyUntilTheCutEnds(
      int leader, boolean followersAreReplicas, boolean cluster) {
    var discovery = new ServerSettings.Discovery(0, followersAreReplicas, cluster, false);
    restartServer(ExampleSettings.withDiscovery(limits(), serverSettings().access(), discovery));
    lead(leader);
    assertTrue(ask("INFO", "replication").contains("role:master"));

    reach(Contact.CUT_OFF);

    String info = ask("INFO", "replication");
    assertFalse(info.contains("role:master"), info);
    assertTrue(info.contains("role:slave") && info.contains("master_link_status:down"), info);
    assertLinesMatch(List.of(".slave, 10.0.0.[13], :\\d+, connect, :\\d+."), List.of(ask("ROLE")));

    reach(Contact.IN_TOUCH);
    if (followersAreReplicas) {
      lead(2);
    }
    assertTrue(ask("INFO", "replication").contains("role:master"));
    assertTrue(ask("ROLE").startsWith("[master, "));
  }

  @Test
  void itStaysAMasterIfTheOthersHaveEnded() {
    endTheOthers();

    pass(10_000);

    assertTrue(ask("INFO", "replication").contains("role:master"));
  }

  @Test
  void theLogNamesRecoverOnlyWhenTheOthersHaveEnded() {
    reach(Contact.CUT_OFF);
    pass(15_000);
    assertLinesMatch(
        List.of("no leader for \\d+ s: 'status' and 'explain leader' tell why"), leaderless());

    reach(Contact.IN_TOUCH);
    endTheOthers();
    pass(15_000);

    assertLinesMatch(List.of(".*too many replicas have ended.*'recover'.*"), leaderless());
  }

  private List<String> leaderless() {
    return takeLog().stream().filter(line -> line.matches(".*no leader for \\d+ s.*")).toList();
  }

  @Test
  void aSessionFindsTheOutcomeOfAWriteWhoseConnectionWasClosed() {
    TestClient writer = connect();
    String session = writer.ask("SYNOD SESSION OPEN").substring(1);
    world.network().cut(new ReplicaId(1), replica.self());
    writer.call("SYNOD", "DO", session, "1", "INCR", "a");

    reach(Contact.CUT_OFF);

    assertTrue(writer.isClosedByServer());
    TestClient again = connect(machine(3), Line.FAST);
    assertEquals("1", again.ask("GET a"));
    assertEquals(":1", again.ask("SYNOD DO " + session + " 1 INCR a"));
  }

  /** The restart ends the replica's session, before it has saved this outcome. */
  @Test
  void aWriteThatWasDoneIsNotCalledNotDoneAfterItsReplicaHasRestarted() {
    world.network().cut(new ReplicaId(1), replica.self());
    world.network().cut(new ReplicaId(3), replica.self());
    Outcome.Unknown unknown = (Outcome.Unknown) write("INCR", "a");
    String question = "SYNOD OUTCOME " + unknown.session() + " " + unknown.number();

    machine.kill("by the test");
    world.network().heal();
    machine.start();
    pass(5_000);
    assertEquals("+OK", connect(machine, Line.FAST).ask("SET b 1"));

    TestClient other = connect(machine(3), Line.FAST);
    assertEquals("1", other.ask("GET a"));
    assertEquals("[expired]", other.ask(question));
  }

  @ParameterizedTest
  @ValueSource(strings = {"GET a", "SET a 1", "MULTI", "SUBSCRIBE a", "HELLO 3", "BRPOP a 0.01"})
  void aRequestOfAProgramClosesItsConnectionUntilTheCutEnds(String request) {
    reach(Contact.CUT_OFF);
    try (TestClient client = connect()) {
      assertTrue(client.call(request.split(" ", -1)).isClosedByServer());
    }

    reach(Contact.IN_TOUCH);

    assertEquals(":0", ask("DBSIZE"));
    assertFalse(ask(request.split(" ", -1)).startsWith("-"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"INFO", "SYNOD STATUS", "SYNOD HEAL", "SYNOD STALE GET a", "CONFIG SET timeout 0"})
  void anOperatorIsServed(String request) {
    reach(Contact.CUT_OFF);

    assertFalse(ask(request.split(" ", -1)).startsWith("-"));
  }

  @ParameterizedTest
  @EnumSource(names = {"IN_TOUCH", "CUT_OFF"})
  void theAddressOfTheMasterWaitsUntilADoubtHasEnded(Contact then) {
    String master = ask("SENTINEL", "GET-MASTER-ADDR-BY-NAME", "synod");
    reach(Contact.IN_DOUBT);
    TestClient client = connect();
    client.call("CLIENT", "SETNAME", "asking").reply();
    client.call("SENTINEL", "GET-MASTER-ADDR-BY-NAME", "synod");

    reach(then);

    assertEquals(then == Contact.IN_TOUCH ? master : "nil array", client.reply());
  }

  @ParameterizedTest
  @EnumSource(names = {"IN_DOUBT", "CUT_OFF"})
  void itNamesNoMasterAndCallsNoOtherSentinelDown(Contact contact) {
    reach(contact);

    assertTrue(ask("SENTINEL", "MASTERS").contains("o_down"));
    assertFalse(ask("SENTINEL", "SENTINELS", "synod").contains("s_down"));
    assertTrue(ask("CLUSTER", "SLOTS").matches("-MASTERDOWN .*MASTERDOWN.*"));
    assertTrue(ask("CLUSTER", "NODES").startsWith("-MASTERDOWN "));
    assertTrue(ask("CLUSTER", "INFO").startsWith("cluster_state:fail"));
  }

  @Test
  void aReplicaThatHearsNobodyCallsNobodyDownAlsoBeforeItIsInDoubt() {
    machine(3).kill("it is down");
    machine.kill("it is to forget replica 3");
    machine.start();
    TestClient client = connect();
    await("replica 3 is down", () -> client.ask("CLUSTER NODES").contains("fail"));

    world.network().isolate(machine.self());
    await("it hears nobody", () -> !client.ask("CLUSTER NODES").contains("fail"));

    assertEquals(Contact.IN_TOUCH, machine.process().orElseThrow().service().contact());
    assertTrue(client.ask("CLUSTER NODES").contains("myself"));
    assertFalse(client.ask("SENTINEL SENTINELS synod").contains("s_down"));
  }

  @ParameterizedTest
  @EnumSource(names = {"IN_TOUCH", "CUT_OFF"})
  void aClientThatGreetsAsRedissonWaitsOutADoubtAndIsToldWhatIsNotDone(Contact then) {
    reach(Contact.IN_DOUBT);
    TestClient client = connect();
    client.send("PING\r\nINCR a\r\n").reply();
    assertEquals(0, replica.accounts().used(Account.COMMANDS), "it has not left the server");

    reach(then);

    assertTrue(client.reply().startsWith(then == Contact.IN_TOUCH ? ":1" : "-LOADING "));
    assertTrue(then == Contact.IN_TOUCH || client.isClosedByServer());
  }

  @ParameterizedTest
  @ValueSource(strings = {"BRPOP jobs 0", "BLMOVE jobs b LEFT LEFT 0", "XREAD BLOCK 0 STREAMS s $"})
  void suchAClientGetsAnErrorForAWaitThatBeginsBeforeOrDuringTheCut(String request) {
    TestClient before = connect();
    TestClient during = connect();
    before.call("PING").reply();
    during.call("PING").reply();
    beginWait(before, request.split(" ", -1));

    reach(Contact.CUT_OFF);
    during.call(request.split(" ", -1));

    for (TestClient worker : List.of(before, during)) {
      assertTrue(worker.reply().startsWith("-LOADING "));
      assertTrue(worker.isClosedByServer());
    }
  }

  @Test
  void suchAClientGetsAnErrorForAPopOfUnknownOutcomeWhoseJobComesBack() {
    ask("RPUSH", "jobs", "first");
    TestClient worker = connect();
    worker.call("PING").reply();
    world.network().cut(new ReplicaId(1), replica.self());
    worker.call("BRPOP", "jobs", "0");
    assertEquals(1, machine(1).state().reader().heldPops(), "the log has taken the job");

    reach(Contact.CUT_OFF);
    assertTrue(worker.reply().startsWith("-LOADING "));

    reach(Contact.IN_TOUCH);
    assertEquals("[jobs, first]", ask("BRPOP", "jobs", "0"));
  }

  @Test
  void suchAClientGetsNoErrorForAWriteThatMayBeDone() {
    TestClient client = connect();
    client.call("PING").reply();
    client.call("GET", "a").reply();
    cut();
    client.call("INCR", "a");

    reach(Contact.CUT_OFF);

    assertTrue(client.isClosedByServer());
  }

  @Test
  void suchAClientIsNotToldThatNothingWasDoneWhileItsPopIsOnItsWay() {
    ask("RPUSH", "jobs", "first");
    TestClient worker = connect();
    worker.call("PING").reply();
    tap.hold();
    worker.call("BRPOP", "jobs", "0");
    assertHeld(1);

    reach(Contact.CUT_OFF);

    assertFalse(worker.hasReply());
    assertTrue(ask("CLIENT", "LIST").contains(" flags=b "), "it waits for the outcome");
  }
}
