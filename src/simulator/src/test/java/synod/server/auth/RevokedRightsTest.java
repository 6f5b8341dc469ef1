package synod.server.auth;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import synod.base.Level;
import synod.paxos.ReplicaId;
import synod.server.ExampleSettings;
import synod.server.SimulatedFixture;
import synod.server.TestClient;
import synod.server.call.ServerSettings.Access;
import synod.tools.sim.net.Line;
import synod.tools.sim.script.WorldSettings;

/** Requests that begin after their right was taken, at a replica that does not know that yet. */
final class RevokedRightsTest extends SimulatedFixture {
  private static final String ALL = "~* &* +@all";
  private static final String NO_USER =
      "-NOPERM the user of this connection was deleted or disabled";

  private TestClient operator;

  @Override
  public WorldSettings worldSettings() {
    return threeReplicas();
  }

  @BeforeEach
  void fill() {
    operator = connect(machine(1), Line.FAST);
    operator.ask("SET k secret");
    operator.ask("RPUSH jobs secret");
    operator.ask("XADD stream 1-1 field secret");
  }

  private TestClient bob(String rights) {
    assertEquals("+OK", operator.ask("ACL SETUSER bob on nopass " + rights));
    TestClient bob = connect();
    assertEquals("secret", bob.ask("GET k"), "its replica has caught up");
    assertEquals("+OK", bob.ask("AUTH bob any"));
    return bob;
  }

  /** The requests, separated by ';', begin after the change is acknowledged. */
  private void sendAfter(String change, TestClient client, String requests) {
    world.network().cut(new ReplicaId(1), machine.self());
    assertFalse(operator.ask("ACL " + change).startsWith("-"));
    client.send(requests.replace(";", "\r\n") + "\r\n");
    assertTrue(machine.state().applied() < machine(1).state().applied(), "the replica lags");
    world.network().heal();
  }

  private static String noRight(String user, String command) {
    return "-NOPERM User " + user + " has no permissions to run the '" + command + "' command";
  }

  private void assertNothingChanged() {
    assertEquals("secret", operator.ask("GET k"));
    assertEquals(":1", operator.ask("LLEN jobs"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "GET k",
        "KEYS *",
        "EVAL_RO return(1) 0",
        "XREAD BLOCK 0 STREAMS stream 0",
        "SET k other",
        "EVAL return(1) 0",
        "PUBLISH news text",
        "BLPOP jobs 0"
      })
  void aUserThatIsDeletedOrOffIsRefused(String request) {
    for (String change : new String[] {"DELUSER bob", "SETUSER bob off"}) {
      for (String rights : new String[] {ALL, ALL + " -flushall"}) {
        TestClient bob = bob(rights);

        sendAfter(change, bob, request);

        assertEquals(NO_USER, bob.reply(), change + " with " + rights);
        assertTrue(bob.isClosedByServer());
        assertNothingChanged();
      }
    }
  }

  @ParameterizedTest
  @CsvSource({
    "get, GET k",
    "xread, XREAD BLOCK 0 STREAMS stream 0",
    "set, SET k other",
    "eval, EVAL return(1) 0",
    "blpop, BLPOP jobs 0",
    "blmove, BLMOVE jobs other LEFT LEFT 0",
    "script|flush, SCRIPT FLUSH",
    "acl|deluser, ACL DELUSER bob"
  })
  void aCommandThatWasTakenGetsTheUsualRefusal(String command, String request) {
    TestClient bob = bob(ALL);

    sendAfter("SETUSER bob -" + command, bob, request);

    assertEquals(noRight("bob", command), bob.reply());
    assertEquals(noRight("bob", command), bob.ask(request));
    assertNothingChanged();
  }

  @ParameterizedTest
  @ValueSource(strings = {"DELUSER bob", "SETUSER bob off"})
  void aUserCannotBringItselfBack(String change) {
    TestClient bob = bob(ALL);

    sendAfter(change, bob, "ACL SETUSER bob on nopass");

    assertTrue(bob.isClosedByServer());
    assertFalse(operator.ask("ACL LIST").contains("bob on"));
  }

  @Test
  void aRidingReadIsRefusedAndTheRightsThatRemainHold() {
    TestClient bob = bob(ALL);

    sendAfter("SETUSER bob resetkeys ~mine", bob, "GET k;SET mine 1;GET mine;KEYS *;DEL k");

    assertEquals("-NOPERM No permissions to access a key", bob.reply());
    assertEquals("+OK", bob.reply());
    assertEquals("1", bob.reply());
    assertEquals("[mine]", bob.reply());
    assertEquals("-NOPERM No permissions to access a key", bob.reply());
  }

  @ParameterizedTest
  @CsvSource({
    "SETUSER bob off, GET k",
    "SETUSER bob -get, GET k",
    "SETUSER bob off, SET k other",
    "SETUSER bob -set, SET k other"
  })
  void aTransactionIsRefused(String change, String request) {
    TestClient bob = bob(ALL);
    bob.ask("MULTI");
    bob.ask(request);

    sendAfter(change, bob, "EXEC");

    String reply = bob.reply();
    assertTrue(reply.matches("\\[?-NOPERM .*"), reply);
    assertNothingChanged();
  }

  @Test
  void aRepeatGetsTheFirstAnswerAndANewNumberIsRefused() {
    TestClient bob = bob(ALL);
    bob.ask("SYNOD SESSION OPEN");
    assertEquals(":1", bob.ask("SYNOD DO 1 INCR n"));

    sendAfter("SETUSER bob -incr", bob, "SYNOD DO 1 INCR n;SYNOD DO 2 INCR n");

    assertEquals(":1", bob.reply());
    assertEquals(noRight("bob", "incr"), bob.reply());
    assertEquals("1", operator.ask("GET n"));
  }

  @Test
  void theUserDefaultLosesARightWithItsFirstRecord() {
    TestClient client = connect();
    bob(ALL);
    assertEquals("+OK", client.ask("SET other 1"));

    sendAfter("SETUSER default -set", client, "SET k other");

    assertEquals(noRight("default", "set"), client.reply());
  }

  @Test
  void theFirstUserOfAStoreLimitsReadsAtOnce() {
    TestClient client = connect();
    assertEquals("secret", client.ask("GET k"));

    sendAfter("SETUSER default resetkeys ~jobs", client, "GET k;KEYS *");

    assertEquals("-NOPERM No permissions to access a key", client.reply());
    assertEquals("[jobs]", client.reply());
  }

  @Test
  void aLogOfTheLevelBeforeRefusesReadsToo() {
    startAtLevel(Level.OLDEST_SPOKEN);
    fill();
    TestClient bob = bob(ALL);
    assertEquals("+OK", operator.ask("EVAL return(redis.call('set','other','1')) 0"));

    sendAfter("DELUSER bob", bob, "GET k");

    assertEquals(NO_USER, bob.reply());
  }

  @Test
  void aUserThatCannotWriteWatchesAMissingKey() {
    assertEquals("+OK", bob("%R~* +@all -@write").ask("WATCH missing"));
  }

  @Test
  void noStoredUserLimitsTheUserRescue() {
    Access access = new Access(false, Optional.empty(), Optional.of("help"), Optional.empty());
    restartServer(
        ExampleSettings.of(limits(), ExampleSettings.monitoring(Duration.ZERO, true), access));
    operator.ask("ACL SETUSER rescue off");
    TestClient rescue = connectLocally();
    assertEquals("+OK", rescue.ask("AUTH rescue help"));

    assertEquals("+OK", rescue.ask("SET k other"));
    assertEquals("[k]", rescue.ask("KEYS k"));
  }
}
