package synod.server.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import synod.base.Level;
import synod.server.SimulatedFixture;
import synod.server.TestClient;
import synod.store.log.Outcome;

/** What {@code MULTI} takes, and what {@code WATCH} notices. */
final class QueuedCommandsTest extends SimulatedFixture {
  private static final String ABORTED =
      "-EXECABORT Transaction discarded because of previous errors.";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "multi; client setname a; incr n; client getname; incr n; exec | [+OK, :1, a, :2]",
        "multi; wait 0 0; config get none; acl whoami; exec            | [:0, [], default]",
        "multi; acl setuser u; acl users; exec                         | [+OK, [default, u]]",
        "multi; select 1; client setname a; set k 1; exec; get k       | 1",
        "multi; client setname a; discard; client getname              | nil",
        "watch n; incr n; multi; client setname a; exec; client getname | nil",
        "multi; incr n; xgroup create s; exec                          | " + ABORTED,
        "multi; incr n; client nothing; exec                           | " + ABORTED,
        "multi; incr n; client reply off; exec                         | " + ABORTED,
        "multi; incr n; subscribe c; exec                              | " + ABORTED,
        "multi; incr n; exec now; get n                                | nil"
      })
  void runsTheCommandsOfTheServerInTheirPlaces(String requests, String last) {
    TestClient client = connect();
    assertEquals(last, ask(client, requests));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "multi; info keyspace; del a; exec                            | keys=2",
        "multi; strlen a; info keyspace; del a; info keyspace; exec   | keys=2 keys=1",
        "multi; client setname n; info keyspace; del a; exec          | keys=2",
        "multi; info keyspace; eval redis.call('del','a') 0; exec     | keys=2",
        "multi; select 1; info keyspace; flushall; exec               | keys=2",
        "watch a; del a; multi; info keyspace; del b; exec            | ''",
        "multi; acl setuser old; acl users; del a; exec               | old",
        "multi; client setname old; client list; del a; exec          | old",
        "synod session open; multi; info keyspace; del a; synod do 1 exec          | keys=2",
        "synod session open; synod do 1 synod call 2 info keyspace 2 del a         | keys=2"
      })
  void aQuestionSeesTheStateAtItsPlace(String requests, String seen) {
    TestClient client = connect();
    ask(client, "mset a old b 1");

    String reply = ask(client, requests);

    Stream<MatchResult> found = Pattern.compile("keys=\\d|\\bold\\b").matcher(reply).results();
    assertEquals(seen, found.map(MatchResult::group).collect(Collectors.joining(" ")), reply);
  }

  @Test
  void aTransactionWhoseQuestionGetsNoQuorumChangesNothing() {
    TestClient client = connect();
    ask(client, "multi; info keyspace; incr n");
    tap.endWith(Outcome.NotDone.of(Outcome.Cause.NO_QUORUM));

    assertTrue(ask(client, "exec").startsWith("-BUSY"));
    tap.resume();
    assertEquals("nil", ask(client, "get n"));
  }

  @Test
  void aLeadingQuestionLeavesTheReadsOfItsTransactionTracked() {
    TestClient client = connect();
    ask(client, "hello 3; client tracking on optin; client caching yes");
    ask(client, "multi; info keyspace; get a; incr n; exec");

    ask("SET", "a", "1");

    assertEquals("push[invalidate, [a]]", client.reply());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "set k 1; del k               | nil array",
        "rpush k a; lpop k; watch k   | nil array",
        "set k 1; flushall            | nil array",
        "set j 1; rename j k; move k 1 | nil array",
        "watch k; del k; flushall     | []",
        "set j 1; del j               | []",
        "select 1; set k 1; del k     | []"
      })
  void noticesAKeyThatCameAndWent(String meanwhile, String reply) {
    TestClient client = connect();
    TestClient other = connect();
    ask(client, "watch k");
    ask(other, meanwhile);

    assertEquals(reply, ask(client, "multi; exec"));
  }

  @Test
  void theOldestMissingKeyIsForgottenAndItsTransactionFails() {
    TestClient client = connect();
    TestClient other = connect();
    ask(client, "watch k");
    for (int batch = 0; batch < 17; batch++) {
      int first = 1000 * batch;
      Stream<String> keys = IntStream.range(first, first + 1000).mapToObj(Integer::toString);
      write(Stream.concat(Stream.of("watch"), keys).toArray(String[]::new));
    }

    assertEquals("nil array", ask(client, "multi; exec"));
    assertEquals("[]", ask(other, "watch k; multi; exec"));
  }

  @Test
  void aCommandOfTheServerNeedsItsRightAtExecToo() {
    TestClient client = connect();
    TestClient admin = connect();
    ask(admin, "acl setuser u on nopass +@all");
    ask(client, "auth u any; multi; acl setuser u allkeys");
    ask(admin, "acl setuser u -acl");

    assertTrue(ask(client, "exec").startsWith("[-NOPERM ACLs rules changed"));
  }

  /** Returns the last reply. */
  private static String ask(TestClient client, String requests) {
    String reply = "";
    for (String request : requests.split("; ", -1)) {
      reply = client.call(request.split(" ", -1)).reply();
    }
    return reply;
  }

  @Test
  void aCommandThatTheLogDoesNotKnowYetAbortsItsTransaction() {
    startAtLevel(Level.VERSION_OFFSET - 1);
    TestClient client = connect();
    client.call("SET", "k", "v").reply();
    client.call("MULTI").reply();

    assertTrue(client.call("SYNOD", "FENCE", "7").reply().contains("'upgrade finish'"));
    assertEquals("+QUEUED", client.call("UNWATCH").reply());
    assertEquals("+QUEUED", client.call("DEL", "k").reply());

    assertTrue(client.call("EXEC").reply().startsWith("-EXECABORT"));
    assertEquals("v", client.call("GET", "k").reply());
  }
}
