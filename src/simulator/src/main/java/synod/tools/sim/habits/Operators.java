package synod.tools.sim.habits;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import synod.base.Invariant;
import synod.commands.Reply;
import synod.paxos.Epoch;
import synod.tools.sim.net.Replies;
import synod.tools.sim.world.SimulatedReplica;

/**
 * People and tools that ask a replica about itself, in whatever state it is. They leave out what
 * tells of the real process, such as {@code INFO memory}, since no seed could repeat that.
 */
final class Operators {
  private static final List<String> QUESTIONS =
      List.of(
          "INFO clients persistence stats replication cluster keyspace errorstats",
          "INFO commandstats latencystats",
          "CLIENT LIST",
          "CLIENT LIST TYPE pubsub",
          "CLIENT INFO",
          "CLIENT GETNAME",
          "CLIENT NO-EVICT ON",
          "CLIENT NO-TOUCH ON",
          "CLIENT KILL ID 100000",
          "CLIENT KILL USER default LADDR 10.9.9.9:1 SKIPME yes",
          "CLIENT HELP",
          "COMMAND COUNT",
          "COMMAND INFO get eval xreadgroup",
          "COMMAND DOCS set",
          "COMMAND GETKEYS mset a 1 b 2",
          "COMMAND LIST FILTERBY ACLCAT blocking",
          "CONFIG GET *",
          "CONFIG SET slowlog-log-slower-than 1000",
          "CONFIG RESETSTAT",
          "SYNOD CONFIGURE clients.slowlog-max-length 64",
          "SLOWLOG GET 5",
          "SLOWLOG LEN",
          "SLOWLOG RESET",
          "LATENCY LATEST",
          "LATENCY HISTORY command",
          "LATENCY HISTOGRAM set get",
          "LATENCY DOCTOR",
          "LATENCY RESET",
          "MEMORY STATS",
          "PUBSUB CHANNELS",
          "PUBSUB NUMSUB numbers",
          "PUBSUB NUMPAT",
          "PUBSUB SHARDCHANNELS",
          "ACL WHOAMI",
          "ACL USERS",
          "ACL CAT scripting",
          "ACL LOG",
          "TIME",
          "LASTSAVE",
          "DBSIZE",
          "WAIT 1 100",
          "SYNOD STATUS",
          "SYNOD LEADER",
          "SYNOD READY",
          "SYNOD READY VOTER",
          "SYNOD MEMBERS",
          "SYNOD LOG 1 5",
          "SYNOD HASH",
          "SYNOD AUDIT",
          "SYNOD HISTORY",
          "SYNOD EXPLAIN LEADER",
          "SYNOD EXPLAIN SLOT 3",
          "SYNOD EXPLAIN KEY s0",
          "SYNOD STALE GET s0",
          "SYNOD CACHES",
          "SYNOD LEASES",
          "SYNOD UPGRADE",
          "SYNOD HELD");

  /** They change nothing, and whether they are refused depends on the members of the moment. */
  private static final List<String> PLANS =
      List.of(
          "SYNOD MEMBER ADD 9 10.0.0.9 2551 2561 7001 DRYRUN",
          "SYNOD MEMBER ADD 9 10.0.0.9 2551 2561 7001 ANNOUNCE db9 6009 SENTINEL 26009 DRYRUN",
          "SYNOD MEMBER REMOVE 1 DRYRUN",
          "SYNOD MEMBER REMOVE 3 DRYRUN",
          "SYNOD MEMBER REPLACE 2 DRYRUN",
          "SYNOD MEMBER MOVE 2 10.0.1.2 2551 2561 7001 DRYRUN",
          "SYNOD MEMBER MOVE 1 ANNOUNCE db1 6001 DRYRUN",
          "SYNOD MEMBER SET 1 2 PRIORITY 5 3 NON-VOTING DRYRUN",
          "SYNOD MEMBER SET 1 2 3 VOTER QUORUMS 3 1 DRYRUN",
          "SYNOD QUORUMS 3 3 DRYRUN",
          "SYNOD SNAPSHOT",
          "SYNOD BACKUP",
          "SAVE",
          "BGREWRITEAOF",
          "WAITAOF 1 1 100",
          "SYNOD COSTS 5",
          "CLUSTER COUNTKEYSINSLOT 3300",
          "CLUSTER GETKEYSINSLOT 3300 2",
          "CONFIG REWRITE",
          "SYNOD RELOAD");

  private static final List<String> OF_DISCOVERY =
      List.of(
          "SENTINEL MASTERS",
          "SENTINEL MASTER synod",
          "SENTINEL REPLICAS synod",
          "SENTINEL SENTINELS synod",
          "SENTINEL CKQUORUM synod",
          "SENTINEL MYID",
          "ROLE",
          "PING");

  private static final List<String> OF_CLUSTER =
      List.of(
          "CLUSTER SLOTS",
          "CLUSTER SHARDS",
          "CLUSTER NODES",
          "CLUSTER INFO",
          "CLUSTER MYID",
          "CLUSTER KEYSLOT key",
          "READONLY");

  private Operators() {}

  /** Each gets a reply in its place. Some replies are errors during the faults. */
  static void questions(Program program) {
    BlockingClient operator = program.connect();
    int first = program.between(0, QUESTIONS.size() - 1);
    for (int i = 0; i < QUESTIONS.size() / 2; i++) {
      ask(operator, QUESTIONS.get((first + i) % QUESTIONS.size()), program);
    }
  }

  /** Dry runs and requests for copies, each of which gets a reply in its place. */
  static void plans(Program program) {
    BlockingClient operator = program.connect();
    int epoch = program.world().epoch().number();
    boolean mayChange = !program.world().isCalm() || program.world().mayStillChange();
    for (String plan : PLANS) {
      operator.send(plan.split(" ", -1));
      operator.send("ECHO", plan);
      Reply reply = operator.anyReply();
      program.world().log(() -> plan + ": " + Replies.show(reply));
      operator.expect(plan);
    }
    Invariant.check(
        mayChange || program.world().epoch().number() == epoch, "I37: a dry run changes members");
  }

  private static void ask(BlockingClient client, String question, Program program) {
    client.send("ECHO", question);
    client.expect(question);
    client.send(question.split(" ", -1));
    Reply reply = program.world().isCalm() ? client.reply() : client.anyReply();
    program.world().log(() -> question + ": " + Replies.show(reply));
  }

  /** All replicas lead their clients to the same leader. */
  static void discovery(Program program) {
    BlockingClient sentinel = program.connectToSentinel();
    sentinel.call("HELLO", "2");
    sentinel.call("INFO", "sentinel");
    OF_DISCOVERY.forEach(question -> sentinel.call(question.split(" ", -1)));
    sentinel.send("GET", "key");
    sentinel.expectError("only a sentinel");
    BlockingClient client = program.connect();
    OF_DISCOVERY.forEach(question -> ask(client, question, program));
    OF_CLUSTER.forEach(question -> ask(client, question, program));
    if (program.world().isCalm()) {
      SimulatedReplica leader = program.world().leader().orElseThrow();
      Epoch.Address address = leader.epoch().member(leader.self()).orElseThrow().address();
      client.send("SENTINEL", "get-master-addr-by-name", "synod");
      client.expectItems(address.host(), "" + address.clientPort());
    }
  }

  /** Feeds show what another client does, and end with their connections. */
  static void feeds(Program program) {
    String key = program.key("shown");
    BlockingClient monitor = program.connect();
    monitor.ok("MONITOR");
    BlockingClient events = program.connect();
    events.call(
        program.between(0, 1) == 0
            ? new String[] {"SYNOD", "EVENTS"}
            : new String[] {"SYNOD", "EVENTS", "FIELDS"});
    program.connect().call("EVAL", "return redis.call('set', KEYS[1], 'v')", "1", key);
    while (!Replies.text(monitor.reply()).contains(key)) {
      program.pass(0);
    }
    events.reply();
    monitor.send("RESET");
  }

  /** A new user can log in at any replica, and its deletion closes its connections there. */
  static void users(Program program) {
    String user = program.name("reader");
    String allowed = program.key("allowed");
    String written = program.key("written");
    BlockingClient operator = program.connectElsewhere();
    operator.ok(
        "ACL",
        "SETUSER",
        user,
        "on",
        "nopass",
        "%R~" + allowed,
        "%W~" + written,
        "+set",
        "&news",
        "+@read",
        "+@connection",
        "+@transaction");
    operator.call("ACL", "GETUSER", user);
    operator.ok("ACL", "DRYRUN", user, "GET", allowed);
    BlockingClient client = program.connectAsStranger(program.home());
    client.ok("AUTH", user, "any");
    client.send("GET", allowed);
    client.expect(Reply.NIL);
    client.send("GET", "forbidden");
    client.expectError("NOPERM");
    client.ok("MULTI");
    client.send("SET", allowed, "value");
    client.expectError("NOPERM");
    client.send("EXEC");
    client.expectError("EXECABORT");
    BlockingClient writer = program.connectAsStranger(program.home());
    writer.ok("AUTH", user, "any");
    writer.ok("SET", written, "before");
    operator.call("ACL", "DELUSER", user);
    client.send("GET", allowed);
    writer.send("SET", written, "after");
    expectLockedOut(client);
    expectLockedOut(writer);
  }

  /** The connection of a deleted user closes, perhaps after a refusal. */
  private static void expectLockedOut(BlockingClient client) {
    Reply reply = client.anyReply();
    Invariant.check(
        Replies.isError(reply), "I37: %s of a deleted user gets %s", client, Replies.show(reply));
    if (!Replies.isError(reply, "NOPERM", "NOAUTH", "CLOSED")) {
      throw new Program.Interrupted(client + " gets " + Replies.show(reply));
    }
    client.expectClose();
  }

  /** A wrong request gets its error, and only a broken protocol closes the connection. */
  static void mistakes(Program program) {
    BlockingClient client = program.connect();
    client.send("NOSUCHCOMMAND", "argument");
    client.expectError("unknown command");
    client.send("GET");
    client.expectError("wrong number of arguments");
    client.send("CLIENT", "NOSUCHPART");
    client.expectError("unknown subcommand");
    client.send("GET", "k".repeat(5_000));
    client.expectError("ERR");
    client.wire().send("ECHO \"in\\x6cine\\n\" \r\n\r\nECHO 'it\\'s'\n".getBytes(UTF_8));
    client.expect("inline\n");
    client.expect("it's");
    client.send("CLIENT", "REPLY", "SKIP");
    client.send("ECHO", "skipped");
    client.ok("MULTI");
    client.ok("DISCARD");
    String garbage =
        List.of("*1\r\n$x\r\n", "*1\r\n$1\r\nlonger\r\n", "GET / HTTP/1.1\r\n", "ECHO \"open\r\n")
            .get(program.between(0, 3));
    client.wire().send((garbage + "PING\r\n".repeat(program.between(0, 3_000))).getBytes(UTF_8));
    client.expectError("Protocol error");
    client.expectClose();
  }
}
