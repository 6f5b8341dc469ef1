package synod.server.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import synod.server.SimulatedFixture;
import synod.server.TestClient;
import synod.tools.sim.net.Line;
import synod.tools.sim.script.Knob;
import synod.tools.sim.script.WorldSettings;

/** Sessions and outcomes belong to a user, while users, replicas and levels change. */
final class SessionOwnersTest extends SimulatedFixture {
  private static final Pattern UNKNOWN =
      Pattern.compile("-UNKNOWN session=(\\d+) number=(\\d+) .*");

  /** A command times out before a replica without a quorum hangs up. */
  @Override
  public WorldSettings worldSettings() {
    return threeReplicas().with(Knob.TIMEOUT, 300);
  }

  private void setUser(String rules) {
    assertEquals("+OK", ask(("ACL SETUSER " + rules).split(" ")));
  }

  private void addUser(String name) {
    setUser(name + " on nopass ~" + name + ":* +@all -@dangerous");
  }

  private TestClient logIn(String user, int replica) {
    TestClient client = connect(machine(replica), new Line(256 << 10, 64 << 10, 20, 0));
    assertEquals("+OK", client.ask("AUTH " + user + " any"));
    return client;
  }

  /** Session 1 has an answer with a value under the number 1. */
  private TestClient billingWithSession() {
    addUser("billing");
    addUser("shop");
    TestClient billing = logIn("billing", 2);
    billing.ask("SET billing:card 4111");
    assertEquals(":1", billing.ask("SYNOD SESSION OPEN"));
    assertEquals("4111", billing.ask("SYNOD DO 1 GETEX billing:card"));
    return billing;
  }

  private static void assertBegins(String beginning, String reply) {
    assertTrue(reply.startsWith(beginning), reply);
  }

  @Test
  void aSessionOutlastsChangesOfThePasswordAndTheRights() {
    billingWithSession();
    setUser("billing reset on >any ~billing:* ~more:* +@all -@dangerous");
    TestClient again = logIn("billing", 3);

    assertEquals(":2", again.ask("SYNOD SESSION RESUME 1"));
    assertEquals("4111", again.ask("SYNOD DO 1 GETEX billing:card"));
    assertEquals("[done, 4111]", again.ask("SYNOD OUTCOME 1 1"));
  }

  @Test
  void theSessionOfAClientWithoutALoginOutlastsTheFirstPassword() {
    assertEquals(":1", ask("SYNOD", "SESSION", "OPEN"));
    setUser("default resetpass >any -@dangerous");

    assertEquals(":1", logIn("default", 3).ask("SYNOD DO 1 1 INCR n"));
  }

  /** On EXPIRED the Java client opens another session. NOPERM would stop it. */
  @Test
  void aUserThatIsMadeAgainIsAnotherUser() {
    billingWithSession();
    assertEquals(":1", ask("ACL", "DELUSER", "billing"));
    addUser("billing");
    TestClient heir = logIn("billing", 3);

    assertBegins("-EXPIRED ", heir.ask("SYNOD SESSION RESUME 1"));
    assertBegins("-EXPIRED ", heir.ask("SYNOD OUTCOME 1 1"));
    assertEquals(":2", heir.ask("SYNOD SESSION OPEN"));
  }

  @Test
  void anOperatorUsesAnySessionAndLeavesNoValueInIt() {
    TestClient billing = billingWithSession();
    setUser("oncall on nopass ~* +@all -@dangerous +@operator");
    TestClient oncall = logIn("oncall", 3);
    oncall.ask("SET closed 4112");

    assertEquals("[done, 4111]", oncall.ask("SYNOD OUTCOME 1 1"));
    assertEquals("4112", oncall.ask("SYNOD DO 1 2 GETEX closed"));
    assertEquals("[done]", billing.ask("SYNOD OUTCOME 1 2"));
    assertBegins("-ANSWERLOST ", billing.ask("SYNOD DO 2 GETEX closed"));
    assertEquals("+OK", oncall.ask("SYNOD SESSION CLOSE 1"));
    assertEquals("[expired]", billing.ask("SYNOD OUTCOME 1 1"));
  }

  @Test
  void aReplicaWithoutAQuorumRepeatsAnAnswerOnlyToItsOwner() {
    TestClient billing = billingWithSession();
    String request = "SYNOD DO 1 2 EVAL return(redis.call('get','billing:card')) 0";
    assertEquals("4111", billing.ask(request));
    TestClient shop = logIn("shop", 2);
    shop.ask("GET shop:a");
    world.network().isolate(machine.self());

    billing.call(request.split(" "));
    shop.call(request.split(" "));

    assertEquals("4111", billing.reply());
    assertBegins("-UNKNOWN ", shop.reply());
  }

  /** The question for the outcome of a write that a cut-off replica could not send. */
  private String unknownWrite(TestClient client, String write) {
    world.network().isolate(machine.self());
    Matcher unknown = UNKNOWN.matcher(client.ask(write));
    assertTrue(unknown.matches());
    return "SYNOD OUTCOME " + unknown.group(1) + " " + unknown.group(2);
  }

  @Test
  void aUserSettlesItsUnknownWriteAtAnotherReplica() {
    String question = unknownWrite(billingWithSession(), "GETDEL billing:card");
    TestClient elsewhere = logIn("billing", 3);

    assertEquals("[not-done]", elsewhere.ask(question));
    world.calm();
    pass(30_000);
    assertEquals("[not-done]", elsewhere.ask(question));
    assertEquals("4111", elsewhere.ask("GET billing:card"));
  }

  @Test
  void anOlderLevelShowsValuesOnlyToAUserThatMayHaveThem() {
    startAtLevel(13);
    TestClient billing = billingWithSession();
    billing.ask("SYNOD DO 2 SET billing:a 1");
    billing.ask("SYNOD DO 3 EVAL return(redis.error_reply(redis.call('get','billing:card'))) 0");
    setUser("all on nopass ~* +@all -@dangerous");
    TestClient shop = logIn("shop", 3);

    assertEquals("[done]", shop.ask("SYNOD OUTCOME 1 1"));
    assertEquals("[done, +OK]", shop.ask("SYNOD OUTCOME 1 2"));
    assertEquals("[done, -ERR this user may not read the reason]", shop.ask("SYNOD OUTCOME 1 3"));
    assertBegins("-ANSWERLOST ", shop.ask("SYNOD DO 1 1 GETEX billing:card"));
    assertBegins("-FORGOTTEN ", shop.ask("SYNOD DO 1 1 SYNOD CALL 2 GETEX shop:a"));
    assertEquals("[done, 4111]", billing.ask("SYNOD OUTCOME 1 1"));
    assertEquals("[done, 4111]", logIn("all", 3).ask("SYNOD OUTCOME 1 1"));
    assertEquals("4111", logIn("billing", 3).ask("SYNOD DO 1 1 GETEX billing:card"));
    billing.ask("AUTH shop any");
    assertEquals("[done]", billing.ask("SYNOD OUTCOME 1 1"));
  }

  /** The replica sends the write, and hears nothing. */
  @ParameterizedTest
  @ValueSource(ints = {13, 14})
  void theValueOfAnUnknownWriteGoesOnlyToItsSender(int level) {
    startAtLevel(level);
    TestClient billing = billingWithSession();
    world.network().cut(machine(1).self(), machine.self());
    world.network().cut(machine(3).self(), machine.self());
    Matcher unknown = UNKNOWN.matcher(billing.ask("GETDEL billing:card"));
    assertTrue(unknown.matches());
    String question = "SYNOD OUTCOME " + unknown.group(1) + " " + unknown.group(2);
    TestClient shop = logIn("shop", 3);
    String refusal = level == 13 ? "[done]" : "-EXPIRED ";

    assertBegins(refusal, shop.ask(question));
    assertEquals(level == 13 ? "[done]" : "[done, 4111]", logIn("billing", 3).ask(question));
    world.calm();
    pass(30_000);
    assertBegins(refusal, shop.ask(question));
    assertEquals("[done, 4111]", billing.ask(question));
  }
}
