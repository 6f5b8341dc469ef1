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

/** A numbered command comes again after rights or limits have changed. */
final class RepeatsTest extends SimulatedFixture {
  private TestClient admin;
  private TestClient app;

  /** Both are in session 1. */
  @BeforeEach
  void connectBoth() {
    admin = connect();
    app = connect();
    assertEquals(":1", admin.ask("SYNOD SESSION OPEN"));
    admin.ask("ACL SETUSER app on nopass ~* &* +@all");
    assertEquals("+OK", app.ask("AUTH app any"));
    app.ask("SYNOD SESSION RESUME 1");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "HINCRBY h f 1",
        "INCR n",
        "APPEND k v",
        "SADD s a",
        "SYNOD LOCK l me PX 60000",
        "EVAL return(redis.call('incr','n')) 0"
      })
  void aRepeatGetsTheFirstAnswerWhateverTheUserMayDoNow(String command) {
    String first = app.ask("SYNOD DO 1 " + command);
    assertTrue(first.startsWith(":"), first);

    for (String rights : List.of("-flushall", "~other", "-@write +synod", "+@all ~*")) {
      assertEquals("+OK", admin.ask("ACL SETUSER app resetkeys " + rights));

      assertEquals(first, app.ask("SYNOD DO 1 " + command), rights);
    }
    assertEquals("[done, " + first + "]", admin.ask("SYNOD OUTCOME 1 1"));
  }

  @Test
  void aRefusalIsFinal() {
    admin.ask("ACL SETUSER app -set");
    String refusal = app.ask("SYNOD DO 1 SET k v");
    assertTrue(refusal.startsWith("-NOPERM "), refusal);

    admin.ask("ACL SETUSER app +set");

    assertEquals(refusal, app.ask("SYNOD DO 1 SET k v"));
    assertEquals("nil", admin.ask("GET k"));
    assertEquals("[not-done]", admin.ask("SYNOD OUTCOME 1 1"));
    assertEquals("+OK", app.ask("SYNOD DO 2 SET k v"));
  }

  /** Sessions have small ids, which anybody can guess. */
  @ParameterizedTest
  @CsvSource({
    "GETDEL b, -ANSWERLOST",
    "GETDEL a, -OTHERCOMMAND",
    "SET b x,  -OTHERCOMMAND",
  })
  void nobodyReadsAnAnswerThatItCouldNotAskFor(String guess, String reply) {
    admin.ask("SET b secret");
    assertEquals("secret", admin.ask("SYNOD DO 1 GETDEL b"));
    admin.ask("ACL SETUSER app resetkeys ~a -synod|outcome");

    String told = app.ask("SYNOD DO 1 " + guess);

    assertTrue(told.startsWith(reply + " "), told);
  }

  /**
   * Another replica took the first copy, and takes longer keys and values. This one drops a long
   * value unread, so it cannot tell the repeat from another command.
   */
  @ParameterizedTest
  @CsvSource({"65, 1, :1$", "1, 1048577, -FORGOTTEN .*"})
  void aRepeatIsNotDeniedThoughThisReplicaTakesNoSuchCommand(int key, int value, String reply) {
    String arguments = "APPEND " + "k".repeat(key) + " " + "v".repeat(value);
    List<Bytes> append = Stream.of(arguments.split(" ")).map(Bytes::utf8).toList();
    Command.Numbered first =
        new Command.Numbered(new CommandId(1, 1, 0), new Command.Call(append, CallLimits.NONE));
    write(new SessionRequest.Execute(first));

    String told = app.ask("SYNOD DO 1 " + arguments);
    assertTrue(told.matches(reply), told);
    assertEquals("[done, :" + value + "]", app.ask("SYNOD OUTCOME 1 1"));

    String refusal = app.ask("SYNOD DO 2 " + arguments);
    assertTrue(refusal.startsWith("-ERR "), refusal);
    assertEquals("[not-done]", admin.ask("SYNOD OUTCOME 1 2"));
  }

  @Test
  void aReplicaThatCannotAskTheLogDoesNotDenyAnEarlierCopy() {
    Outcome.NotDone refusal = Outcome.NotDone.of(Outcome.Cause.NO_LEADER);
    tap.endWith(refusal);

    assertEquals("-UNKNOWN session=1 number=1 " + refusal.error(), app.ask("SYNOD DO 1 INCR n"));
    assertEquals("-" + refusal.error(), app.ask("INCR n"));
  }
}
