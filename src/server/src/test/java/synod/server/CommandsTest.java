package synod.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import synod.base.Level;
import synod.diagnostics.Entry;
import synod.diagnostics.EventText;
import synod.diagnostics.Fact;
import synod.diagnostics.Lines;
import synod.gateway.ChangeOutcome;
import synod.paxos.Ballot;
import synod.paxos.Event;
import synod.paxos.ReplicaId;
import synod.server.admin.StatusFields;
import synod.server.admin.StatusParser;

final class CommandsTest extends ServerFixture {
  private static final Fact.Happened LED =
      EventText.happened(new Event.Led(new Ballot(7, new ReplicaId(1)), 12));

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
        "SYNOD CUT 2 | -ERR '2' is no other replica. Try one of: 1",
        "SYNOD CUT x | -ERR 'x' is no other replica. Try one of: 1",
        "SYNOD HEAL 1 | +OK",
        "SYNOD HEAL 7 | -ERR '7' is no other replica. Try one of: 1",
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
        "SYNOD READMIT | -ERR nothing to readmit: the disk of replica 2 is ready, not quarantined",
        "SYNOD MEMBER ADD 2 a 1 2 3 | -ERR replica 2 is a member already: REPLACE 2 takes its new"
            + " disk, MOVE 2 its new address",
        "SYNOD MEMBER REMOVE 2 | -ELSEWHERE replica 2 does not remove itself: ask another member"
            + " (1, 3)",
        "SYNOD QUORUMS 3 1 DRYRUN | [voters 1 2 3 as before: none may fail instead of one, and a"
            + " write waits for one disk instead of two, an election needs three voters]",
        "SYNOD STALE SET a | -ERR SYNOD STALE GET key is all that may be stale",
        "SYNOD FLY | -ERR unknown subcommand 'FLY'. Try SYNOD HELP.",
        "SYNOD SNAPSHOT | :0",
        "SYNOD BACKUP /some/where | [slot, 0, keys, 7, digest, 50f5647d2380309d]",
        "SYNOD BACKUP /full | -ERR /full is not empty",
        "SYNOD BACKUP there | -ERR SYNOD BACKUP takes an absolute path on the machine of replica 2",
        "SYNOD LOG x | -ERR SYNOD LOG [from] [count] takes a slot and a number",
      })
  void answersAsRedisDoes(String line, String reply) throws IOException {
    try (RawClient client = new RawClient(server)) {
      String said = client.call(line.split(" ", -1)).reply();

      assertEquals(reply, said.stripTrailing());
      assertEquals("+PONG", client.call("PING").reply());
    }
  }

  @Test
  void changesTheMembers() throws IOException {
    try (RawClient client = new RawClient(server)) {
      String before = client.call("SYNOD", "MEMBERS").reply();
      String head = "[epoch, 0, first_slot, 1, level, " + Level.NEWEST + ", quorums, 2 2, ";
      assertTrue(before.startsWith(head), before);
      assertTrue(
          before.contains(
              "member.1, host=10.0.0.1 artery=2551 link=2561 client=7001 priority=0 role=voter"
                  + " disk=0000000000000001 reached=yes leads=yes"),
          before);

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
  }

  /** An {@code ERR} would promise that nothing was done. */
  @ParameterizedTest
  @ValueSource(strings = {"SYNOD MEMBER REMOVE 3", "SYNOD QUORUMS 3 1"})
  void aChangeThatMayStillComeIsUnknown(String line) throws IOException {
    replica.refuseChanges(new ChangeOutcome.Unknown(1, "it may still come"));
    try (RawClient client = new RawClient(server)) {
      assertEquals("-UNKNOWN epoch=1 it may still come", client.call(line.split(" ", -1)).reply());
    }
  }

  /** Other clients and the connection's later requests are served while a change is under way. */
  @ParameterizedTest
  @EnumSource(names = {"SILENT", "BEHIND"})
  void answersAChangeWhenItIsInForce(ChangeOutcome.Cause cause) throws Exception {
    replica.hold();
    replica.refuseChanges(new ChangeOutcome.NotDone(cause, "replica 4 is not ready"));
    try (RawClient operator = new RawClient(server);
        RawClient other = new RawClient(server)) {
      operator.call("SYNOD", "MEMBER", "ADD", "4", "10.0.0.4", "2551", "2561", "7001");
      replica.awaitHeld(1);
      assertEquals("+PONG", other.call("PING").reply());

      replica.releaseAll();

      assertEquals("-TRYAGAIN replica 4 is not ready", operator.reply());
    }
  }

  @Test
  void answersNilWithoutALeader() throws IOException {
    replica.lead(Optional.empty());
    try (RawClient client = new RawClient(server)) {
      assertEquals("nil", client.call("SYNOD", "LEADER").reply());
    }
  }

  @Test
  void explainsALeaderWithItsQuorums() throws IOException {
    try (RawClient client = new RawClient(server)) {
      String said = client.call("SYNOD", "EXPLAIN", "LEADER").reply();

      assertTrue(said.contains(", quorums, 2 1, "), said);
      assertTrue(said.contains(", replicas, 1 2, reached, 1 2, "), said);
    }
  }

  @Test
  void switchesBetweenResp3AndResp2() throws IOException {
    try (RawClient client = new RawClient(server)) {
      assertTrue(client.call("HELLO", "3").reply().startsWith("map[server, synod, version"));
      assertTrue(client.call("SYNOD", "STATUS").reply().startsWith("map[id, 2, leader, 1"));
      assertEquals("*1\r\n_\r\n", raw(client.call("MGET", "a"), 7));
      assertTrue(client.call("HELLO", "2").reply().startsWith("[server, synod"));
      assertEquals("*1\r\n$-1\r\n", raw(client.call("MGET", "a"), 9));
    }
  }

  private static String raw(RawClient client, int length) throws IOException {
    StringBuilder text = new StringBuilder();
    while (text.length() < length) {
      text.append((char) client.read());
    }
    return text.toString();
  }

  @Test
  void infoHasTheSectionsOfRedisAndItsOwn() throws IOException {
    try (RawClient client = new RawClient(server)) {
      String all = client.call("INFO").reply();
      String one = client.call("INFO", "replication").reply();

      List.of("# Server\r\n", "# Clients\r\n", "# Replication\r\nrole:master\r\n", "# Paxos\r\n")
          .forEach(part -> assertTrue(all.contains(part), all));
      assertTrue(one.startsWith("# Replication\r\n") && !one.contains("# Server"), one);
    }
  }

  @Test
  void parsesTheStatusThatItWrites() {
    Map<String, String> fields = new LinkedHashMap<>(StatusFields.of(replica.status()));
    fields.put("of_a_later_version", "x");

    assertEquals(replica.status(), StatusParser.parse(fields));
  }

  @Test
  void answersTheLastTwentySlotsOfTheLogOrTheGivenOnes() throws IOException {
    try (RawClient client = new RawClient(server)) {
      for (int i = 0; i < 30; i++) {
        client.call("SET", "k", "v").reply();
      }

      String last = client.call("SYNOD", "LOG").reply();
      assertTrue(last.startsWith("[11 1010 1 Call, ") && last.endsWith("30 1029 1 Call]"), last);
      assertEquals("[3 1002 1 Call, 4 1003 1 Call]", client.call("SYNOD", "LOG", "3", "2").reply());
    }
  }

  @Test
  void sendsEventsAsPushesInResp3AndAsStringsInResp2() throws IOException {
    try (RawClient three = new RawClient(server);
        RawClient two = new RawClient(server)) {
      three.call("HELLO", "3").reply();
      three.call("SYNOD", "EVENTS").reply();
      two.call("SYNOD", "EVENTS").reply();
      two.call("PING").reply();
      three.call("PING").reply();

      replica.emit(LED);

      assertEquals("push[event, " + LED.text() + "]", three.reply());
      assertEquals("leads at ballot 7.1: its no-op is chosen in slot 12", two.reply());
    }
  }

  @Test
  void sendsTheFieldsOfEventsToAClientThatAsksForThem() throws IOException {
    try (RawClient client = new RawClient(server)) {
      assertEquals("+OK", client.call("SYNOD", "EVENTS", "fields").reply());
      client.call("PING").reply();

      replica.emit(LED);

      assertEquals(
          "kind=Led\tseverity=notice\trole=proposer\tballot=7.1\tslot=12\t"
              + "text=leads at ballot 7.1: its no-op is chosen in slot 12",
          client.reply());
      client.call("RESET").reply();
      assertEquals(
          "-ERR SYNOD EVENTS takes FIELDS or nothing", client.call("SYNOD", "EVENTS", "x").reply());
    }
  }

  @Test
  void dropsAndCountsEventsForASlowReader() throws IOException {
    try (RawClient slow = new RawClient(server);
        RawClient other = new RawClient(server)) {
      slow.call("SYNOD", "EVENTS").reply();
      slow.call("PING").reply();
      String event = "x".repeat(10_000);
      for (int i = 0; i < 5_000; i++) {
        replica.emit(new Fact.Happened("learner", "Long", "", 0, event));
      }

      assertEquals("+PONG", other.call("PING").reply());
      long read = 0;
      String next = slow.reply();
      for (; next.equals(event); next = slow.reply()) {
        read++;
      }
      long dropped = Long.parseLong(next.split(" ", -1)[1]);
      assertTrue(next.startsWith("dropped ") && dropped > 0, next);
      assertTrue(read + dropped <= 5_000, read + " + " + dropped);
    }
  }

  @Test
  void streamsATraceUntilAReset() throws Exception {
    Entry entry = new Entry(2, 7, 1_000, new Fact.Synced("acceptor", 412));
    Entry event = new Entry(2, 8, 1_000, LED);
    try (RawClient client = new RawClient(server)) {
      client.call("SYNOD", "TRACE").reply();
      client.call("PING").reply();

      replica.write(entry);
      replica.write(event);

      assertEquals(entry, Lines.parse(client.reply()));
      assertEquals("2\t8\t1000\thappened\tproposer\tLed\t7.1\t12\t" + LED.text(), client.reply());
      client.call("SYNOD", "TRACE", "FIELDS").reply();
      replica.write(event);
      assertEquals(event, Lines.parse(client.reply()));
      client.call("RESET").reply();
      assertEquals(0, replica.tracers());
    }
  }

  @Test
  void tellsASlowReaderHowManyTraceEntriesItHasMissed() throws IOException {
    String text = "x".repeat(1_000);
    Entry entry = new Entry(2, 7, 1_000, new Fact.Happened("process", "Began", "", 0, text));
    try (RawClient slow = new RawClient(server)) {
      slow.call("SYNOD", "TRACE").reply();
      slow.call("PING").reply();
      for (int i = 0; i < 40_000; i++) {
        replica.write(entry);
      }

      long read = 0;
      String line = Lines.write(entry);
      String next = slow.reply();
      for (; next.equals(line); next = slow.reply()) {
        read++;
      }
      long dropped = Lines.dropped(next).orElseThrow();
      assertTrue(dropped > 0 && read + dropped <= 40_000, read + " + " + dropped);
    }
  }

  @Test
  void unsubscribesOnReset() throws Exception {
    try (RawClient client = new RawClient(server)) {
      client.call("SYNOD", "EVENTS").reply();
      client.call("PING").reply();
      assertEquals(1, replica.listeners());
      client.call("RESET").reply();
      assertEquals(0, replica.listeners());
    }
  }

  @Test
  void answersTheHashesOfAppliedSlots() throws IOException {
    try (RawClient client = new RawClient(server)) {
      for (String key : new String[] {"a", "b", "c"}) {
        client.call("SET", key, "1").reply();
      }

      String newest = client.call("SYNOD", "HASH").reply();
      String both = client.call("SYNOD", "HASH", "2", "9").reply();

      assertTrue(newest.matches("\\[3 [0-9a-f]{16} 3 [0-9a-f]{16}\\]"), newest);
      assertTrue(both.startsWith("[2 ") && both.endsWith(", " + newest.substring(1)), both);
      assertEquals(
          "-ERR SYNOD HASH [from] [count] takes a slot and a number",
          client.call("SYNOD", "HASH", "x").reply());
    }
  }

  @Test
  void auditFindsAStoreThatDiffersFromItsHash() throws IOException {
    try (RawClient client = new RawClient(server)) {
      assertTrue(client.call("SYNOD", "AUDIT").reply().startsWith("[sound, yes, told, 0 "));

      replica.rot();

      assertTrue(client.call("SYNOD", "AUDIT").reply().startsWith("[sound, no, told, 0 "));
    }
  }
}
