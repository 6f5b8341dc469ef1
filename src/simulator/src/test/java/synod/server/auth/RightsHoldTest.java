package synod.server.auth;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import synod.server.SimulatedFixture;
import synod.server.TestClient;
import synod.tools.sim.net.Line;
import synod.tools.sim.script.Knob;
import synod.tools.sim.script.WorldSettings;

/** Log-ins and commands of the server at a replica that has missed changes of users. */
final class RightsHoldTest extends SimulatedFixture {
  private static final String GRANT = "SETUSER bob on nopass ~* &* +@all";

  private TestClient operator;

  @Override
  public WorldSettings worldSettings() {
    return threeReplicas().with(Knob.RETAIN, 3);
  }

  @BeforeEach
  void fill() {
    operator = connect(machine(1), Line.FAST);
    operator.ask("SET k secret");
  }

  private TestClient bob() {
    operator.ask("ACL " + GRANT);
    TestClient bob = connect();
    assertEquals("+OK", bob.ask("AUTH bob any"));
    return bob;
  }

  private void miss(String... changes) {
    world.network().isolate(machine.self());
    for (String change : changes) {
      assertFalse(operator.ask("ACL " + change).startsWith("-"));
    }
  }

  private void assertRefused(TestClient client, String request) {
    client.send(request + "\r\n");
    world.network().heal();
    if (!client.isClosedByServer()) {
      String reply = client.reply();
      assertTrue(reply.matches("-(NOPERM|NOAUTH|WRONGPASS) .*"), reply);
    }
    assertEquals("secret", operator.ask("GET k"));
    assertEquals("[]", operator.ask("SYNOD CACHES"));
  }

  private void endTheOthers() {
    machine(1).kill("the quorum is lost");
    machine(3).kill("the quorum is lost");
    world.network().heal();
  }

  @ParameterizedTest
  @ValueSource(strings = {"AUTH bob any", "HELLO 3 AUTH bob any"})
  void anOldPasswordOpensNoConnectionAndEndsNone(String login) {
    TestClient open = bob();
    miss("SETUSER bob resetpass");

    assertRefused(connect(), login);
    assertEquals("+OK", open.ask("SET other 1"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "CONFIG SET maxmemory-policy allkeys-lru",
        "SYNOD CACHE ADD 5",
        "CLIENT PAUSE 1",
        "SYNOD ELECT",
        "SYNOD OUTCOME 1 1",
        "SYNOD WATCH k",
        "SUBSCRIBE news",
        "MONITOR",
        "CLIENT TRACKING ON BCAST",
        "INFO clients"
      })
  void aCommandOfTheServerMeetsTheNewRights(String request) {
    TestClient bob = bob();
    miss("SETUSER bob -@all");

    assertRefused(bob, request);
  }

  @ParameterizedTest
  @ValueSource(strings = {"GET k", "SET k other", "SYNOD CACHE ADD 5"})
  void theFirstPasswordLocksOutANewConnection(String request) {
    miss("SETUSER default resetpass");

    assertRefused(connect(), request);
  }

  @Test
  void aWaiterThatTheFirstPasswordLocksOutIsToldToLogIn() {
    TestClient worker = connect().call("BLPOP", "jobs", "0");
    pass(200);

    operator.ask("ACL SETUSER default resetpass");

    assertEquals("-NOAUTH Authentication required.", worker.reply());
  }

  @Test
  void theFirstUserOfAStoreLimitsWritesAtOnce() {
    TestClient client = connect();
    client.ask("GET k");
    miss("SETUSER default -set");

    assertRefused(client, "SET k other");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aUserThatReturnsHasLostItsConnections(boolean bySnapshot) {
    TestClient idle = bob();
    TestClient writer = bob();
    miss("DELUSER bob", GRANT);
    while (bySnapshot && machine(1).disk().truncated() <= machine.state().applied()) {
      operator.ask("INCR n");
    }

    assertRefused(writer, "SET k other");
    assertTrue(idle.isClosedByServer());
    assertEquals("+OK", bob().ask("SET k other"));
  }

  @Test
  void aSubscriberThatAwaitsAReplyGetsNoFurtherMessage() {
    TestClient bob = bob();
    bob.ask("HELLO 3");
    bob.ask("SUBSCRIBE news");
    bob.call("BLPOP", "jobs", "2");

    operator.ask("ACL SETUSER bob resetchannels");
    operator.ask("PUBLISH news secret");

    assertFalse(bob.reply().contains("secret"));
    assertTrue(bob.isClosedByServer());
  }

  @Test
  void withoutAQuorumAnOperatorLogsInAndRepairsButChangesNoSettingOfTheStore() {
    bob();
    endTheOthers();
    TestClient bob = connect();

    assertEquals("+OK", bob.ask("AUTH bob any"));
    assertEquals(":0", bob.ask("CLIENT KILL ID 99"));
    assertTrue(bob.ask("CLIENT UNPAUSE").startsWith("-BUSY"));
    assertEquals("+OK", bob.ask("CONFIG SET slowlog-max-len 64"));
    assertTrue(bob.ask("SYNOD CACHE ADD 5").startsWith("-BUSY "));

    machine(1).start();
    assertEquals("+OK", bob.ask("SET k other"));
  }

  @Test
  void anOldPasswordThatWasAcceptedWithoutAQuorumWritesNothing() {
    bob();
    miss("SETUSER bob resetpass");
    endTheOthers();
    TestClient bob = connect();
    assertEquals("+OK", bob.ask("AUTH bob any"));

    bob.call("SET", "k", "other");
    machine(1).start();

    assertTrue(bob.isClosedByServer());
    assertEquals("secret", ask("GET", "k"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"PING", "SELECT 1", "ROLE", "SYNOD STATUS", "SYNOD STALE GET k"})
  void aQuestionOfALibraryWaitsForNoOtherReplica(String request) {
    TestClient bob = bob();
    miss();

    assertTrue(bob.send(request + "\r\n").hasReply());
  }

  @Test
  void aDryRunPermitsWhatNeedsNoRight() {
    operator.ask("ACL SETUSER bob on");

    assertEquals("+OK", operator.ask("ACL DRYRUN bob HELLO 3"));
    assertEquals("+OK", operator.ask("ACL DRYRUN bob AUTH bob any"));
    assertTrue(operator.ask("ACL DRYRUN bob PING").contains("no permissions"));
  }
}
