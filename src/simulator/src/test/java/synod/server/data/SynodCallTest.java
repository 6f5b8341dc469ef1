package synod.server.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import synod.base.Bytes;
import synod.commands.Arguments;
import synod.commands.table.RedisCommands;
import synod.server.SimulatedFixture;
import synod.server.TestClient;

/** The commands that one request carries. {@link NumberedTransactionsTest} has the repeats. */
final class SynodCallTest extends SimulatedFixture {
  private static final String REFUSED_OF_STORE =
      """
      blmove blmpop blpop brpop brpoplpush bzmpop bzpopmax bzpopmin select unwatch watch
      """;

  /** Add a command only if it may run twice, on any connection. */
  private static final String ALLOWED_OF_SERVER =
      """
      acl|cat acl|dryrun acl|genpass acl|getuser acl|list acl|log acl|users acl|whoami client|list
      cluster|countkeysinslot cluster|getkeysinslot cluster|info cluster|keyslot cluster|myid
      cluster|myshardid cluster|nodes cluster|replicas cluster|shards cluster|slaves cluster|slots
      commandlog|get commandlog|len command|count command|docs command|getkeys
      command|getkeysandflags command|info command|list config|get config|rewrite info lastsave
      latency|doctor latency|graph latency|histogram latency|history latency|latest lolwut
      memory|doctor memory|malloc-stats memory|purge memory|stats module|list role
      sentinel|ckquorum sentinel|get-master-addr-by-name sentinel|get-primary-addr-by-name
      sentinel|master sentinel|masters sentinel|myid sentinel|primaries sentinel|primary
      sentinel|replicas sentinel|sentinels sentinel|slaves slowlog|get slowlog|len synod|audit
      synod|caches synod|costs synod|entries synod|explain synod|hash synod|history synod|leader
      synod|leases synod|log synod|members synod|metrics synod|ready synod|stale synod|status
      synod|upgrade
      """;

  private TestClient client;
  private long session = 1;
  private int number;

  @BeforeEach
  void openSession() {
    client = connect();
    assertEquals(":1", client.ask("SYNOD SESSION OPEN"));
  }

  static String request(int number, String... commands) {
    return request(1, number, commands);
  }

  private static String request(long session, int number, String... commands) {
    StringBuilder line =
        new StringBuilder("SYNOD DO " + session + " " + number + " ACKED 0 SYNOD CALL");
    for (String command : commands) {
      line.append(' ').append(command.split(" ").length).append(' ').append(command);
    }
    return line.toString();
  }

  private String call(String... commands) {
    return client.ask(request(session, ++number, commands));
  }

  private void send(String command) {
    client.call(request(++number, command).split(" "));
  }

  private static void assertBegins(String beginning, String reply) {
    assertTrue(reply.startsWith(beginning), reply);
  }

  @Test
  void eachCommandOfTheTableRunsOrIsRefusedByName() {
    Set<String> refused = new TreeSet<>();
    Set<String> allowed = new TreeSet<>();
    List<String> names = List.of(client.ask("COMMAND LIST").replaceAll("[\\[\\]]", "").split(", "));
    for (String name : names) {
      if (names.contains(name + "|help")) {
        continue;
      }
      List<String> words = shortestRequest(name);
      String reply = call(String.join(" ", words));
      boolean isOfStore =
          RedisCommands.find(new Arguments(words.stream().map(Bytes::utf8).toList())).isPresent();
      boolean hasRun = reply.startsWith("[");
      assertTrue(hasRun || reply.startsWith("-ERR '" + name + "' is not allowed"), name + reply);
      if (hasRun != isOfStore && !name.endsWith("|help")) {
        (hasRun ? allowed : refused).add(name);
      }
      assertEquals("+PONG", client.ask("PING"), name);
    }
    assertEquals(List.of(REFUSED_OF_STORE.split("\\s+")), List.copyOf(refused));
    assertEquals(List.of(ALLOWED_OF_SERVER.split("\\s+")), List.copyOf(allowed));
  }

  private List<String> shortestRequest(String name) {
    int arity = Integer.parseInt(client.ask("COMMAND INFO " + name).split(", :?")[1]);
    List<String> words = new ArrayList<>(List.of(name.split("\\|")));
    while (words.size() < Math.abs(arity)) {
      words.add("1");
    }
    return words;
  }

  @Test
  void runsScriptsLocksAndQuestions() {
    String sha = call("SCRIPT LOAD return(7)").substring(1, 41);
    assertEquals("[:7, :7]", call("EVALSHA " + sha + " 0", "EVALSHA_RO " + sha + " 0"));
    String library = "#!lua name=l\nredis.register_function('f', function() return 8 end)";
    client.call("SYNOD", "DO", "99", "SYNOD", "CALL", "3", "FUNCTION", "LOAD", library);
    assertEquals("[l]", client.reply());
    assertEquals("[:8, +PONG]", call("FCALL f 0", "PING"));
    assertBegins("[:", call("SYNOD LOCK l me PX 60000"));
    assertEquals("[:1, [0, [l]]]", call("DBSIZE", "SCAN 0"));
    assertTrue(call("INFO server").contains("redis_version"));
  }

  @Test
  void publishesOnce() {
    TestClient subscriber = connect();
    subscriber.ask("SUBSCRIBE c");

    assertEquals("[:1]", call("PUBLISH c a"));
    assertEquals("[:1]", client.ask(request(number, "PUBLISH c a")));
    call("PUBLISH c b");

    assertEquals("[message, c, a]", subscriber.reply());
    assertEquals("[message, c, b]", subscriber.reply());
  }

  @Test
  void theErrorOfACommandStandsInsideTheArray() {
    assertBegins("[-BUSY", call("EVAL return{err='BUSY\\32x'} 0"));
    assertBegins("[-EXPIRED", call("EVAL_RO return{err='EXPIRED\\32x'} 0"));
    assertBegins("[+OK, -ERR value is not", call("SET k v", "INCR k"));
    assertBegins("[-WRONGTYPE", call("LLEN k"));
  }

  @Test
  void aMistakeRefusesAllCommands() {
    assertBegins("-ERR unknown command 'NO'", call("INCR n", "NO"));
    assertBegins("-ERR unknown subcommand 'TAKE'", call("INCR n", "SYNOD TAKE a b c"));
    assertBegins("-ERR wrong number of arguments for 'get'", call("INCR n", "GET"));
    assertBegins("-ERR 'xread' is not allowed", call("INCR n", "XREAD BLOCK 0 STREAMS s 0"));
    assertBegins("-ERR 'synod|import' is not", call("SYNOD IMPORT STEP a b c", "INCR n"));
    for (String words : List.of("", " 0", " -1 PING", " x", " 3 INCR n", " 2 INCR n 1")) {
      assertBegins("-ERR SYNOD CALL count", client.ask(request(1) + words));
    }
    assertBegins("-ERR SYNOD CALL needs", client.ask("SYNOD CALL 2 INCR n"));
    assertEquals(":0", client.ask("DBSIZE"));
  }

  @Test
  void aPipelineStartsAtOnceAndKeepsItsOrderAndDatabase() {
    client.ask("SELECT 2");
    tap.hold();
    List.of("GET n", "INCR n", "GET n", "PING", "INCR n", "GET n").forEach(this::send);
    client.call("SELECT", "0");
    send("GET n");

    assertHeld(7);
    tap.resume();
    tap.releaseAll();

    List.of("[nil]", "[:1]", "[1]", "[+PONG]", "[:2]", "[2]", "+OK", "[nil]")
        .forEach(reply -> assertEquals(reply, client.reply()));
  }

  @Test
  void aReadNeedsNoSlotAndSeesNoKeyThatIsDue() {
    call("SET k v PX 20");
    long before = loggedCommands();
    assertEquals("[v]", call("GET k"));
    assertEquals(before, loggedCommands());

    leap(25);

    assertEquals("[nil]", call("GET k"));
  }

  @Test
  void eachCommandNeedsItsRights() {
    client.ask("ACL SETUSER app on nopass ~a +synod|do +synod|call +get +set +eval +publish");
    client.ask("ACL SETUSER app +synod|session");
    client.ask("AUTH app any");
    session = Long.parseLong(client.ask("SYNOD SESSION OPEN").substring(1));

    assertEquals("[+OK, v]", call("SET a v", "GET a"));
    for (String command : List.of("GET b", "SET b v", "DEL a", "INFO", "PUBLISH c m")) {
      assertBegins("-NOPERM ", call("GET a", command));
    }
    assertBegins("[-ERR ACL failure", call("EVAL return(redis.call('get','b')) 0"));
    ask("ACL", "SETUSER", "app", "-synod|call");
    assertBegins("-NOPERM ", call("GET a"));
  }

  @Test
  void eachCommandIsCountedAndAudited() {
    call("FLUSHALL", "SET k v", "INCR k");
    call("GET k");

    String info = client.ask("INFO everything");
    for (String line :
        List.of("cmdstat_get:calls=1,.*", "cmdstat_incr:.*failed_calls=1", "keyspace_hits:1")) {
      assertTrue(info.lines().anyMatch(each -> each.matches(line)), line);
    }
    assertEquals(1, takeLog().stream().filter(line -> line.matches(".*FLUSHALL.*done")).count());
  }

  @Test
  void theMonitorShowsEachCommandAndNoPassword() {
    assertEquals("+OK", client.ask("CONFIG SET slowlog-log-slower-than 0 clients.monitor true"));
    TestClient monitor = connect();
    assertEquals("+OK", monitor.ask("MONITOR"));

    call("PING", "AUTH secret");
    call("ACL DRYRUN default AUTH secret");
    call("SYNOD DO 1 CONFIG SET requirepass secret");
    client.ask(request(9) + " 9 PING HELLO 3 AUTH default secret");
    client.ask("SYNOD CALL 2 AUTH secret");
    call("GET end");

    String shown = client.ask("SLOWLOG GET 100");
    while (!shown.endsWith("] \"GET\" \"end\"")) {
      shown += monitor.reply();
    }
    assertFalse(shown.contains("secret"), shown);
  }
}
