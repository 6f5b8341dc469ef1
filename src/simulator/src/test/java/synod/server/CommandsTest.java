package synod.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import synod.base.Level;
import synod.paxos.ReplicaId;
import synod.server.admin.StatusFields;
import synod.server.admin.StatusParser;
import synod.store.tables.Tables;
import synod.tools.sim.script.Knob;
import synod.tools.sim.script.WorldSettings;

final class CommandsTest extends SimulatedFixture {
  @Override
  public WorldSettings worldSettings() {
    return threeReplicas();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "ping | +PONG",
        "PING hi | hi",
        "ECHO hi | hi",
        "SELECT 0 | +OK",
        "SELECT 16 | -ERR DB index is out of range",
        "HELLO 4 | -NOPROTO unsupported protocol version",
        "HELLO 3 AUTH u p | -WRONGPASS invalid username-password pair or user is disabled.",
        "RESET | +RESET",
        "CLIENT SETNAME me | +OK",
        "CLIENT GETNAME | nil",
        "CLIENT SETINFO lib-name x | +OK",
        "CONFIG GET save | [save, ]",
        "CONFIG GET appendonly | [appendonly, yes]",
        "COMMAND INFO get no | [[get, :2, [+readonly], :1, :1, :1, [+@read, +@string, +@fast], [], [], []], nil]",
        "EXISTS a a | :0",
        "MGET a b | [nil, nil]",
        "DEL a | :0",
        "GET | -ERR wrong number of arguments for 'get' command",
        "MSET a b c | -ERR wrong number of arguments for 'mset' command",
        "FLY a b | -ERR unknown command 'FLY', with args beginning with: 'a' 'b'",
        "SYNOD LEADER | :1",
        "SYNOD ELECT | +OK",
        "SYNOD CRASH learner | +OK",
        "SYNOD CRASH cook | -ERR unknown role 'cook'. Try one of: proposer, acceptor, learner,"
            + " elector",
        "SYNOD CUT 1 | +OK",
        "SYNOD CUT 2 | -ERR '2' is no other replica. Try one of: 1, 3",
        "SYNOD CUT x | -ERR 'x' is no other replica. Try one of: 1, 3",
        "SYNOD SLOW 1000 | +OK",
        "SYNOD SLOW 1001 | -ERR SYNOD SLOW ms takes a number from 0 to 1000",
        "SYNOD SLOW -1 | -ERR SYNOD SLOW ms takes a number from 0 to 1000",
        "SYNOD HEAL 1 | +OK",
        "SYNOD HEAL 7 | -ERR '7' is no other replica. Try one of: 1, 3",
        "SYNOD HEAL | +OK",
        "SYNOD HEAL 1 2 | -ERR SYNOD HEAL [replica] takes one replica, or none for all",
        "SYNOD EXPLAIN KEY nothing | [version, 0]",
        "SYNOD EXPLAIN SLOT 0 | -ERR a slot is 1 or more",
        "SYNOD EXPLAIN everything | -ERR SYNOD EXPLAIN takes SLOT n, LEADER or KEY key [DB n]",
        "SYNOD HISTORY 0 | -ERR SYNOD HISTORY [count] takes a number of 1 or more",
        "SYNOD LEASES OFF | +OK",
        "SYNOD LEASES MAYBE | -ERR say LEASES, LEASES ON or LEASES OFF",
        "SYNOD LEASES ON NOW | -ERR say LEASES, LEASES ON or LEASES OFF",
        "SYNOD UPGRADE FINISH | +OK",
        "SYNOD REPAIR | -ERR nothing to repair: replica 2 is a voter, and no majority has another"
            + " state",
        "SYNOD UPGRADE SOON | -ERR say UPGRADE, or UPGRADE FINISH",
        "SYNOD READMIT | -ERR nothing to readmit: the disk of replica 2 is voting, not quarantined",
        "SYNOD MEMBER ADD 2 a 1 2 3 | -ERR replica 2 is a member already: REPLACE 2 takes its new"
            + " disk, MOVE 2 its new address",
        "SYNOD MEMBER REMOVE 2 | -ELSEWHERE replica 2 does not remove itself: ask another member"
            + " (1, 3)",
        "SYNOD QUORUMS 3 1 DRYRUN | [voters 1 2 3 as before: none may fail instead of one, and a"
            + " write waits for one disk instead of two, an election needs three voters]",
        "SYNOD STALE SET a | -ERR SYNOD STALE GET key is all that may be stale",
        "SYNOD FLY | -ERR unknown subcommand 'FLY'. Try SYNOD HELP.",
        "SYNOD SNAPSHOT | -ERR this replica has no disk of its own",
        "SYNOD BACKUP there | -ERR SYNOD BACKUP takes an absolute path on the machine of replica 2",
        "SYNOD LOG x | -ERR SYNOD LOG [from] [count] takes a slot and a number",
      })
  @Tag("slow")
  void answersAsRedisDoes(String line, String reply) {
    TestClient client = connect();
    String said = client.call(line.split(" ", -1)).reply();

    assertEquals(reply, said.stripTrailing());
    assertEquals("+PONG", client.call("PING").reply());
  }

  @Test
  void changesTheMembers() {
    TestClient client = connect();
    String before = client.call("SYNOD", "MEMBERS").reply();
    String head = "[epoch, 0, first_slot, 1, level, " + Level.NEWEST + ", quorums, 2 2, ";
    assertTrue(before.startsWith(head), before);
    assertTrue(
        before.contains(
            "member.1, host=10.0.0.1 artery=2551 link=2561 client=7001 priority=0 role=voter"
                + " disk="),
        before);
    assertTrue(before.contains(" reached=yes leads=yes"), before);

    client.call("SYNOD", "MEMBER", "REMOVE", "3", "DRYRUN").reply();
    assertEquals(before, client.call("SYNOD", "MEMBERS").reply());

    assertEquals(
        "[voters 1 2 in place of 1 2 3: none may fail instead of one, and a write waits for two"
            + " disks, replica 3 leaves: stop it and erase its disk after the OK, not before, OK]",
        client.call("SYNOD", "MEMBER", "REMOVE", "3").reply());
    String after = client.call("SYNOD", "MEMBERS").reply();
    assertTrue(after.startsWith("[epoch, 1, "), after);
    assertFalse(after.contains("member.3"), after);
  }

  /** An {@code ERR} would promise that nothing was done. */
  @ParameterizedTest
  @ValueSource(strings = {"SYNOD MEMBER REMOVE 3", "SYNOD QUORUMS 3 1"})
  @Tag("slow")
  void aChangeThatMayStillComeIsUnknown(String line) {
    TestClient client = connect().call(line.split(" ", -1));
    world.network().cut(replica.self(), new ReplicaId(1));

    String reply = client.reply();

    assertTrue(reply.startsWith("-UNKNOWN epoch=1 "), reply);
  }

  /** Other clients are served while a change is under way. */
  @Test
  void asksToRepeatAChangeWhoseNewcomerIsSilent() {
    TestClient operator = connect().send("SYNOD MEMBER ADD 4 10.0.0.4 2551 2561 7001\r\n");

    assertEquals("+OK", ask("SET", "a", "1"));
    assertFalse(operator.hasReply());
    assertTrue(operator.reply().startsWith("-TRYAGAIN replica 4 does not answer"));
  }

  @Test
  void answersNilWithoutALeader() {
    machine(1).kill("it leads");
    machine(3).kill("it could lead");
    await("no replica leads", () -> replica.leader().isEmpty());
    TestClient client = connect();
    assertEquals("nil", client.call("SYNOD", "LEADER").reply());
  }

  @Test
  void explainsALeaderWithItsQuorums() {
    startAnew(threeReplicas().with(Knob.PHASE1, 3).with(Knob.PHASE2, 1));
    TestClient client = connect();
    String said = client.call("SYNOD", "EXPLAIN", "LEADER").reply();

    assertTrue(said.contains(", quorums, 3 1, "), said);
    assertTrue(said.contains(", replicas, 1 2 3, reached, 1 2 3, "), said);
  }

  @Test
  void switchesBetweenResp3AndResp2() {
    TestClient client = connect();
    assertTrue(client.call("HELLO", "3").reply().startsWith("map[server, synod, version"));
    assertTrue(client.call("SYNOD", "STATUS").reply().startsWith("map[id, 2, leader, 1"));
    assertEquals("*1\r\n_\r\n", client.call("MGET", "a").read(7));
    assertTrue(client.call("HELLO", "2").reply().startsWith("[server, synod"));
    assertEquals("*1\r\n$-1\r\n", client.call("MGET", "a").read(9));
  }

  @Test
  void infoHasTheSectionsOfRedisAndItsOwn() {
    TestClient client = connect();
    String all = client.call("INFO").reply();
    String one = client.call("INFO", "replication").reply();

    List.of("# Server\r\n", "# Clients\r\n", "# Replication\r\nrole:master\r\n", "# Paxos\r\n")
        .forEach(part -> assertTrue(all.contains(part), all));
    assertTrue(one.startsWith("# Replication\r\n") && !one.contains("# Server"), one);
  }

  @Test
  void parsesTheStatusThatItWrites() {
    Map<String, String> fields = new LinkedHashMap<>(StatusFields.of(replica.status()));
    fields.put("of_a_later_version", "x");

    assertEquals(replica.status(), StatusParser.parse(fields));
  }

  @Test
  void answersTheLastTwentySlotsOfTheLogOrTheGivenOnes() {
    for (int i = 0; i < 30; i++) {
      ask("SET", "k", "v" + i);
    }
    long newest = replica.status().applied();

    List<String> last = List.of(ask("SYNOD", "LOG").split(", ", -1));

    assertEquals(20, last.size());
    assertTrue(last.get(19).matches(newest + " \\d{13} 1 set k v29]"), last::toString);
    assertEquals(
        "[" + last.get(1) + ", " + last.get(2) + "]", ask("SYNOD", "LOG", "" + (newest - 18), "2"));
  }

  @Test
  void answersTheHashesOfAppliedSlots() {
    List.of("a", "b", "c").forEach(key -> ask("SET", key, "1"));
    long slot = replica.status().applied();

    String newest = ask("SYNOD", "HASH");
    String both = ask("SYNOD", "HASH", "" + (slot - 1), "9");

    assertTrue(newest.matches("\\[" + slot + " [0-9a-f]{16} 3 [0-9a-f]{16}]"), newest);
    assertTrue(
        both.startsWith("[" + (slot - 1) + " ") && both.endsWith(", " + newest.substring(1)), both);
    assertEquals(
        "-ERR SYNOD HASH [from] [count] takes a slot and a number", ask("SYNOD", "HASH", "x"));
  }

  @Test
  void auditFindsAStoreThatDiffersFromItsHash() {
    ask("SET", "a", "1");
    assertTrue(ask("SYNOD", "AUDIT").startsWith("[sound, yes, told, "));

    Tables rotten = machine.state().tables();
    rotten.clearKeys();
    machine.kill("its memory rots");
    machine.plant(rotten, machine.clusterId());
    machine.start();

    assertTrue(ask("SYNOD", "AUDIT").startsWith("[sound, no, told, "));
  }
}
