package synod.server.general;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import synod.server.SimulatedFixture;
import synod.server.TestClient;

/** The commands that are about the server, and not about data. */
final class ServerCommandsTest extends SimulatedFixture {
  private String say(String request) {
    return ask(request.split(" ", -1));
  }

  private String info(String field) {
    return say("INFO")
        .lines()
        .filter(line -> line.startsWith(field + ":"))
        .map(line -> line.substring(field.length() + 1))
        .findFirst()
        .orElseThrow();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "WAITAOF 1 0 0; [:1, :0]",
        "COMMAND GETKEYSANDFLAGS lmove a b left left; [[a, [+RW, +access, +update]], [b, [+RW, +update]]]",
        "COMMAND GETKEYSANDFLAGS strlen a; [[a, [+RO]]]",
        "COMMAND INFO PUBSUB|numpat; [[pubsub|numpat, :2, [+readonly, +pubsub], :0, :0, :0, [+@pubsub, +@slow], [], [], []]]",
        "COMMANDLOG GET -1 large-reply; []",
        "LATENCY GRAPH fsync; -ERR No samples available for event 'fsync'",
      })
  void answers(String request, String reply) {
    assertEquals(reply, say(request));
  }

  /** {@code SnapshotCommandsTest} has a replica with a disk. */
  @Test
  void aBackgroundSaveReadsFirstAndReportsItsFailure() {
    tap.hold();
    assertEquals("+Background saving started", say("BGSAVE SCHEDULE"));
    assertHeld(1);
    assertEquals("1", info("rdb_bgsave_in_progress"));
    assertEquals("-ERR Background save already in progress", say("SAVE"));

    tap.releaseAll();

    assertEquals("0 1", info("rdb_bgsave_in_progress") + " " + info("rdb_saves"));
    assertEquals("err", info("rdb_last_bgsave_status"));
  }

  @Test
  void infoCountsUntilItIsReset() {
    TestClient client = connect();
    client.call("SUBSCRIBE", "a", "b").reply();
    say("SET a 1 PX 5");
    say("SET b 1");
    say("DEL b");
    pass(1_000);

    assertEquals("1 2", info("pubsub_clients") + " " + info("pubsub_channels"));
    assertEquals("1", info("expired_keys"));
    assertEquals("409.60M", info("maxmemory_human"));
    assertTrue(info("run_id").matches("[0-9a-f]{40}"));
    assertTrue(say("INFO commandstats").contains("cmdstat_set:"));

    say("CONFIG RESETSTAT");
    assertEquals("0", info("expired_keys"));
    assertFalse(say("INFO commandstats").contains("cmdstat_set:"));
  }

  @Test
  void expiredKeysCountsThoseThatASlotRemovesAfterItsCommands() {
    String script = "for i = 1, 2000 do redis.call('set', ARGV[1] .. ':' .. i, 1, 'px', 1) end";
    TestClient client = connect();
    for (int round = 0; round < 3; round++) {
      client.call("EVAL", script, "0", "" + round).reply();
      pass(3);
    }
    pass(1_000);

    assertEquals("6000", info("expired_keys"));
  }

  @ParameterizedTest
  @CsvSource({
    "NAME worker, 1",
    "NOT-NAME worker, 1",
    "NAME worker DB 0, 0",
    "DB 3 FLAGS P, 1",
    "NOT-TYPE pubsub SKIPME yes, 0",
    "IP 10.0.0.100, 2",
    "ID 10001 20001 77, 2",
    "MAXAGE 1000, 0",
    "IDLE 1000, 0",
  })
  void listsAndKillsTheClientsThatFit(String filters, int count) {
    TestClient worker = connect();
    worker.call("CLIENT", "SETNAME", "worker").reply();
    worker.call("SELECT", "3").reply();
    worker.call("SUBSCRIBE", "a").reply();
    try (TestClient client = connect()) {
      String list = client.call(("CLIENT LIST " + filters).split(" ", -1)).reply();
      String kill = "CLIENT KILL SKIPME no " + filters;

      assertEquals(count, list.lines().count());
      assertEquals(":" + count, client.call(kill.split(" ", -1)).reply());
    }
  }
}
