package synod.server.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import synod.base.Bytes;
import synod.server.SimulatedFixture;
import synod.server.TestClient;
import synod.store.log.Command;
import synod.store.log.Command.CallLimits;
import synod.store.log.Command.SessionRequest;
import synod.store.log.CommandId;
import synod.store.log.Outcome;
import synod.tools.sim.net.Line;
import synod.tools.sim.script.WorldSettings;

/** Transactions come again through a replica with other limits. */
final class NumberedTransactionsTest extends SimulatedFixture {
  private TestClient here;
  private TestClient there;

  @Override
  public WorldSettings worldSettings() {
    return threeReplicas();
  }

  @BeforeEach
  void connectBoth() {
    here = connect();
    there = connect(machine(3), new Line(256 << 10, 64 << 10, 20, 0));
    assertEquals(":1", here.ask("SYNOD SESSION OPEN"));
  }

  private static String exec(TestClient client, int number, String... commands) {
    assertEquals("+OK", client.ask("MULTI"));
    Stream.of(commands).forEach(client::ask);
    return client.ask("SYNOD DO 1 " + number + " EXEC");
  }

  private static String call(TestClient client, int number, String... commands) {
    return client.ask(SynodCallTest.request(number, commands));
  }

  private static void assertBegins(String beginning, String reply) {
    assertTrue(reply.startsWith(beginning), reply);
  }

  private void limitHere(String rules) {
    assertEquals("+OK", ask(("ACL SETUSER app on nopass ~* +@all " + rules).split(" ")));
    assertEquals("+OK", here.ask("AUTH app any"));
  }

  @Test
  void everyReplicaGivesTheFirstAnswer() {
    for (TestClient client : List.of(here, here, there)) {
      assertEquals("[:1, :2]", exec(client, 1, "INCR n", "INCR n"));
      assertEquals("[2]", exec(client, 2, "GET n"));
      assertEquals("[:3, default, 3]", call(client, 9, "INCR n", "ACL WHOAMI", "GET n"));
    }
    assertEquals("3", here.ask("GET n"));
  }

  @Test
  void anUnknownOutcomeNamesTheNumberOfTheClient() {
    tap.loseNextAnswer(true);
    assertBegins("-UNKNOWN session=1 number=4 ", call(here, 4, "INCR n"));
    assertEquals("[:1]", call(there, 4, "INCR n"));

    tap.endWith(Outcome.NotDone.of(Outcome.Cause.NO_LEADER));
    assertBegins("-UNKNOWN session=1 number=4 ", exec(here, 4, "INCR n"));
  }

  @Test
  void aChangeOfAWatchedKeyIsFinal() {
    here.ask("WATCH n");
    there.ask("SET n 5");

    String first = exec(here, 1, "INCR n");

    assertTrue(first.contains("nil"), first);
    assertEquals(first, exec(there, 1, "INCR n"));
    assertEquals("5", here.ask("GET n"));
  }

  @Test
  void aRefusedRepeatDoesNotDenyTheFirstCopy() {
    exec(there, 1, "INCR n", "GET n");
    call(there, 2, "INCR n", "ACL WHOAMI");
    limitHere("-incr");

    assertEquals("[:1, 1]", exec(here, 1, "INCR n", "GET n"));
    assertEquals("[:2, app]", call(here, 2, "INCR n", "ACL WHOAMI"));
    assertBegins("-ANSWERLOST ", exec(here, 2, "INCR n", "ACL WHOAMI"));
    assertBegins("-FORGOTTEN ", here.ask("SYNOD DO 1 EXEC"));
    assertBegins("-FORGOTTEN ", call(here, 2, "SET k " + "v".repeat(MIB + 1)));
  }

  @Test
  void aRefusalIsFinalAtEveryReplica() {
    limitHere("-incr");

    for (TestClient client : List.of(here, there)) {
      assertBegins("-NOPERM ", call(client, 1, "SET k v", "INCR n"));
      assertBegins("-EXECABORT ", exec(client, 2, "SET k v", "INCR n"));
    }
    assertEquals(":0", here.ask("DBSIZE"));
    assertBegins("-OTHERCOMMAND ", call(there, 1, "SET k v"));
  }

  @Test
  void nobodyReadsAnAnswerThatItCouldNotAskFor() {
    there.ask("SET b secret");
    assertEquals("[secret]", call(there, 1, "GETDEL b"));
    limitHere("resetkeys ~a -synod|outcome");

    assertBegins("-OTHERCOMMAND ", call(here, 1, "GETDEL a"));
    assertBegins("-ANSWERLOST ", call(here, 1, "GETDEL b"));
    assertBegins("-ANSWERLOST ", exec(here, 1, "GETDEL b"));
  }

  @Test
  void anAnswerOfAnotherShapeBelongsToAnotherCommand() {
    here.ask("SYNOD DO 1 GETDEL missing");
    call(here, 2, "INCR n");

    assertBegins("-OTHERCOMMAND ", call(here, 1, "INCR n"));
    assertBegins("-OTHERCOMMAND ", exec(here, 2, "INCR n", "INCR n"));
  }

  private void startWithSession(int level) {
    startAtLevel(level);
    connectBoth();
  }

  @ParameterizedTest
  @CsvSource({"13, -FORGOTTEN", "14, -OTHERCOMMAND"})
  void anotherTransactionOfTheSameLengthGetsAnError(int level, String error) {
    startWithSession(level);
    assertEquals("[+OK]", call(here, 1, "SET a 1"));

    for (String other : List.of("SET b 2", "SET a 2", "SET a 1 NX")) {
      assertBegins(error, call(there, 1, other));
      assertBegins(error, exec(there, 1, other));
    }
    assertBegins(error, exec(there, 1, "NONSENSE"));
    limitHere("-append");
    assertBegins(error, call(here, 1, "APPEND a 1"));
    assertBegins(error, exec(here, 1, "APPEND a 1"));
    there.ask("SELECT 1");
    assertBegins(error, call(there, 1, "SET a 1"));
    assertEquals("[a]", here.ask("KEYS *"));
  }

  @ParameterizedTest
  @ValueSource(ints = {13, 14})
  void aRequestThatIsTooLargeToReadGetsNoSavedAnswer(int level) {
    startWithSession(level);
    String large = "SET b " + "v".repeat(MIB + 1);
    assertEquals("+OK", here.ask("SYNOD DO 1 SET a 1"));
    assertEquals("[+OK]", call(here, 2, "SET a 1"));

    assertBegins("-FORGOTTEN ", here.ask("SYNOD DO 1 " + large));
    assertBegins("-FORGOTTEN ", call(here, 2, large));
    assertBegins("-FORGOTTEN ", exec(here, 2, large));
  }

  @Test
  void theCommandsOfTheServerCountToo() {
    assertEquals("[:1, default]", call(here, 1, "INCR n", "ACL WHOAMI"));

    assertEquals("[:1, default]", exec(there, 1, "incr n", "ACL WHOAMI"));
    assertBegins("-OTHERCOMMAND ", call(here, 1, "INCR n"));
    assertBegins("-OTHERCOMMAND ", call(here, 1, "ACL WHOAMI", "INCR n"));
    assertBegins("-OTHERCOMMAND ", exec(here, 1, "INCR n", "ACL USERS"));
  }

  /** The first copy was hashed with the limits of a replica that was short of memory. */
  @ParameterizedTest
  @ValueSource(ints = {13, 14})
  void aRepeatFindsTheAnswerThatAnOlderReplicaHasSaved(int level) {
    startWithSession(level);
    here.ask("SET n 1");
    CallLimits full = new CallLimits(limits().maxKeyBytes(), limits().maxValueBytes(), false);
    List<List<Bytes>> delete = List.of(List.of(Bytes.utf8("DEL"), Bytes.utf8("n")));
    Command first = new Command.Transaction(List.of(), delete, full);
    write(new SessionRequest.Execute(new Command.Numbered(new CommandId(1, 1, 0), first)));

    assertEquals("[:1]", call(here, 1, "DEL n"));
    assertBegins("-FORGOTTEN ", call(here, 1, "DEL m"));
  }

  @Test
  void aRefusedExecEndsItsTransaction() {
    assertBegins("-ERR a command's number", exec(here, 0, "INCR n"));
    assertBegins("-ERR 'select' is not allowed", exec(here, 1, "INCR n", "SELECT 1"));
    assertEquals("-ERR EXEC without MULTI", here.ask("SYNOD DO 1 EXEC"));
    limitHere("-exec");
    assertBegins("-NOPERM ", exec(here, 2, "INCR n"));
    limitHere("-synod|do");
    assertBegins("-EXECABORT ", exec(here, 3, "INCR n"));
    assertEquals("nil", here.ask("GET n"));
  }
}
