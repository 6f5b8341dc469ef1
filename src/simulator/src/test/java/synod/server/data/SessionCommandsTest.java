package synod.server.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import synod.server.SimulatedFixture;
import synod.server.TestClient;
import synod.store.log.Outcome;
import synod.tools.sim.script.Knob;
import synod.tools.sim.script.WorldSettings;

/** Commands that a client numbers in a session are executed once. */
final class SessionCommandsTest extends SimulatedFixture {
  private int protocol = 2;

  @Override
  public WorldSettings worldSettings() {
    return super.worldSettings().with(Knob.SESSION_COUNT, 4);
  }

  @Override
  public TestClient connect() {
    TestClient client = super.connect();
    client.ask("HELLO " + protocol);
    return client;
  }

  /** The reply without the signs of its types. */
  private static String synod(TestClient client, String line) {
    return client.ask("SYNOD " + line).replaceAll("(^|, )[-+:]", "$1");
  }

  private static String error(TestClient client, String line) {
    String reply = client.ask("SYNOD " + line);
    assertTrue(reply.startsWith("-"), reply);
    return reply.substring(1);
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  void executesACommandOnceOverSeveralConnections(int spoken) {
    protocol = spoken;
    TestClient first = connect();
    assertEquals("1", synod(first, "SESSION OPEN"));
    assertEquals("1", synod(first, "DO 1 INCR n"));
    assertEquals("OK", synod(first, "DO 2 SET k v"));
    assertEquals("nil", synod(first, "DO 3 SET k w NX"));

    TestClient second = connect();
    assertEquals("1", synod(second, "DO 1 1 INCR n"));
    assertEquals("4", synod(second, "SESSION RESUME 1"));
    assertEquals("2", synod(second, "DO 4 INCR n"));
    assertEquals("OK", synod(second, "do 2 set k v"));

    assertEquals("2", second.ask("GET n"));
    assertEquals("v", second.ask("GET k"));
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  void answersWhetherACommandWasDoneNotDoneOrHasExpired(int spoken) {
    protocol = spoken;
    TestClient client = connect();
    synod(client, "SESSION OPEN");
    synod(client, "DO 1 INCR n");
    synod(client, "DO 2 SET k v");
    synod(client, "DO 3 GETDEL k");
    assertTrue(error(client, "DO 4 INCRBY n x").startsWith("ERR "), "done, and nothing changed");
    client.ask("SET text v");
    error(client, "DO 5 INCR text");

    assertEquals("[done, 1]", synod(client, "OUTCOME 1 1"));
    assertEquals("[done, OK]", synod(client, "OUTCOME 1 2"));
    assertEquals("[done, v]", synod(client, "OUTCOME 1 3"));
    assertTrue(synod(client, "OUTCOME 1 4").startsWith("[done, ERR "));
    assertEquals("[not-done]", synod(client, "OUTCOME 1 6"));
    assertTrue(synod(client, "OUTCOME 1 5").startsWith("[done, ERR "));
    assertEquals("[expired]", synod(client, "OUTCOME 9 1"));
    assertTrue(error(client, "DO 6 INCR n").startsWith("NOTDONE "));
    assertEquals("1", client.ask("GET n"));
  }

  @Test
  void aPipelineThatBeginsWithOpenIsInTheSessionThatItOpens() {
    String requests = "SESSION OPEN;DO 1 INCR n;DO 1 INCR n;SESSION RESUME 1;DO 2 INCR n";

    TestClient client =
        connect().send("SYNOD " + requests.replace(";", "\r\nSYNOD ") + "\r\nGET n\r\n");

    List.of(":1", ":1", ":1", ":2", ":2", "2")
        .forEach(reply -> assertEquals(reply, client.reply()));
  }

  @ParameterizedTest
  @CsvSource({
    "DO 1 GET k,                   ERR SYNOD DO is for commands that change the store",
    "DO 1 SYNOD DO 2 SET k v,      ERR SYNOD DO does a command of the store",
    "DO 1 SYNOD OUTCOME 1 1,       ERR SYNOD DO does a command of the store",
    "DO 1 SYNOD STATUS,            ERR SYNOD DO is for commands that change the store",
    "DO 1 NONSENSE k,              ERR unknown command 'NONSENSE'",
    "DO 1 SET k,                   ERR wrong number of arguments for 'set' command",
    "DO 0 INCR k,                  ERR a command's number is 1 to 2^53",
    "DO 9007199254740993 INCR k,   ERR a command's number is 1 to 2^53",
    "DO x INCR k,                  ERR value is not an integer or out of range",
    "DO 1,                         ERR wrong number of arguments for 'synod|do' command",
    "DO 1 5,          ERR SYNOD DO [session] number [ACKED below] [AFTER earlier] command...",
    "DO 1 5 AFTER 5 INCR k,        ERR AFTER needs a number below that of the command",
    "DO 1 5 AFTER 4 INCR k,        BUSY the commands before this one",
    "DO 1 5 ACKED 6 INCR k,        ERR a number that is not answered yet cannot be acknowledged",
    "DO 9 1 INCR k,                EXPIRED ",
    "DO -1 1 INCR k,               ERR value is not an integer or out of range",
    "SESSION RESUME 9,             EXPIRED ",
    "SESSION RESUME,               ERR SYNOD SESSION OPEN | RESUME id | CLOSE id",
    "SESSION NONSENSE 1,           ERR SYNOD SESSION OPEN | RESUME id | CLOSE id",
    "OUTCOME 1 0,                  ERR a command's number is 1 to 2^53",
    "OUTCOME 3298534883329 1,      BUSY ",
  })
  void refusesInvalidRequestsWithoutEffect(String line, String says) {
    TestClient client = connect();
    synod(client, "SESSION OPEN");

    String error = error(client, line.strip());

    assertTrue(error.startsWith(says.strip()), error);
    assertEquals(":0", client.ask("DBSIZE"));
  }

  @Test
  void requiresASessionForANumber() {
    TestClient client = connect();

    assertTrue(error(client, "DO 1 INCR n").startsWith("ERR no session on this connection"));

    synod(client, "SESSION OPEN");
    assertEquals("1", synod(client, "DO 1 INCR n"));
    synod(client, "SESSION CLOSE 1");
    assertTrue(error(client, "DO 2 INCR n").startsWith("EXPIRED "));
  }

  @Test
  void evictsTheIdlestSessionAndShowsTheirNumber() {
    TestClient client = connect();
    for (int id = 1; id <= 5; id++) {
      assertEquals("" + id, synod(client, "SESSION OPEN"));
    }

    assertTrue(error(client, "DO 1 1 INCR n").startsWith("EXPIRED "));
    assertEquals("1", synod(client, "DO 2 1 INCR n"));
    assertTrue(client.ask("INFO clients").contains("sessions:4"));
    assertTrue(synod(client, "STATUS").contains("sessions, 4,"));
    assertTrue(
        synod(client, "METRICS").lines().anyMatch(line -> line.matches("synod_sessions.* 4")));
  }

  @Test
  void aHighLimitReachesTheLog() {
    startAnew(worldSettings().with(Knob.SESSION_COUNT, 100_000));

    assertEquals(100_000, replica.sessionLimits().maxSessions());
  }

  @Test
  void expiresSessionsByTheTimeOfTheLog() {
    TestClient client = connect();
    for (int i = 1; i <= replica.sessionLimits().maxSessions(); i++) {
      synod(client, "SESSION OPEN");
    }
    synod(client, "DO 1 INCR n");

    pass(replica.sessionLimits().timeoutMs() + 100);

    assertTrue(error(client, "DO 1 INCR n").startsWith("EXPIRED "));
    assertEquals("1", client.ask("GET n"));
    synod(client, "SESSION OPEN");
  }

  @Test
  void forgetsAcknowledgedCommands() {
    TestClient client = connect();
    synod(client, "SESSION OPEN");
    synod(client, "DO 1 INCR n");
    assertEquals("2", synod(client, "DO 2 ACKED 2 INCR n"));

    assertTrue(error(client, "DO 1 INCR n").startsWith("FORGOTTEN "));
    assertEquals("2", synod(client, "DO 1 2 ACKED 1 INCR n"));
    assertTrue(error(client, "DO 2 INCR other").startsWith("OTHERCOMMAND "));
    assertEquals("[expired]", synod(client, "OUTCOME 1 1"));
  }

  @Test
  void anUnknownOutcomeNamesTheClientsOwnSessionAndNumber() {
    TestClient client = connect();
    tap.endWith(new Outcome.Unknown(99, 7, "no answer in time"));

    assertEquals("UNKNOWN session=5 number=3 no answer in time", error(client, "DO 5 3 INCR n"));
    assertEquals("UNKNOWN session=5 number=3 no answer in time", error(client, "OUTCOME 5 3"));
    assertEquals("-UNKNOWN session=99 number=7 no answer in time", client.ask("INCR n"));
  }

  @Test
  void executesACompareAndSetOnce() {
    TestClient client = connect();
    synod(client, "SESSION OPEN");

    String version = synod(client, "DO 1 SYNOD CAS k 0 v");

    assertEquals(version, synod(client, "DO 1 SYNOD CAS k 0 v"));
    assertEquals("[done, " + version + "]", synod(client, "OUTCOME 1 1"));
    assertEquals("v", client.ask("GET k"));
    assertEquals("nil", client.ask("GET none"));
  }

  @Test
  void storesArbitraryBytes() {
    TestClient client = connect();
    String bytes = "\0\u00ff\r\n";
    synod(client, "SESSION OPEN");

    client.call("SYNOD", "DO", "1", "SET", "k", bytes).reply();

    assertEquals(bytes, client.ask("GET k"));
  }
}
