package synod.server.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import synod.base.Level;
import synod.server.SimulatedFixture;
import synod.server.TestClient;
import synod.tools.sim.net.Line;
import synod.tools.sim.script.WorldSettings;

/** What a client sees of {@code SYNOD IF}. {@code ConditionalTest} has its effects in the log. */
final class ConditionalRequestsTest extends SimulatedFixture {
  private static final String CREATE = "SYNOD IF VERSION n 0 THEN 2 INCR n ELSE 2 GET n";

  private TestClient client;

  @Override
  public WorldSettings worldSettings() {
    return threeReplicas();
  }

  @BeforeEach
  void connectClient() {
    client = connect();
  }

  private TestClient connectElsewhere() {
    return connect(machine(3), new Line(256 << 10, 64 << 10, 20, 0));
  }

  private static void assertContains(String part, String reply) {
    assertTrue(reply.contains(part), reply);
  }

  @Test
  void itNeedsNoSessionAndRunsInATransactionToo() {
    assertEquals("[:1, [:1]]", client.ask(CREATE));
    client.ask("MULTI");
    client.ask(CREATE);
    client.ask("DEL n");
    client.ask(CREATE);
    client.ask("SYNOD IF THEN 2 INCR n 3 HGET n f");

    assertContains("[[:0, [1]], :1, [:1, [:1]], -WRONGTYPE", client.ask("EXEC"));
    assertEquals("1", client.ask("GET n"));
  }

  @Test
  void aRetryAtAnotherReplicaGetsTheFirstBranch() {
    client.ask("SYNOD SESSION OPEN");
    tap.loseNextAnswer(true);
    assertContains("-UNKNOWN", client.ask("SYNOD DO 1 1 " + CREATE));
    TestClient there = connectElsewhere();

    assertEquals("[:1, [:1]]", there.ask("SYNOD DO 1 1 " + CREATE));
    assertContains("-OTHERCOMMAND", there.ask("SYNOD DO 1 1 " + CREATE + " 2 GET m"));
    assertEquals("[:0, [1]]", there.ask("SYNOD DO 1 2 " + CREATE));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "VALUE secret x THEN 2 INCR n",
        "THEN 2 INCR n ELSE 2 GET secret",
        "THEN 2 INCR n ELSE 2 DEL n",
        "THEN 2 INCR n ELSE 3 SYNOD TOKEN secret",
        "THEN 2 INCR n ELSE 3 PUBLISH news x"
      })
  void theReplicaRefusesMissingRightsBeforeTheLog(String request) {
    client.ask("ACL SETUSER app on nopass ~n +@all -del");
    client.ask("AUTH app any");
    long logged = loggedCommands();

    assertContains("-NOPERM", client.ask("SYNOD IF " + request));
    client.ask("MULTI");
    assertContains("-NOPERM", client.ask("SYNOD IF " + request));
    client.ask("DISCARD");
    assertEquals(logged, loggedCommands());
    client.ask("SYNOD SESSION OPEN");
    assertContains("-NOPERM", client.ask("SYNOD DO 1 SYNOD IF " + request));
    assertEquals("[:1, [:1]]", client.ask(CREATE));
  }

  @Test
  void aRightThatIsLostOnTheWayToTheLogRefusesTheWholeRequest() {
    client.ask("ACL SETUSER app on nopass ~* +@all");
    client.ask("AUTH app any");
    tap.hold();
    client.call(CREATE.split(" "));
    assertEquals("+OK", connectElsewhere().ask("ACL SETUSER app -get"));
    tap.releaseAll();

    assertContains("-NOPERM", client.reply());
    assertEquals(":0", client.ask("EXISTS n"));
  }

  @Test
  void aPauseHoldsIt() {
    assertEquals("+OK", connectElsewhere().ask("CLIENT PAUSE 5000 WRITE"));
    client.call(CREATE.split(" "));
    pass(2_000);

    assertFalse(client.hasReply());
    assertEquals("[:1, [:1]]", client.reply());
  }

  @Test
  void theLogPostponesOneThatArrivesDuringAPause() {
    tap.hold();
    client.call(CREATE.split(" "));
    assertEquals("+OK", connectElsewhere().ask("CLIENT PAUSE 5000 WRITE"));
    tap.releaseAll();

    assertEquals(":0", ask("EXISTS", "n"));
    assertFalse(client.hasReply());
    assertEquals("[:1, [:1]]", client.reply());
  }

  @Test
  void aWatchGetsABranchAsOneGroupAndNothingOfAFailedOne() {
    TestClient watcher = connectElsewhere();
    watcher.ask("SYNOD WATCH PREFIX k MARKS");
    client.ask("SYNOD IF THEN 3 SET k0 x 2 INCR k0");
    client.ask("SYNOD IF THEN 3 SET k1 x 3 SET k2 y");
    long version = Long.parseLong(client.ask("SYNOD VERSIONS k1").replaceAll("\\D", ""));

    assertEquals("[set, k1, :" + version + ", x]", watcher.reply());
    assertEquals("[set, k2, :" + version + ", y]", watcher.reply());
    assertContains("mark", watcher.reply());
  }

  @Test
  void theCommandsOfABranchWakeWaitersAndNotifyUnderTheirOwnNames() {
    TestClient worker = waiting("BLPOP", "jobs", "0");
    TestClient listener = connect();
    listener.ask("SUBSCRIBE __keyspace@0__:jobs");

    client.ask("SYNOD IF VERSION jobs 0 THEN 3 RPUSH jobs one");

    assertEquals("[jobs, one]", worker.reply());
    assertContains("rpush", listener.reply());
  }

  @Test
  void aTrackingClientHearsOfAKeyThatABranchHasRead() {
    client.ask("HELLO 3");
    client.ask("CLIENT TRACKING ON");
    client.ask("SYNOD IF THEN 2 GET cached");

    connectElsewhere().ask("SET cached new");

    assertContains("invalidate", client.reply());
  }

  @Test
  void aComparedKeyHasTheLimitOfKeys() {
    String key = "k".repeat(limits().maxKeyBytes() + 1);

    assertContains("-ERR", ask("SYNOD", "IF", "VERSION", key, "0", "THEN"));
  }

  @Test
  void theSlowLogShowsTheBranchesButNoPassword() {
    client.ask("CONFIG SET slowlog-log-slower-than 0");
    client.ask("SYNOD IF THEN 2 AUTH secret");
    client.ask("SYNOD IF VERSION a 0 THEN 2 GET a ELSE 4 CONFIG SET requirepass secret");
    client.ask("SYNOD IF 2 AUTH secret");
    client.ask("SYNOD IF VALUE a b THEN 2 GET a ELSE 2 GET visible");

    String shown = client.ask("SLOWLOG GET 100");

    assertFalse(shown.contains("secret"), shown);
    assertContains("visible", shown);
  }

  @Test
  void theLevelBeforeAsksToFinishTheUpgrade() {
    startAtLevel(Level.COORDINATION - 1);

    assertContains("upgrade finish", connect().ask(CREATE));
  }
}
