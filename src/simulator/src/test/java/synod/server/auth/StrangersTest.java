package synod.server.auth;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import synod.base.Bytes;
import synod.commands.HeldPops;
import synod.commands.Sha1;
import synod.commands.table.WaitingCommands;
import synod.server.SimulatedFixture;
import synod.server.TestClient;
import synod.store.log.Command;

/**
 * Each thing that one user can name and another has made. The manual's user {@code shop} tries it
 * first, and then its owner, which must find it untouched.
 */
final class StrangersTest extends SimulatedFixture {
  /**
   * The columns: the owner, its requests before, the request that both send, and a part of the
   * reply of the stranger and of the owner. A semicolon separates requests, of which the last reply
   * counts. {@code $ID} is the id of the owner's connection.
   */
  private static final String TABLE =
      """
      # sessions and outcomes
      billing | | SYNOD OUTCOME 1 1 | -EXPIRED | [done, 4111]
      billing | | SYNOD OUTCOME 1 2; SYNOD DO 1 2 PUBLISH shop:x y | -EXPIRED | -NOTDONE
      billing | | SYNOD SESSION RESUME 1 | -EXPIRED | :2
      billing | | SYNOD SESSION CLOSE 1 | -EXPIRED | +OK
      billing | | SYNOD SESSION RESUME 1; SYNOD DO 2 DEL billing:card | -ERR no session | :1
      billing | | SYNOD DO 1 1 GETEX billing:card | -EXPIRED | 4111
      billing | | SYNOD DO 1 2 DEL shop:a | -EXPIRED | -NOPERM
      billing | | SYNOD DO 1 9 ACKED 9 DEL billing:x; SYNOD OUTCOME 1 9 | -EXPIRED | [done, :0]
      billing | SYNOD DO 2 SYNOD CALL 2 GETEX billing:card | SYNOD DO 1 2 SYNOD CALL 2 GETEX billing:card | -EXPIRED | [4111]
      billing | MULTI; GETEX billing:card; SYNOD DO 2 EXEC | MULTI; GETEX billing:card; SYNOD DO 1 2 EXEC | -EXPIRED | [4111]
      billing | SYNOD DO 2 EVAL $GET 0 | SYNOD DO 1 2 EVAL $GET 0 | -EXPIRED | 4111
      default | | SYNOD OUTCOME 1 1 | -EXPIRED | [done, 4111]
      default | | SYNOD SESSION CLOSE 1 | -EXPIRED | +OK
      # keys, versions and cursors
      billing | | SYNOD VERSION billing:card | -NOPERM | 4111
      billing | | SYNOD CAS billing:card 0 x | -NOPERM | 4111
      billing | | SYNOD VERSIONS billing:card | -NOPERM | [:
      billing | | SYNOD IF VALUE billing:card 4111 THEN | -NOPERM | [:1, []]
      billing | | SYNOD IF THEN 2 GET billing:card | -NOPERM | 4111
      billing | | SYNOD STALE GET billing:card | -NOPERM | 4111
      billing | | SYNOD ENTRIES billing: | [: | billing:card
      billing | | SCAN 0 | [0, []] | billing:card
      billing | | SCAN 1 | [0, []] | billing:card
      billing | | SCAN 0 MATCH billing:* | [0, []] | billing:card
      billing | | RANDOMKEY | nil | billing:card
      billing | HSET billing:h f 4111 | HSCAN billing:h 0 | -NOPERM | 4111
      billing | | CLUSTER GETKEYSINSLOT 9288 9 | [] | billing:card
      billing | | MEMORY USAGE billing:card | -NOPERM | :
      # watches and messages
      billing | | WATCH billing:card | -NOPERM | +OK
      billing | | SYNOD WATCH billing:card | -NOPERM | watch
      billing | | SYNOD WATCH billing:card OWNER me | -NOPERM | watch
      billing | | SYNOD WATCH PREFIX billing: FROM $FROM | [watch | 4111
      billing | | SYNOD CHANGES billing:card FROM $FROM | -NOPERM | 4111
      billing | | SYNOD CHANGES PREFIX billing: FROM $FROM | , []] | 4111
      billing | SYNOD WATCH billing:card | SYNOD UNWATCH billing:card | [unwatch | [unwatch
      billing | | SUBSCRIBE billing:news | -NOPERM | subscribe
      billing | | PUBLISH billing:news x | -NOPERM | :0
      # locks and their queues
      billing | $LOCK me PX 9000 | SYNOD TOKEN billing:lock | -NOPERM | , me,
      billing | $LOCK me PX 9000 | SYNOD RENEW billing:lock me PX 9000 | -NOPERM | :
      billing | $LOCK me PX 9000 | SYNOD UNLOCK billing:lock me | -NOPERM | :1
      billing | $LOCK me PX 9000 | $LOCK next PX 9000 WAIT | -NOPERM | , :1,
      billing | $LOCK me PX 9000; $LOCK next PX 9000 WAIT | SYNOD UNLOCK billing:lock next; SYNOD TOKEN billing:lock | -NOPERM | , me,
      billing | $LOCK me PX 9000; $LOCK next PX 9000 WAIT | SYNOD LOCKS 0 | [0, [], []] | [next, exclusive,
      billing | | SYNOD ACQUIRE billing:s me PX 9000 PERMITS 2 BLOCK 0 | -NOPERM | [billing:s/1, :
      billing | SYNOD ACQUIRE billing:s me PX 9000 READ | SYNOD RELEASE billing:s me READ | -NOPERM | :1
      # queues
      billing | RPUSH billing:jobs 4111; $HOLD | SYNOD HELD | [] | billing:jobs, 4111
      billing | RPUSH billing:jobs 4111 | EVAL return(redis.call('synod','take',$NEVER,1,'blpop','billing:jobs',0)) 0 | ACL failure | 4111
      billing | XGROUP CREATE billing:s g 0 MKSTREAM | XINFO GROUPS billing:s | -NOPERM | name, g
      billing | XGROUP CREATE billing:s g 0 MKSTREAM | EVAL return(redis.call('synod','take',$NEVER,-1,'xreadgroup','group','g','c','block',0,'streams','billing:s','>')) 0 | ACL failure | nil
      # As in Redis, all users share scripts and functions, which run with their caller's rights.
      billing | SCRIPT LOAD $GET | EVALSHA $SHA 0 | ACL failure | 4111
      billing | SCRIPT LOAD $GET | EVALSHA_RO $SHA 0 | ACL failure | 4111
      billing | FUNCTION LOAD $LIBRARY | FCALL peek 0 | ACL failure | 4111
      # connections and their caches
      billing | | CLIENT TRACKING ON REDIRECT $ID | -NOPERM | +OK
      billing | | CLIENT TRACKING ON BCAST; $CHANGE; PING | +PONG | billing:card
      default | | CLIENT LIST ID $ID | -NOPERM | user=default
      default | | CLIENT UNBLOCK $ID | -NOPERM | :0
      default | | CLIENT KILL ID $ID SKIPME yes | -NOPERM | :0
      # what operators see
      default | | KEYS * | -NOPERM | billing:card
      default | CONFIG SET clients.monitor true | MONITOR | -NOPERM | +OK
      default | CONFIG SET slowlog-log-slower-than 0; GET billing:card | SLOWLOG GET | -NOPERM | billing:card
      default | | COMMANDLOG GET 9 slow | -NOPERM | [
      default | | ACL LOG | -NOPERM | shop
      default | | SYNOD LOG | -NOPERM | 4111
      default | | SYNOD COSTS | -NOPERM | [
      default | | SYNOD EXPLAIN KEY billing:card | -NOPERM | [
      default | | SYNOD EXPLAIN SLOT 1 | -NOPERM | [
      default | | SYNOD HISTORY | -NOPERM | [
      default | | SYNOD EVENTS | -NOPERM | +OK
      default | | SYNOD TRACE | -NOPERM | +OK
      default | | SYNOD CACHES | -NOPERM | []
      default | | SYNOD IMPORTS | -NOPERM | []
      default | | SYNOD BACKUP 1 0 | -NOPERM | -ERR
      """;

  /** The other subcommands that {@code shop} may run. They name nothing of a user. */
  private static final List<String> OF_THE_CLUSTER =
      List.of("synod|help", "synod|leader", "synod|members", "synod|ready", "synod|status");

  private static final String GET = "return(redis.call('get','billing:card'))";
  private static final String LIBRARY =
      "#!lua\tname=cards\nredis.register_function('peek',function()" + GET + "end)";

  private TestClient admin;
  private String ownerId = "";
  private String from = "";

  record Row(String owner, String before, String request, String ofStranger, String ofOwner) {}

  static Stream<Row> rows() {
    return TABLE
        .lines()
        .filter(line -> !line.startsWith("#"))
        .map(line -> Stream.of(line.split("\\|", -1)).map(String::strip).toList())
        .map(row -> new Row(row.get(0), row.get(1), row.get(2), row.get(3), row.get(4)));
  }

  @BeforeEach
  void addUsers() {
    admin = connect();
    for (String name : List.of("shop", "billing")) {
      String rules = "ACL SETUSER NAME on nopass ~NAME:* &NAME:* +@all -@dangerous";
      assertEquals("+OK", admin.ask(rules.replace("NAME", name)));
    }
  }

  private TestClient logIn(String user) {
    TestClient client = connect();
    client.ask("HELLO 3 AUTH " + user + " any");
    return client;
  }

  /** The reply to the last request, with the messages around it. */
  private String ask(TestClient client, String requests) {
    StringBuilder replies = new StringBuilder();
    for (String request : requests.split("; ", -1)) {
      if (request.equals("$HOLD")) {
        holdJob();
      } else if (request.equals("$CHANGE")) {
        admin.ask("SET billing:card 4111");
      } else if (!request.isEmpty()) {
        replies = new StringBuilder(client.ask(filled(request)));
      }
    }
    while (client.hasReply()) {
      replies.append(client.reply());
    }
    return replies.toString();
  }

  private String filled(String request) {
    return request
        .replace("$LOCK", "SYNOD LOCK billing:lock")
        .replace("$LIBRARY", LIBRARY)
        .replace("$GET", GET)
        .replace("$SHA", Sha1.hex(Bytes.utf8(GET)).utf8())
        .replace("$NEVER", "'" + Long.MAX_VALUE + "'")
        .replace("$FROM", from)
        .replace("$ID", ownerId);
  }

  /** A blocking pop whose delivery is not reported. */
  private void holdJob() {
    List<Bytes> pop = Command.Call.of("blpop", "billing:jobs", "0").arguments();
    var take =
        new Command.Call(WaitingCommands.take(pop, Long.MAX_VALUE, 1), Command.CallLimits.NONE);
    write(new Command.OfPops.Take(1, HeldPops.Orphans.RETURN, take));
  }

  @ParameterizedTest
  @MethodSource("rows")
  void onlyItsOwnerReachesIt(Row row) {
    TestClient owner = logIn(row.owner());
    ownerId = owner.ask("CLIENT ID").substring(1);
    from = admin.ask("SYNOD CAS billing:card 0 4111").substring(1);
    assertEquals("4111", ask(owner, "SYNOD SESSION OPEN; SYNOD DO 1 GETEX billing:card"));
    assertFalse(ask(owner, row.before()).startsWith("-"));

    String ofStranger = ask(logIn("shop"), row.request());
    String ofOwner = ask(owner, row.request());

    assertTrue(ofStranger.contains(row.ofStranger()), ofStranger);
    assertFalse(ofStranger.contains("4111"), ofStranger);
    assertTrue(row.request().contains("billing:card") || !ofStranger.contains("card"), ofStranger);
    assertTrue(ofOwner.contains(row.ofOwner()), ofOwner);
  }

  @ParameterizedTest
  @CsvSource({
    "SYNOD LOCKS 0, synod|locks",
    "SYNOD HELD, synod|held",
    "SYNOD ENTRIES billing:, synod|watch",
    "KEYS *, keys",
    "SCAN 0, scan",
    "RANDOMKEY, randomkey",
    "CLUSTER GETKEYSINSLOT 9288 9, cluster|getkeysinslot",
    "MULTI; KEYS *; TTL shop:a; EXEC, keys",
    "MULTI; SYNOD LOCKS 0; DEL shop:a; EXEC, synod|locks",
    "MULTI; SCAN 0; DEL shop:a; EXEC, scan"
  })
  void aListingNeedsTheRightToAKeyWithItsOwnCommand(String listing, String command) {
    admin.ask("SYNOD LOCK billing:card 4111 PX 9000");
    admin.ask("RPUSH billing:jobs 4111");
    holdJob();

    admin.call("ACL", "SETUSER", "shop", "+keys", "(~billing:* +ttl)").reply();
    String hidden = ask(logIn("shop"), listing);
    admin.call("ACL", "SETUSER", "shop", "(~billing:* +" + command + ")").reply();
    String shown = ask(logIn("shop"), listing);

    assertFalse(hidden.contains("billing"), hidden);
    assertTrue(shown.contains("billing"), shown);
  }

  @Test
  void theTableHasEachSubcommandOfSynodThatAStrangerMayRun() {
    List<String> closed = names("ACL CAT dangerous");
    List<String> missing =
        names("COMMAND LIST FILTERBY PATTERN synod|*").stream()
            .filter(name -> !closed.contains(name) && !OF_THE_CLUSTER.contains(name))
            .map(name -> name.replace('|', ' ').toUpperCase(Locale.ROOT))
            .filter(name -> rows().noneMatch(row -> filled(row.request()).contains(name)))
            .toList();

    assertEquals(List.of(), missing);
  }

  private List<String> names(String request) {
    List<String> names = List.of(admin.ask(request).replaceAll("[\\[\\]]", "").split(", "));
    assertTrue(names.contains("synod|log"), names::toString);
    return names;
  }
}
