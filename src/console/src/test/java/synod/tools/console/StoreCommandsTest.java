package synod.tools.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import synod.fixtures.Waits;
import synod.tools.console.cluster.ClusterStatus;
import synod.tools.console.remote.Daemon;
import synod.tools.console.store.Words;

/** Lines that are no command of the console go to the store. */
final class StoreCommandsTest extends StoreFixture {
  @Test
  void printsRepliesLikeRedisCli() {
    assertEquals(
        """
        OK
        "a\\n\\x1b\\xff\\""
        (integer) 1
        1) "0"
        2) 1) "f"
           2) "v"
        (nil)
        (empty array)\
        """,
        ok(
            "set a \"a\\n\\x1b\\xff\\\"\"",
            "redis get a",
            "HSET h f v",
            "hscan h 0",
            "lpop l",
            "hkeys l"));
    assertTrue(ok("mget 1 2 3 4 5 6 7 8 9 10").endsWith("\n 9) (nil)\n10) (nil)"));
    assertTrue(ok("info server").startsWith("# Server\n"));
    assertEquals("\\x1b[31m", ok("eval 'return {ok=ARGV[1]}' 0 \"\\x1b[31m\""));
    fails("lpush a 1", "(error) WRONGTYPE");
  }

  @Test
  void endsAPauseOfAllCommands() {
    ok("client setname operator", "select 1", "client pause 3600000 all");

    assertEquals("OK", ok("client unpause"));
    assertEquals("\"operator\"", ok("client getname"));
  }

  @ParameterizedTest
  @CsvSource({"write, true", "all, false"})
  void theStatusAsksForAttentionDuringAPause(String mode, boolean mayAskForImports)
      throws IOException {
    assertFalse(ClusterStatus.query(List.of(address)).printTo(screen, replica -> false));
    other("client", "pause", "3600000", mode);

    assertTrue(
        ClusterStatus.query(List.of(address))
            .printTo(
                screen,
                replica -> {
                  assertTrue(mayAskForImports);
                  return false;
                }));
  }

  @Test
  void printsTheTypesOfResp3() {
    ok("hset h f v", "sadd s m", "zadd z 1.5 m", "hello 3", "unsubscribe a b", "synod unwatch k");

    assertEquals(
        "1# \"f\" => \"v\"\n1~ \"m\"\n(double) 1.5", ok("hgetall h", "smembers s", "zscore z m"));
    assertEquals(
        "1# \"k\" => \n   1) (integer) 1\n   2) (integer) 2",
        ok("eval 'return {map={k={1,2}}}' 0"));
  }

  @Test
  void printsJson() {
    ok("mset a 1 b \"\\xff\"");

    assertEquals("{\"reply\": [\"1\", {\"base64\": \"/w==\"}, null]}", ok("mget a b c --json"));
    fails("llen a --json", "{\"error\": \"WRONGTYPE");
  }

  @Test
  void bothKindsOfCommandsUseOneDatabase() {
    ok("set k 0", "select 1", "set k 1", "get k", "redis select 2", "put k 2");
    assertEquals("\"2\"", ok("redis get k"));

    ok("multi", "select 1", "exec");
    assertEquals("1\nRESET\n0", ok("get k", "reset", "get k"));
  }

  @Test
  void aNewConnectionHasTheLoginNameProtocolAndDatabaseOfTheOld() throws IOException {
    ok("acl setuser ann on >secret ~* +@all", "select 3", "hset h f v");
    ok("hello 3 auth ann secret setname me");

    breakConnections();

    assertEquals(
        "\"ann\"\n\"me\"\n1# \"f\" => \"v\"", ok("acl whoami", "client getname", "hgetall h"));
    assertEquals("RESET\n\"default\"", ok("reset", "acl whoami"));
  }

  @Test
  void repliesStayInStepWithTheirCommands() {
    fails("client reply off", "needs every reply");
    ok("unsubscribe a b", "redis quit");

    assertEquals("\"x\"", ok("echo x"));
  }

  @Test
  void aRequestForHelpChangesNothing() {
    ok("set k --help");

    for (String name : List.of("hset", "get", "config", "command", "synod lock")) {
      assertTrue(ok("help redis " + name).startsWith(name + " "), name);
    }
    for (String line :
        List.of("flushall --help", "del k --help", "hset h -h", "multi -h", "client kill -h")) {
      assertTrue(ok(line).startsWith(line.substring(0, 4)), line);
    }
    ok("redis flushall -h", "redis --help");
    fails("shutdown -h", "there is no command 'shutdown'");

    assertEquals("--help\n1\nnone", ok("get k", "count", "redis type --help"));
  }

  @Test
  void completesTheCommandsOfBothTables() {
    assertTrue(console.completions(List.of()).containsAll(List.of("put", "hset")));
    assertTrue(console.completions(List.of("SYNOD")).contains("lock"));
    assertTrue(console.completions(List.of("redis", "config")).contains("resetstat"));
  }

  @Test
  void knowsWhichNamesTheStoreHasToo() {
    List<String> names = console.completions(List.of("redis"));

    assertEquals(
        CommandTable.SHARED,
        names.stream().filter(console.names()::contains).collect(Collectors.toSet()));
    for (String name : names) {
      assertTrue(Hints.onForeign(Words.of(name)).isEmpty(), name);
    }
  }

  @Test
  void anErrorNamesWhatWorks() {
    ok("set k v");

    fails("hgetal h", "did you mean 'hgetall'?");
    fails("exists a --prefix", "'redis exists ...'");
    fails("config unknown", "'redis config ...'");
    fails("redis put a 1", "leave out 'redis'");
    fails("endpoint health", "there is no command 'endpoint'");
    fails("3 incr k", "there is no command '3'");
    fails("get k --prefix", "usage: get KEY");
    fails("del k --prefix", "'del' has no options; 'redis del ...'");
    fails("unlink k --prev-kv", "'unlink' has no options");
    fails("watch k --prefix", "'watch' has no options");
    fails("stop", "'./run-cluster.sh stop' in a shell");
    fails("logs 1", "'./run-cluster.sh logs 1' in a shell");

    assertEquals("v", ok("get k"));
  }

  @Test
  void aFlushAsksFirstAtATerminal() {
    List<String> questions = new ArrayList<>();
    console.askWith(text -> !questions.add(text));

    ok("set k v", "FLUSHALL", "redis flushdb async");
    fails("flushall --json", "Add --yes");
    fails("flushall --yse", "usage: flushall");

    assertEquals(
        List.of("delete all keys of all databases", "delete all keys of database 0"), questions);
    assertEquals("1\nOK\n0", ok("count", "flushall --yes", "count"));
  }

  @Test
  void keysFallsBackToAPatternButDeleteDoesNot() {
    ok("mset user:1 a user:2 b x*y c xz d");

    assertEquals("user:1\nuser:2\n2 keys match the pattern user:*", ok("keys user:*"));
    assertEquals("x*y\n1 key\n0 keys", ok("keys x*", "keys none*"));
    assertEquals("(none)\n4", ok("delete user:* --all --yes", "count"));
  }

  @Test
  void aBlockingPopWaitsForItsElement() throws Exception {
    Thread pop = startPop();

    other("rpush", "q", "job");
    pop.join();
    console.store().disconnect();

    assertEquals("1) \"q\"\n2) \"job\"", output());
    Waits.awaitUntil("the receipt", () -> !other("synod", "held").contains("job"));
    assertEquals("0", other("llen", "q"));
  }

  @Test
  @Tag("full")
  void aBlockingPopOutlastsTheTimeoutOfOtherCommands() {
    assertEquals("(nil)", ok("blpop q 16"));
  }

  @Test
  void anInterruptedPopTakesNoLaterElement() throws Exception {
    Thread pop = startPop();

    pop.interrupt();
    pop.join();

    assertEquals("(nil)", output());
    assertEquals("(integer) 1\n\"job\"", ok("rpush q job", "lpop q"));
  }

  private Thread startPop() throws Exception {
    Thread pop = Daemon.start("console", () -> console.run("blpop q 0"));
    Waits.awaitUntil("the wait", () -> other("info", "clients").contains("blocked_clients:1"));
    return pop;
  }

  @ParameterizedTest
  @CsvSource({"subscribe k, publish", "synod watch k, set"})
  void printsMessagesUntilItIsInterrupted(String line, String cause) throws Exception {
    FutureTask<Boolean> result = new FutureTask<>(() -> console.run(line + " --json"));
    Thread feed = Daemon.start("console", result);
    Waits.awaitUntil("the confirmation", () -> !output().isEmpty());

    other(cause, "k", "news");
    Waits.awaitUntil("the message", () -> output().endsWith("\"news\"]}"));
    feed.interrupt();

    assertTrue(result.get());
    assertEquals(2, outputLines().size(), this::output);
    assertEquals("PONG", ok("ping"));
  }

  @Test
  void pastedLinesAreCommandsUpToTheFirstFailure() {
    assertFalse(Prompt.runPasted(console, "rpush l 'a\nb'\nrpush l c\nselect 16\ndel l\n"));

    assertEquals("1) \"a\\nb\"\n2) \"c\"", ok("lrange l 0 -1"));
  }
}
