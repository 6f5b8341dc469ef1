package synod.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.server.RawClient.frame;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import synod.server.call.ServerSettings.Access;
import synod.server.call.ServerSettings.Monitoring;
import synod.server.settings.Host;
import synod.tools.sim.net.Line;

/** Users, passwords and rights at the server. */
final class UsersTest extends SimulatedFixture {
  private static final String NO_LOGIN = "-NOAUTH Authentication required.";
  private static final String WRONG =
      "-WRONGPASS invalid username-password pair or user is disabled.";

  private void restart(Access access) {
    Monitoring monitoring = ExampleSettings.monitoring(Duration.ofNanos(1), true);
    restartServer(ExampleSettings.of(limits(), monitoring, access));
  }

  @Test
  void everyCommandHasACategory() {
    ServerParts parts =
        new ServerParts(
            ExampleSettings.at("127.0.0.1", 0),
            replica,
            machine.process().orElseThrow().loop(),
            Host.NONE);
    List<String> without = new ArrayList<>();
    parts
        .shared()
        .commands()
        .withSubcommands()
        .forEach((name, spec) -> {
          boolean isParent = spec.subcommands().isPresent();
          if (!isParent && spec.usage().rights().categories().isEmpty()) {
            without.add(name);
          }
        });

    assertEquals(List.of(), without, "add them to one: CommandSpec.in");
  }

  // ---------------------------------------------------------------- log-ins

  @Test
  @Tag("slow")
  void theConfiguredPasswordHoldsUntilThereIsAnother() {
    restart(new Access(true, Optional.of("first"), Optional.empty(), Optional.empty()));
    TestClient client = connect();
    assertEquals(NO_LOGIN, client.ask("GET a"));
    assertEquals(WRONG, client.ask("AUTH second"));
    assertEquals("+OK", client.ask("AUTH first"));
    assertEquals("+OK", client.ask("ACL SETUSER default -keys"));
    assertEquals("+OK", client.ask("AUTH default first"));
    assertEquals("+OK", client.ask("ACL SETUSER default resetpass >second"));
    assertEquals(WRONG, client.ask("AUTH first"));
    assertEquals("+OK", client.ask("AUTH second"));
  }

  @Test
  @Tag("slow")
  void theRescueUserCanSetALostPassword() {
    try (TestClient client = connect()) {
      assertEquals("+OK", client.ask("ACL SETUSER default off"));
      assertTrue(client.isClosedByServer());
    }
    restart(new Access(true, Optional.empty(), Optional.of("help"), Optional.empty()));
    assertEquals(WRONG, connect().ask("AUTH rescue help"));
    TestClient client = connectLocally();
    assertEquals(WRONG, client.ask("AUTH rescue other"));
    assertEquals("+OK", client.ask("AUTH rescue help"));
    assertEquals("+OK", client.ask("ACL SETUSER default on >new"));
    assertEquals("+OK", client.ask("AUTH new"));
    assertEquals("nil", client.ask("GET a"));
  }

  @Test
  void requestsBehindALogInWaitForIt() {
    TestClient client = connect();
    client.ask("ACL SETUSER bob on >b ~a* +@all");
    client.send(frame("AUTH", "bob", "b") + frame("ACL", "WHOAMI") + frame("GET", "b"));

    assertEquals("+OK", client.reply());
    assertEquals("bob", client.reply());
    assertEquals("-NOPERM No permissions to access a key", client.reply());
  }

  /** A replica that was away may not know yet that a user was deleted. */
  @Test
  void commandsWaitUntilTheReplicaHasCaughtUp() {
    tap.hold();
    restart(ExampleSettings.OPEN);
    TestClient client = connect();
    client.call("PING").call("SYNOD", "STALE", "GET", "a").call("SYNOD", "EXPLAIN", "LEADER");
    client.call("SET", "a", "1").call("PING");
    assertEquals("+PONG", client.reply());
    assertTrue(client.reply().startsWith("[nil, :0, "));
    assertTrue(client.reply().startsWith("["));
    assertEquals(1, tap.held());

    tap.releaseAll();
    assertEquals("+OK", client.reply());
    assertEquals("+PONG", client.reply());
  }

  @Test
  void withoutAPasswordOnlyThisMachineIsServed() {
    restart(ExampleSettings.DEFAULTS.access());
    assertTrue(connect().reply().startsWith("-DENIED "));

    assertEquals("+OK", connectLocally().ask("ACL SETUSER default >secret"));

    assertEquals("+OK", connect().ask("AUTH secret"));
  }

  /** A password may have been set while the replica was away. */
  @Test
  void beforeTheReplicaHasCaughtUpAnOpenConnectionProvesNothing() {
    startAnew(threeReplicas());
    machine.kill("it is to miss a change");
    assertEquals("+OK", connect(machine(1), Line.FAST).ask("ACL SETUSER default >secret"));
    world.network().isolate(machine.self());
    machine.start();
    TestClient early = connect();
    assertEquals("+PONG", early.ask("PING"));

    world.network().heal();

    assertTrue(early.isClosedByServer());
  }

  @Test
  void aLongLogInIsRefused() {
    TestClient client = connect();
    assertEquals(
        "-ERR a log-in has at most 2048 bytes", client.call("AUTH", "x".repeat(3000), "y").reply());
  }

  // ---------------------------------------------------------------- rights

  @Test
  void aConnectionLosesWhatItsUserLoses() {
    TestClient admin = connect();
    TestClient bob = connect();
    TestClient listener = connect();
    admin.ask("ACL SETUSER bob on >b ~* &* +@all");
    for (TestClient client : List.of(bob, listener)) {
      assertEquals("+OK", client.ask("AUTH bob b"));
    }
    listener.ask("SUBSCRIBE news");

    assertEquals("+OK", admin.ask("ACL SETUSER bob -get"));
    assertEquals("-NOPERM User bob has no permissions to run the 'get' command", bob.ask("GET a"));
    assertEquals("+OK", admin.ask("ACL SETUSER bob resetchannels"));
    assertTrue(listener.isClosedByServer());
    assertEquals(":1", admin.ask("ACL DELUSER bob"));
    assertTrue(bob.isClosedByServer());
  }

  /** Each line would show or change a key that the user has no right to. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "GET b",
        "MGET a b",
        "WATCH b",
        "SYNOD STALE GET b",
        "SYNOD VERSION b",
        "SYNOD CAS b 0 x",
        "SYNOD LOCK b me PX 1000",
        "SYNOD WATCH b",
        "SYNOD DO 1 1 SET b x",
        "SYNOD DO 1 1 SYNOD LOCK b me PX 1000",
        "SYNOD DO 1 1 EVAL return(redis.call('get','b')) 0",
        "EVAL return(redis.call(ARGV[1],ARGV[2])) 0 get b",
        "EVAL_RO return(redis.call(ARGV[1],ARGV[2])) 0 GET b",
        "EVAL return(redis.call('synod','lock','b','me','px','1000')) 0",
        "EVAL return(redis.call('rename','b','a')) 0",
        "OBJECT ENCODING b",
        "RENAME b a",
        "SUNIONSTORE a b",
        "MONITOR",
        "KEYS *",
        "SYNOD LOG",
        "SYNOD EVENTS",
        "SYNOD TRACE",
        "SYNOD EXPLAIN KEY b",
        "SYNOD BACKUP /tmp/b",
        "SYNOD CRASH acceptor",
        "SLOWLOG GET",
        "ACL LIST",
        "PUBLISH news x",
        "EVAL return(redis.call('publish','news','x')) 0",
        "SUBSCRIBE __keyspace@0__:b",
        "PSUBSCRIBE *"
      })
  void nothingLeadsAroundTheRights(String request) {
    TestClient admin = connect();
    TestClient bob = connect();
    admin.ask("SET b secret");
    admin.ask("ACL SETUSER bob on nopass ~a* +@all -@dangerous");
    assertEquals("+OK", bob.ask("AUTH bob b"));
    bob.ask("SYNOD SESSION OPEN");

    String reply = bob.ask(request);

    boolean isRefused = reply.startsWith("-NOPERM") || reply.startsWith("-ERR ACL failure");
    assertTrue(isRefused, reply);
    bob.ask("MULTI");
    String queued = bob.ask(request);
    String done = bob.ask("EXEC");
    assertFalse((queued + done).contains("secret") || done.contains("+OK"), queued + done);
    assertEquals("secret", admin.ask("GET b"));
  }

  @Test
  @Tag("slow")
  void showsOnlyTheKeysThatAUserMayRead() {
    TestClient admin = connect();
    TestClient bob = connect();
    TestClient events = connect();
    admin.ask("ACL SETUSER bob on >b ~a* &* +@all");
    bob.ask("AUTH bob b");
    events.ask("AUTH bob b");
    events.ask("PSUBSCRIBE __key*");
    events.ask("SYNOD WATCH PREFIX ");
    admin.ask("MSET a1 1 b1 1");

    assertEquals("[a1]", bob.ask("KEYS *"));
    assertEquals("[0, [a1]]", bob.ask("SCAN 0"));
    assertEquals("[]", bob.ask("KEYS b*"));
    assertEquals("[0, []]", bob.ask("SCAN 0 MATCH b*"));
    assertEquals("a1", bob.ask("RANDOMKEY"));
    assertEquals("[pmessage, __key*, __keyspace@0__:a1, set]", events.reply());
    assertEquals("[pmessage, __key*, __keyevent@0__:set, a1]", events.reply());
    assertTrue(events.reply().startsWith("[set, a1, "));
    admin.ask("SET a2 1");
    assertEquals("[pmessage, __key*, __keyspace@0__:a2, set]", events.reply());
  }

  @Test
  void aTransactionRunsWithTheRightsAtItsEnd() {
    TestClient admin = connect();
    TestClient bob = connect();
    admin.ask("ACL SETUSER bob on >b ~a* +@all");
    bob.ask("AUTH bob b");
    bob.ask("MULTI");
    assertEquals("+QUEUED", bob.ask("SET a 1"));
    admin.ask("ACL SETUSER bob -set");

    assertTrue(bob.ask("EXEC").startsWith("[-NOPERM ACLs rules changed"));
    assertEquals("nil", admin.ask("GET a"));
  }

  // ---------------------------------------------------------------- records

  @Test
  @Tag("slow")
  void noRecordHoldsAPassword() {
    restart(new Access(true, Optional.of("secret0"), Optional.of("secret1"), Optional.empty()));
    TestClient client = connect();
    TestClient monitor = connect();
    monitor.ask("AUTH secret0");
    monitor.ask("MONITOR");
    client.ask("AUTH default secret2");
    client.ask("HELLO 2 AUTH default secret0");
    client.ask("ACL SETUSER bob on >secret3 +@all");
    String error = client.ask("ACL SETUSER bob <secret4");
    client.ask("CONFIG SET requirepass secret5");
    client.ask("SYNOD DO 1 1 ACL SETUSER bob >secret6");
    client.ask("SYNOD DO 2 AUTH secret7");
    client.ask("PING end");

    StringBuilder records = new StringBuilder(error);
    for (String line = ""; !line.contains("end"); line = monitor.reply()) {
      records.append(line);
    }
    for (String request :
        List.of("SLOWLOG GET -1", "ACL LOG", "ACL LIST", "SYNOD LOG", "CLIENT LIST", "INFO all")) {
      records.append(client.ask(request));
    }
    assertTrue(records.toString().contains("(redacted)"));
    assertFalse(records.toString().contains("secret"), records::toString);
  }

  @Test
  @Tag("slow")
  void countsAndListsRefusals() {
    TestClient admin = connect();
    TestClient bob = connect();
    admin.ask("ACL SETUSER bob on >b ~a* +@all -keys");
    bob.ask("AUTH bob wrong");
    bob.ask("AUTH bob b");
    bob.ask("GET b");
    bob.ask("KEYS *");
    bob.ask("KEYS *");

    String log = admin.ask("ACL LOG");
    assertTrue(
        log.startsWith("[[count, :2, reason, command, context, toplevel, object, keys,"), log);
    assertTrue(log.contains("reason, key, context, toplevel, object, b, username, bob"), log);
    assertTrue(log.contains("reason, auth, context, toplevel, object, AUTH, username, bob"), log);
    String info = admin.ask("INFO stats");
    assertTrue(info.contains("acl_access_denied_auth:1"), info);
    assertTrue(info.contains("acl_access_denied_cmd:2"), info);
    assertEquals("+OK", admin.ask("ACL LOG RESET"));
    assertEquals("[]", admin.ask("ACL LOG"));
  }
}
