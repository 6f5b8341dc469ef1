package synod.server.audit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import synod.server.SimulatedFixture;
import synod.server.TestClient;

class AuditLogTest extends SimulatedFixture {
  private static final String DEFAULT = "user default from 10.0.0.100:40000: ";

  private List<String> audited() {
    return takeLog().stream()
        .filter(line -> line.matches("(?s)(user |\\d+ more commands ).*"))
        .toList();
  }

  /** The lines that these requests of one client cause, without the user {@code default}. */
  private List<String> linesOf(String... requests) {
    try (TestClient client = connect()) {
      for (String request : requests) {
        client.send(request + "\r\n").reply();
      }
    }
    return audited().stream().map(line -> line.replace(DEFAULT, "")).toList();
  }

  @Test
  void eachActHasOneLineWithItsOutcome() {
    assertEquals(
        List.of(
            "FLUSHALL: done",
            "FLUSHDB ASYNC in database 2: done",
            "SYNOD CRASH learner: done",
            "SYNOD LEASES ON: done",
            "CLIENT KILL ID 99: done",
            "CLIENT KILL 10.0.0.1:1: failed: ERR No such client",
            "ACL LOG RESET: done",
            "FUNCTION FLUSH: done",
            "CONFIG SET timeout 90: done: at this replica, clients.idle-timeout = 90 s (was 0 ms),"
                + " until a restart or a reload"),
        linesOf(
            "FLUSHALL",
            "SELECT 2",
            "FLUSHDB ASYNC",
            "SELECT 0",
            "SYNOD CRASH learner",
            "SYNOD LEASES ON",
            "CLIENT KILL ID 99",
            "CLIENT KILL 10.0.0.1:1",
            "ACL LOG RESET",
            "FUNCTION FLUSH",
            "CONFIG SET timeout 90"));
  }

  @Test
  void questionsAndDataHaveNone() {
    assertEquals(
        List.of(),
        linesOf(
            "SET a 1",
            "EVAL \"return redis.call('del', 'a')\" 0",
            "CONFIG GET *",
            "ACL LIST",
            "ACL LOG",
            "SYNOD STATUS",
            "SYNOD LEASES",
            "SYNOD UPGRADE",
            "SYNOD BACKUP 1 0",
            "SYNOD QUORUMS 1 1 DRYRUN",
            "MULTI",
            "FLUSHALL",
            "DISCARD"));
  }

  @Test
  void actsWithinOtherCommandsAreFound() {
    assertEquals(
        List.of(
            "SLOWLOG RESET in a transaction: done",
            "FLUSHDB in database 3 in a transaction: done",
            "FLUSHALL in a script: done",
            "FLUSHDB in database 5 in a script: done",
            "FLUSHALL in database 3: done"),
        linesOf(
            "MULTI",
            "SLOWLOG RESET",
            "SELECT 3",
            "FLUSHDB",
            "EVAL \"return redis.call('flush' .. 'all')\" 0",
            "EXEC",
            "EVAL \"redis.call('select', 5) redis.call('flushdb')\" 0",
            "EVAL \"if false then redis.call('flushall') end\" 0",
            "SYNOD SESSION OPEN",
            "SYNOD DO 1 FLUSHALL"));
  }

  @Test
  void aTransactionThatDoesNotRunSaysSo() {
    assertEquals(
        List.of("FLUSHALL in a transaction: failed: ERR a watched key has changed"),
        linesOf("WATCH a", "SET a 1", "MULTI", "FLUSHALL", "EXEC"));
  }

  @Test
  void aClientThatLeavesAtOnceIsNamed() {
    tap.hold();
    try (TestClient client = connect()) {
      client.call("FLUSHALL");
      assertHeld(1);
      client.reset();
    }
    tap.releaseAll();

    assertEquals(List.of(DEFAULT + "FLUSHALL: done"), audited());
  }

  @Test
  @Tag("slow")
  void noLineHasAPassword() {
    List<String> lines =
        linesOf(
            "ACL SETUSER ann on >secret1 ~* +get",
            "ACL SETUSER ann secret2",
            "ACL SETUSER ann <secret3",
            "ACL SETUSER \"ann >secret4\"",
            "CONFIG SET requirepass secret5",
            "SYNOD CONFIGURE clients.requirepass secret6",
            "MULTI",
            "ACL SETUSER ann >secret7",
            "EXEC",
            "AUTH ann secret1",
            "FLUSHALL");

    assertEquals(8, lines.size(), lines.toString());
    assertEquals("ACL SETUSER ann on (redacted) ~* +get: done", lines.get(0));
    assertEquals("ACL SETUSER ann (redacted): failed: ERR", lines.get(1));
    assertTrue(
        lines.get(7).startsWith("user ann from 10.0.0.100:40000: FLUSHALL: denied"), lines.get(7));
    assertFalse(lines.toString().contains("secret"), lines.toString());
  }

  @Test
  void anArgumentCannotForgeALine() {
    assertEquals(
        List.of("ACL DELUSER \"a\\nb\\x1b\": done"), linesOf("ACL DELUSER \"a\\nb\\x1b\""));
  }

  @Test
  void aFloodIsCountedAndHidesNoOtherAct() {
    String[] requests = ("FLUSHDB,".repeat(LineQuota.BURST + 7) + "FLUSHALL").split(",", -1);

    List<String> lines = linesOf(requests);
    stopServer();

    assertEquals(LineQuota.BURST + 1, lines.size());
    assertEquals("FLUSHALL: done", lines.get(LineQuota.BURST));
    assertEquals(
        List.of("7 more commands like this last one: " + DEFAULT + "FLUSHDB: done"), audited());
  }
}
