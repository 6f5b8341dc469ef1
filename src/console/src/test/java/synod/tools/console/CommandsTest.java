package synod.tools.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.tools.console.FakeReplica.items;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import synod.client.Access;
import synod.diagnostics.EventLine;
import synod.diagnostics.EventText;
import synod.fixtures.Waits;
import synod.paxos.Event;
import synod.tools.console.cluster.ReplicaCommands;
import synod.tools.console.remote.Address;

final class CommandsTest extends ConsoleFixture {
  private static final String FOUND = "*2\r\n:9\r\n$1\r\nv\r\n";

  private static String answer(List<String> arguments) {
    return switch (arguments.get(0)) {
      case "SET" -> "+OK\r\n";
      case "GET" -> "$3\r\nx y\r\n";
      case "DEL" -> ":1\r\n";
      case "EXISTS" -> ":0\r\n";
      case "DBSIZE" -> ":42\r\n";
      case "INCRBY" -> ":7\r\n";
      case "EXPIRE" -> ":1\r\n";
      case "PTTL" -> arguments.get(1).equals("a") ? ":1500\r\n" : ":-1\r\n";
      case "SYNOD" -> arguments.get(3 % arguments.size()).equals("5") ? ":6\r\n" : FOUND;
      default -> "-ERR unknown command\r\n";
    };
  }

  private static Address closedPort() throws IOException {
    return FakeReplica.closed(9);
  }

  @Test
  void sendsACommandAndPrintsItsReply() throws IOException {
    try (FakeReplica replica = new FakeReplica(CommandsTest::answer)) {
      Commands commands = commands(replica.address(1));

      for (String line : List.of("put 'a b' 1", "GET a", "delete a", "exists a", "count", "")) {
        assertTrue(commands.run(line), this::output);
      }

      assertEquals(List.of("ok", "x y", "deleted", "no", "42"), outputLines());
      assertEquals(List.of("SET", "a b", "1"), replica.requests().get(0));
    }
  }

  @Test
  void configSetNamesEachReplicaThatFailsOnce() throws IOException {
    try (FakeReplica one =
        new FakeReplica(arguments ->
            arguments.contains("CONFIGURE") ? "-ERR too large\r\n" : "*2\r\n+id\r\n+1\r\n")) {
      Address down = closedPort();

      assertFalse(commands(one.address(1), down).run("config set timeout 5"));

      assertTrue(
          output().contains("replica 1: ERR too large; " + down + " cannot be reached"),
          this::output);
    }
  }

  @Test
  void explainsKeysThatLookLikeASlotOrTheLeader() throws IOException {
    String gone = "*2\r\n$7\r\nversion\r\n$1\r\n0\r\n";
    try (FakeReplica replica = new FakeReplica(arguments -> gone)) {
      Commands commands = commands(replica.address(1));

      for (String what : List.of("42", "key 42", "leader", "key leader", "key", "key key")) {
        assertTrue(commands.run("explain " + what), this::output);
      }
      assertFalse(commands.run("explain slot 42"));

      assertEquals(
          List.of("SLOT 42", "KEY 42", "LEADER", "KEY leader", "KEY key", "KEY key"),
          replica.requests().stream()
              .map(it -> String.join(" ", it.subList(2, it.size())))
              .toList());
      assertTrue(output().contains("there is no key 42\n"), this::output);
      assertTrue(output().contains("usage: explain (leader|SLOT|KEY | key KEY)"), this::output);
    }
  }

  @Test
  void supportsCountersTimesToLiveAndVersions() throws IOException {
    try (FakeReplica replica = new FakeReplica(CommandsTest::answer)) {
      Commands commands = commands(replica.address(1));

      for (String line : List.of("incr a", "incr a 5", "expire a 9", "ttl a", "ttl b")) {
        assertTrue(commands.run(line), this::output);
      }
      assertTrue(commands.run("version a"), this::output);
      assertTrue(commands.run("cas a 5 w"), this::output);
      assertFalse(commands.run("cas a 4 w"));

      assertEquals(
          List.of(
              "7",
              "7",
              "ok",
              "1500 ms",
              "it does not expire",
              "9  v",
              "ok, version 6",
              "error: not stored, another version is there: 9  v"),
          outputLines());
      assertEquals(List.of("INCRBY", "a", "1"), replica.requests().get(0));
      assertEquals(List.of("SYNOD", "CAS", "a", "5", "w"), replica.requests().get(6));
    }
  }

  @Test
  void anErrorReplyFailsTheCommand() throws IOException {
    try (FakeReplica replica = new FakeReplica(arguments -> "-ERR key too long\r\n")) {
      assertFalse(commands(replica.address(1)).run("put a 1"));

      assertEquals("error: ERR key too long", output());
    }
  }

  /** The system accepts connections for a paused process too. */
  @Test
  @Tag("full")
  void leadTimesOutAtAPausedReplica() throws IOException {
    try (ServerSocket paused = new ServerSocket(0, 9, InetAddress.getLoopbackAddress())) {
      String host = paused.getInetAddress().getHostAddress();
      Commands commands = commands(new Address(2, host, paused.getLocalPort()));

      assertTimeoutPreemptively(
          Waits.TIMEOUT, () -> assertFalse(commands.run("lead 2"), this::output));

      assertTrue(output().endsWith("gave no answer: timed out"), this::output);
    }
  }

  @Test
  void skipsAReplicaThatCannotBeReached() throws IOException {
    try (FakeReplica replica = new FakeReplica(CommandsTest::answer)) {
      assertTrue(commands(closedPort(), replica.address(2)).run("put a 1"), this::output);

      assertEquals(1, replica.requests().size());
    }
  }

  @Test
  void repeatsAReadAtAnotherReplicaAfterALostConnection() throws IOException {
    try (FakeReplica breaks = new FakeReplica(arguments -> "");
        FakeReplica replica = new FakeReplica(CommandsTest::answer)) {
      assertTrue(commands(breaks.address(1), replica.address(2)).run("get a"), this::output);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"put a 1", "SET a 1"})
  void neverRepeatsAWriteAfterALostConnection(String line) throws IOException {
    try (FakeReplica breaks = new FakeReplica(arguments -> "");
        FakeReplica replica = new FakeReplica(CommandsTest::answer)) {
      assertFalse(commands(breaks.address(1), replica.address(2)).run(line));

      assertTrue(output().contains("outcome is unknown"), this::output);
      assertEquals(List.of(), replica.requests());
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"put", "SET"})
  void sendsNoWriteToAKilledReplicaWhosePortIsStillOpen(String name) throws IOException {
    try (FakeReplica killed = new FakeReplica(CommandsTest::answer);
        FakeReplica replica = new FakeReplica(CommandsTest::answer)) {
      Commands commands = commands(killed.address(1), replica.address(2));
      assertTrue(commands.run(name + " a 1"), this::output);
      killed.beginToEnd();

      assertTrue(commands.run(name + " a 2"), this::output);

      assertEquals(List.of(List.of("SET", "a", "1")), killed.requests());
      assertEquals(List.of(List.of("SET", "a", "2")), replica.requests());
    }
  }

  /** A new process starts with all links. */
  @Test
  void healSucceedsAlthoughAReplicaIsDead() throws IOException {
    try (FakeReplica replica = new FakeReplica(arguments -> "+OK\r\n")) {
      Commands commands = commands(replica.address(1), closedPort());

      assertTrue(commands.run("heal"), this::output);
      assertTrue(commands.run("heal 1 9"), this::output);
      assertFalse(commands.run("cut 1 9"));
      assertFalse(commands(closedPort()).run("heal"));

      assertTrue(output().startsWith("ok: no link is cut\n"), this::output);
    }
  }

  @Test
  void useSelectsOneReplicaUntilUseAny() throws IOException {
    try (FakeReplica replica = new FakeReplica(CommandsTest::answer)) {
      Commands commands = commands(closedPort(), replica.address(2));

      assertTrue(commands.run("use 9"));
      assertFalse(commands.run("count"));
      assertTrue(commands.run("use any"));
      assertTrue(commands.run("count"));
    }
  }

  @Test
  void theCommandsOfTheStoreFollowUse() throws IOException {
    try (FakeReplica one = new FakeReplica(CommandsTest::answer);
        FakeReplica two = new FakeReplica(CommandsTest::answer)) {
      Commands commands = commands(one.address(1), two.address(2));

      assertTrue(commands.run("SET a 1") && commands.run("use 2") && commands.run("SET a 2"));

      assertEquals(List.of(List.of("SET", "a", "2")), two.requests());
    }
  }

  @Test
  void anExecWithoutAReplyHasAnUnknownOutcome() throws IOException {
    try (FakeReplica replica = new FakeReplica(words -> words.contains("exec") ? "" : "+OK\r\n")) {
      Commands commands = commands(replica.address(1));
      assertTrue(commands.run("multi") && commands.run("set a 1"));

      assertFalse(commands.run("exec"));

      assertTrue(output().endsWith("outcome is unknown: it may have been done"), this::output);
      assertTrue(commands.run("set a 2"), this::output);
    }
  }

  @Test
  void theHistoryKeepsNoPassword() {
    for (String line :
        List.of(
            "AUTH x",
            " redis 'auth' a x",
            "auth 'x",
            "hello 3 AUTH a x",
            "acl setuser a >x",
            "config set requirepass x",
            "import redis://a:x@host")) {
      assertTrue(Prompt.hasPassword(line), line);
    }
    assertFalse(Prompt.hasPassword("set auth 1"));
  }

  @Test
  void invalidCommandsPrintARemedy() throws IOException {
    Commands commands = commands(closedPort());

    for (String line : List.of("stauts", "put a", "use 7", "crash 9 boss", "put 'a", "status")) {
      assertFalse(commands.run(line), line);
    }

    String said = output();
    assertTrue(said.contains("'status' tells why. If they are down, 'start REPLICA' or"), said);
    assertTrue(said.contains("starts replicas. Or did you mean 'status'?"), said);
    assertTrue(said.contains("usage: put KEY VALUE"), said);
    assertTrue(said.contains("there is no replica '7'; there are 9"), said);
    assertTrue(said.contains("'boss' is unknown here; usage: crash REPLICA proposer|"), said);
    assertTrue(said.contains("the quote ' at column 5"), said);
    assertTrue(said.contains("no replica answers; './run-cluster.sh start' starts them"), said);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "get a",
        "status",
        "explain leader",
        "explain 1",
        "history",
        "costs",
        "verify",
        "metrics",
        "leases",
        "cache",
        "upgrade",
        "upgrade finish",
        "members",
        "repair 1",
        "config get",
        "reload"
      })
  void aMissingPasswordIsNamed(String line) throws IOException {
    try (FakeReplica replica = new FakeReplica(request -> "-NOAUTH Log in.\r\n")) {
      assertFalse(commands(replica.address(1)).run(line));

      assertTrue(output().contains("error: NOAUTH Log in. Set SYNOD_PASSWORD"), output());
    }
  }

  @Test
  void aRedisAtTheClientPortIsNoProblemOfTheLogin() throws IOException {
    try (FakeReplica redis = new FakeReplica(request -> "-ERR unknown command 'SYNOD'\r\n")) {
      assertFalse(commands(redis.address(1)).run("status"));

      assertTrue(output().contains("another program than Synod"), output());
      assertFalse(output().contains("SYNOD_PASSWORD"), output());
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"get a", "status", "verify", "metrics", "leases", "lead 1", "config get"})
  void aWrongPasswordIsNoOutage(String line) throws IOException {
    try (FakeReplica replica = new FakeReplica(request -> "-WRONGPASS No.\r\n")) {
      Address open = replica.address(1);
      Access login = Access.OPEN.withLogin("ann", "wrong");

      assertFalse(commands(new Address(1, open.host(), open.port(), login)).run(line));

      assertTrue(output().contains("error: the console cannot log in: "), output());
      assertTrue(output().contains("SYNOD_PASSWORD"), output());
    }
  }

  @Test
  void aMistypedCommandGetsAHint() throws IOException {
    try (FakeReplica replica = new FakeReplica(CommandsTest::answer)) {
      Commands commands = commands(replica.address(1));

      for (String line : List.of("stauts", "delte a", "xyz", "put my key 1")) {
        assertFalse(commands.run(line), line);
      }
      assertTrue(commands.run("help put"));
    }

    assertEquals(
        List.of(
            "error: there is no command 'stauts'; did you mean 'status'?",
            "error: there is no command 'delte'; did you mean 'delete KEY [--all] [--yes]'?",
            "error: there is no command 'xyz'; 'help' lists them",
            "error: usage: put KEY VALUE; an argument with blanks needs quotes, such as 'two words'",
            "put KEY VALUE: store a value"),
        outputLines());
  }

  @Test
  void runsTheWordsOfACommandLine() throws IOException {
    try (FakeReplica replica = new FakeReplica(CommandsTest::answer)) {
      assertTrue(commands(replica.address(1)).run(List.of("put", "a b", "it's")), this::output);

      assertEquals(List.of("SET", "a b", "it's"), replica.requests().get(0));
    }
  }

  @Test
  void addsUpWhatClientsCommandsAndKeysCost() throws IOException {
    try (FakeReplica one =
            new FakeReplica(arguments -> items("client 9000 3 0 id=7 a", "command 9000 3 1 eval"));
        FakeReplica two =
            new FakeReplica(
                arguments -> items("client 12000 4 0 id=7 b", "command 12000 4 0 eval"))) {
      assertTrue(commands(one.address(1), two.address(2)).run("costs"), this::output);

      assertEquals(
          List.of(
              "what ms calls failed replica name",
              "client 12 4 0 2 id=7 b",
              "client 9 3 0 1 id=7 a",
              "command 21 7 1 1 2 eval"),
          output().lines().map(line -> line.strip().replaceAll(" +", " ")).toList());
    }
  }

  /** The format has each metric once, with the samples of all replicas. */
  @Test
  void joinsTheMetricsOfAllReplicas() throws IOException {
    String help = "# HELP %s some text\n# TYPE %s gauge\n";
    try (FakeReplica one = metrics(help.replace("%s", "a") + "a{id=\"1\"} 7\n");
        FakeReplica two =
            metrics(
                help.replace("%s", "a")
                    + "a{id=\"2\",x=\"\\\\ \\\"\"} 8\n"
                    + help.replace("%s", "b")
                    + "b{id=\"2\"} 9\n")) {
      assertTrue(commands(one.address(1), two.address(2)).run("metrics"), this::output);

      assertEquals(
          List.of(
              "# HELP a some text",
              "# TYPE a gauge",
              "a{id=\"1\"} 7",
              "a{id=\"2\",x=\"\\\\ \\\"\"} 8",
              "# HELP b some text",
              "# TYPE b gauge",
              "b{id=\"2\"} 9"),
          outputLines());
    }
  }

  private static FakeReplica metrics(String text) throws IOException {
    return new FakeReplica(arguments -> FakeReplica.bulk(text));
  }

  /** An interrupted demo leaves nothing behind. */
  @Test
  void anInterruptedDemoRemovesItsKeys() throws IOException {
    String status =
        items("leader", "1", "ballot", "7.1", "quorums", "1 1", "role.proposer", "leading");
    String found = "*2\r\n$1\r\n0\r\n*1\r\n$6\r\ndemo:x\r\n";
    try (FakeReplica replica =
        new FakeReplica(arguments ->
            switch (arguments.get(0)) {
              case "SYNOD" -> status;
              case "SCAN" -> found;
              default -> "+OK\r\n";
            })) {
      Thread.currentThread().interrupt();
      assertFalse(commands(replica.address(1)).run("demo"));

      assertTrue(output().endsWith("ended early; the demo has removed its keys"), this::output);
      List<List<String>> requests = replica.requests();
      assertEquals(List.of("DEL", "demo:x"), requests.getLast());
    }
  }

  @Test
  void eventsSkipsEventsOfEverySlot() throws IOException {
    String wire =
        "+OK\r\n" + wire(new Event.Applied(7, 0)) + wire(new Event.CaughtUp(7)) + ":0\r\n";
    try (FakeReplica replica = new FakeReplica(arguments -> wire)) {
      assertTrue(commands(replica.address(1)).run("events"));
      assertEquals("1  has caught up at slot 7", output());

      assertTrue(commands(replica.address(1)).run("events all"));
      assertTrue(output().contains("1  applied slot 7, 0 commands"), this::output);
    }
  }

  private static String wire(Event event) {
    return FakeReplica.bulk(EventLine.write(EventText.happened(event)));
  }

  @Test
  void completesCommandsReplicasAndRoles() throws IOException {
    Commands commands = commands(FakeReplica.closed(1), FakeReplica.closed(2));

    assertTrue(commands.completions(List.of()).contains("status"));
    assertEquals(List.of("1", "2", "leader"), commands.completions(List.of("kill")));
    assertEquals(List.of("1", "2", "leader"), commands.completions(List.of("lead")));
    assertEquals(List.of("1", "2", "leader", "any"), commands.completions(List.of("use")));
    assertEquals(ReplicaCommands.ROLES, commands.completions(List.of("crash", "1")));
    assertEquals(List.of("put", "get", "mix"), commands.completions(List.of("load")));
    assertTrue(commands.completions(List.of("help")).contains("put"));
    assertEquals(List.of("leader", "key"), commands.completions(List.of("explain")));
    assertEquals(List.of(), commands.completions(List.of("put")));
  }
}
