package synod.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.RedisProtocol;
import redis.clients.jedis.exceptions.JedisAccessControlException;
import synod.heap.Share;
import synod.server.call.Client;
import synod.server.call.ServerSettings;
import synod.server.call.ServerSettings.Access;
import synod.server.call.ServerSettings.Monitoring;
import synod.server.settings.Host;

/** Users, passwords and rights at the server. */
final class UsersTest extends ServerFixture {
  private static final String NO_LOGIN = "-NOAUTH Authentication required.";
  private static final String WRONG =
      "-WRONGPASS invalid username-password pair or user is disabled.";

  private void restart(Access access) {
    server.close();
    Monitoring monitoring = ExampleSettings.monitoring(Duration.ofMillis(1), true);
    server = Server.open(ExampleSettings.of(limits(), monitoring, access), loop, replica);
  }

  private static String ask(RawClient client, String request) throws IOException {
    return client.call(request.split(" ", -1)).reply();
  }

  @Test
  void everyCommandHasACategory() {
    ServerParts parts =
        new ServerParts(ServerSettings.of("127.0.0.1", 0), replica, loop, Host.NONE);
    List<String> without = new ArrayList<>();
    parts
        .shared()
        .commands()
        .withSubcommands()
        .forEach(
            (name, spec) -> {
              boolean isParent = spec.subcommands().isPresent();
              if (!isParent && spec.usage().rights().categories().isEmpty()) {
                without.add(name);
              }
            });

    assertEquals(List.of(), without, "add them to one: CommandSpec.in");
  }

  // ---------------------------------------------------------------- log-ins

  @Test
  void theConfiguredPasswordHoldsUntilThereIsAnother() throws IOException {
    restart(new Access(true, Optional.of("first"), Optional.empty(), Optional.empty()));
    try (RawClient client = new RawClient(server)) {
      assertEquals(NO_LOGIN, ask(client, "GET a"));
      assertEquals(WRONG, ask(client, "AUTH second"));
      assertEquals("+OK", ask(client, "AUTH first"));
      assertEquals("+OK", ask(client, "ACL SETUSER default -keys"));
      assertEquals("+OK", ask(client, "AUTH default first"));
      assertEquals("+OK", ask(client, "ACL SETUSER default >second"));
      assertEquals(WRONG, ask(client, "AUTH first"));
      assertEquals("+OK", ask(client, "AUTH second"));
    }
  }

  @Test
  void theRescueUserCanSetALostPassword() throws IOException {
    try (RawClient client = new RawClient(server)) {
      assertEquals("+OK", ask(client, "ACL SETUSER default off"));
      assertTrue(client.isClosedByServer());
    }
    restart(new Access(true, Optional.empty(), Optional.of("help"), Optional.empty()));
    try (RawClient client = new RawClient(server)) {
      assertEquals(WRONG, ask(client, "AUTH rescue other"));
      assertEquals("+OK", ask(client, "AUTH rescue help"));
      assertEquals("+OK", ask(client, "ACL SETUSER default on >new"));
      assertEquals("+OK", ask(client, "AUTH new"));
      assertEquals("nil", ask(client, "GET a"));
    }
  }

  @Test
  void requestsBehindALogInWaitForIt() throws IOException {
    try (RawClient client = new RawClient(server)) {
      ask(client, "ACL SETUSER bob on >b ~a* +@all");
      client.send(
          RawClient.frame("AUTH", "bob", "b")
              + RawClient.frame("ACL", "WHOAMI")
              + RawClient.frame("GET", "b"));

      assertEquals("+OK", client.reply());
      assertEquals("bob", client.reply());
      assertEquals("-NOPERM No permissions to access a key", client.reply());
    }
  }

  @ParameterizedTest
  @EnumSource(RedisProtocol.class)
  void jedisLogsIn(RedisProtocol protocol) throws IOException {
    try (RawClient client = new RawClient(server)) {
      ask(client, "ACL SETUSER app on >secret ~app:* +@all -@dangerous");
    }
    DefaultJedisClientConfig config =
        DefaultJedisClientConfig.builder()
            .protocol(protocol)
            .user("app")
            .password("secret")
            .build();
    try (Jedis jedis = new Jedis(new HostAndPort("127.0.0.1", server.port()), config)) {
      assertEquals("OK", jedis.set("app:a", "1"));
      assertEquals("app", jedis.aclWhoAmI());
      assertThrows(JedisAccessControlException.class, () -> jedis.get("other"));
    }
  }

  @Test
  void lettuceLogsIn() throws IOException {
    try (RawClient client = new RawClient(server)) {
      ask(client, "ACL SETUSER app on >secret ~app:* +@all -@dangerous");
    }
    RedisURI uri =
        RedisURI.builder()
            .withHost("127.0.0.1")
            .withPort(server.port())
            .withAuthentication("app", "secret".toCharArray())
            .build();
    RedisClient client = RedisClient.create(uri);
    try {
      assertEquals("OK", client.connect().sync().set("app:a", "1"));
    } finally {
      client.shutdown();
    }
  }

  /** A replica that was away may not know yet that a user was deleted. */
  @Test
  void commandsWaitUntilTheReplicaHasCaughtUp() throws Exception {
    replica.hold();
    restart(Access.DEFAULTS);
    try (RawClient client = new RawClient(server)) {
      client.call("PING").call("SYNOD", "STALE", "GET", "a").call("SYNOD", "EXPLAIN", "LEADER");
      client.call("SET", "a", "1").call("PING");
      assertEquals("+PONG", client.reply());
      assertTrue(client.reply().startsWith("[nil, :0, "));
      assertTrue(client.reply().startsWith("["));
      assertEquals(1, replica.held());

      replica.releaseAll();
      assertEquals("+OK", client.reply());
      assertEquals("+PONG", client.reply());
    }
  }

  private static SocketAddress address(int first, int last) throws IOException {
    byte[] bytes = {(byte) first, 0, 0, (byte) last};
    return new InetSocketAddress(InetAddress.getByAddress(bytes), 7001);
  }

  @Test
  void withoutAPasswordOnlyThisMachineIsServed() throws IOException {
    ServerParts parts =
        new ServerParts(ServerSettings.of("127.0.0.1", 0), replica, loop, Host.NONE);
    loop.await(() -> parts.start(replica));
    Share memory = replica.accounts().share();
    Client loopback = new Client(1, address(127, 1), address(10, 1), memory, 0);
    Client same = new Client(2, address(10, 1), address(10, 1), memory, 0);
    Client other = new Client(3, address(10, 2), address(10, 1), memory, 0);

    assertFalse(parts.shared().executor().greet(loopback).isPresent());
    assertFalse(parts.shared().executor().greet(same).isPresent());
    assertTrue(parts.shared().executor().greet(other).isPresent());
    try (RawClient admin = new RawClient(server)) {
      ask(admin, "ACL SETUSER default >secret");
    }
    assertFalse(parts.shared().executor().greet(other).isPresent());
  }

  /** A password may have been set while the replica was away. */
  @Test
  void beforeTheReplicaHasCaughtUpAnOpenConnectionProvesNothing() throws Exception {
    try (RawClient admin = new RawClient(server)) {
      assertEquals("+OK", ask(admin, "SET a 1"));
      replica.hold();
      Server late = Server.open(ExampleSettings.of(limits()), loop, replica);
      try (RawClient early = new RawClient(late)) {
        assertEquals("+PONG", ask(early, "PING"));
        admin.call("ACL", "SETUSER", "default", ">secret");
        // It reads the users first, and then writes.
        for (int step = 0; step < 2; step++) {
          replica.awaitHeld(2);
          replica.releaseNewest();
        }

        IOException end = assertThrows(IOException.class, early::reply);
        assertFalse(end instanceof SocketTimeoutException, "it is still connected");
      } finally {
        late.close();
      }
    }
  }

  @Test
  void aLongLogInIsRefused() throws IOException {
    try (RawClient client = new RawClient(server)) {
      assertEquals(
          "-ERR a log-in has at most 2048 bytes",
          client.call("AUTH", "x".repeat(3000), "y").reply());
    }
  }

  // ---------------------------------------------------------------- rights

  @Test
  void aConnectionLosesWhatItsUserLoses() throws IOException {
    try (RawClient admin = new RawClient(server);
        RawClient bob = new RawClient(server);
        RawClient listener = new RawClient(server)) {
      ask(admin, "ACL SETUSER bob on >b ~* &* +@all");
      for (RawClient client : List.of(bob, listener)) {
        assertEquals("+OK", ask(client, "AUTH bob b"));
      }
      ask(listener, "SUBSCRIBE news");

      assertEquals("+OK", ask(admin, "ACL SETUSER bob -get"));
      assertEquals(
          "-NOPERM User bob has no permissions to run the 'get' command", ask(bob, "GET a"));
      assertTrue(listener.isClosedByServer());
      assertEquals(":1", ask(admin, "ACL DELUSER bob"));
      assertTrue(bob.isClosedByServer());
    }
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
  void nothingLeadsAroundTheRights(String request) throws IOException {
    try (RawClient admin = new RawClient(server);
        RawClient bob = new RawClient(server)) {
      ask(admin, "SET b secret");
      ask(admin, "SYNOD SESSION OPEN");
      ask(admin, "ACL SETUSER bob on nopass ~a* +@all -@dangerous");
      assertEquals("+OK", ask(bob, "AUTH bob b"));

      String reply = ask(bob, request);

      boolean isRefused = reply.startsWith("-NOPERM") || reply.startsWith("-ERR ACL failure");
      assertTrue(isRefused, reply);
      ask(bob, "MULTI");
      String queued = ask(bob, request);
      String done = ask(bob, "EXEC");
      assertFalse((queued + done).contains("secret") || done.contains("+OK"), queued + done);
      assertEquals("secret", ask(admin, "GET b"));
    }
  }

  @Test
  void showsOnlyTheKeysThatAUserMayRead() throws IOException {
    try (RawClient admin = new RawClient(server);
        RawClient bob = new RawClient(server);
        RawClient events = new RawClient(server)) {
      ask(admin, "ACL SETUSER bob on >b ~a* &* +@all");
      ask(bob, "AUTH bob b");
      ask(events, "AUTH bob b");
      ask(events, "PSUBSCRIBE __key*");
      ask(events, "SYNOD WATCH PREFIX ");
      ask(admin, "MSET a1 1 b1 1");

      assertEquals("[a1]", ask(bob, "KEYS *"));
      assertEquals("[0, [a1]]", ask(bob, "SCAN 0"));
      assertEquals("a1", ask(bob, "RANDOMKEY"));
      assertEquals("[pmessage, __key*, __keyspace@0__:a1, set]", events.reply());
      assertEquals("[pmessage, __key*, __keyevent@0__:set, a1]", events.reply());
      assertTrue(events.reply().startsWith("[set, a1, "));
      ask(admin, "SET a2 1");
      assertEquals("[pmessage, __key*, __keyspace@0__:a2, set]", events.reply());
    }
  }

  @Test
  void aTransactionRunsWithTheRightsAtItsEnd() throws IOException {
    try (RawClient admin = new RawClient(server);
        RawClient bob = new RawClient(server)) {
      ask(admin, "ACL SETUSER bob on >b ~a* +@all");
      ask(bob, "AUTH bob b");
      ask(bob, "MULTI");
      assertEquals("+QUEUED", ask(bob, "SET a 1"));
      ask(admin, "ACL SETUSER bob -set");

      assertTrue(ask(bob, "EXEC").startsWith("[-NOPERM ACLs rules changed"));
      assertEquals("nil", ask(admin, "GET a"));
    }
  }

  // ---------------------------------------------------------------- records

  @Test
  void noRecordHoldsAPassword() throws IOException {
    restart(new Access(true, Optional.of("secret0"), Optional.of("secret1"), Optional.empty()));
    try (RawClient client = new RawClient(server);
        RawClient monitor = new RawClient(server)) {
      ask(monitor, "AUTH secret0");
      ask(monitor, "MONITOR");
      ask(client, "AUTH default secret2");
      ask(client, "HELLO 2 AUTH default secret0");
      ask(client, "ACL SETUSER bob on >secret3 +@all");
      String error = ask(client, "ACL SETUSER bob <secret4");
      ask(client, "CONFIG SET requirepass secret5");
      ask(client, "SYNOD DO 1 1 ACL SETUSER bob >secret6");
      ask(client, "SYNOD DO 2 AUTH secret7");
      ask(client, "PING end");

      StringBuilder records = new StringBuilder(error);
      for (String line = ""; !line.contains("end"); line = monitor.reply()) {
        records.append(line);
      }
      for (String request :
          List.of(
              "SLOWLOG GET -1", "ACL LOG", "ACL LIST", "SYNOD LOG", "CLIENT LIST", "INFO all")) {
        records.append(ask(client, request));
      }
      assertTrue(records.toString().contains("(redacted)"));
      assertFalse(records.toString().contains("secret"), records::toString);
    }
  }

  @Test
  void countsAndListsRefusals() throws IOException {
    try (RawClient admin = new RawClient(server);
        RawClient bob = new RawClient(server)) {
      ask(admin, "ACL SETUSER bob on >b ~a* +@all -keys");
      ask(bob, "AUTH bob wrong");
      ask(bob, "AUTH bob b");
      ask(bob, "GET b");
      ask(bob, "KEYS *");
      ask(bob, "KEYS *");

      String log = ask(admin, "ACL LOG");
      assertTrue(
          log.startsWith("[[count, :2, reason, command, context, toplevel, object, keys,"), log);
      assertTrue(log.contains("reason, key, context, toplevel, object, b, username, bob"), log);
      assertTrue(log.contains("reason, auth, context, toplevel, object, AUTH, username, bob"), log);
      String info = ask(admin, "INFO stats");
      assertTrue(info.contains("acl_access_denied_auth:1"), info);
      assertTrue(info.contains("acl_access_denied_cmd:2"), info);
      assertEquals("+OK", ask(admin, "ACL LOG RESET"));
      assertEquals("[]", ask(admin, "ACL LOG"));
    }
  }
}
