package synod.server.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import synod.server.ExampleSettings;
import synod.server.SimulatedFixture;
import synod.server.TestClient;
import synod.store.log.Command;
import synod.store.log.CommandCodec;

/** What a server does with the database of a connection. */
final class DatabaseSelectionTest extends SimulatedFixture {
  private TestClient in(int database) {
    TestClient client = connect();
    assertEquals("+OK", client.ask("SELECT " + database));
    return client;
  }

  private String in(int database, String request) {
    TestClient client = in(database);
    return client.ask(request);
  }

  private static void assertHas(String part, String text) {
    assertTrue(text.contains(part), text);
  }

  private Command.CallLimits lastLimits() {
    var batch = replica.applied(replica.status().applied()).orElseThrow();
    return ((Command.Call) CommandCodec.decode(batch.commands()).get(0).command()).limits();
  }

  @Test
  void eachRequestOfAPipelineHasTheDatabaseOfItsPlace() {
    in(1, "SET k one");
    TestClient client = connect();
    tap.hold();
    for (String request : List.of("GET k", "SELECT 1", "GET k", "SELECT 2", "GET k")) {
      client.call(request.split(" ", -1));
    }
    assertHeld(3);
    tap.releaseAll();

    for (String reply : List.of("nil", "+OK", "one", "+OK", "nil")) {
      assertEquals(reply, client.reply());
    }
  }

  @Test
  void theConnectionShowsItsDatabaseUntilReset() {
    in(0, "SET a 1");
    TestClient client = in(15);
    client.ask("SET b 1 EX 100");
    assertHas(" db=15 ", client.ask("CLIENT INFO"));
    assertHas("db0:keys=1,expires=0", client.ask("INFO keyspace"));
    assertHas("db15:keys=1,expires=1", client.ask("INFO keyspace"));
    assertEquals("[databases, 16]", client.ask("CONFIG GET databases"));

    client.ask("RESET");

    assertEquals("[a]", client.ask("KEYS *"));
  }

  @Test
  void monitorShowsTheDatabase() {
    var monitoring = ExampleSettings.monitoring(Duration.ofSeconds(1), true);
    restartServer(ExampleSettings.of(limits(), monitoring));
    TestClient client = in(3);
    TestClient monitor = connect();
    monitor.ask("MONITOR");

    client.ask("GET k");

    assertHas(" [3 10.0.0.100:", monitor.reply());
  }

  @Test
  void onlyACommandThatCanNameADatabaseCarriesTheirNumber() {
    restartServer(ExampleSettings.withDatabases(limits(), 40));
    assertEquals("+OK", ask("SET", "k", "v"));
    assertEquals(16, lastLimits().databases());

    assertEquals(":1", ask("MOVE", "k", "39"));
    assertEquals("v", ask("EVAL", "redis.call('select',39) return redis.call('get','k')", "0"));
    TestClient client = connect();
    client.ask("MULTI");
    client.ask("PING");
    client.ask("SELECT 39");
    assertEquals("[+PONG, +OK]", client.ask("EXEC"));
    assertEquals("v", client.ask("GET k"));
    assertEquals("-ERR DB index is out of range", client.ask("SELECT 40"));
  }

  @Test
  void aConnectionWhoseDatabaseIsUnknownIsClosed() {
    TestClient client = connect();
    client.ask("MULTI");
    client.ask("SELECT 1");
    tap.loseNextAnswer(true);

    assertHas("-UNKNOWN", client.ask("EXEC"));

    assertTrue(client.isClosedByServer());
  }

  @Test
  void aClientWaitsInItsDatabaseAlsoAcrossASwap() {
    TestClient worker = in(1);
    TestClient reader = in(1);
    beginWait(worker, "BLPOP", "q", "0");
    beginWait(reader, "XREAD", "BLOCK", "0", "STREAMS", "s", "$");
    ask("RPUSH", "q", "zero");
    in(2, "RPUSH q two");
    in(2, "XADD s 1-1 a b");

    ask("SWAPDB", "1", "2");

    assertEquals("[q, two]", worker.reply());
    assertEquals("[[s, [[1-1, [a, b]]]]]", reader.reply());
    beginWait(worker, "BLPOP", "q", "0");
    ask("MOVE", "q", "1");
    assertEquals("[q, zero]", worker.reply());
  }

  @Test
  void aNumberedCommandInAnotherDatabaseIsAnotherCommand() {
    String request = "SYNOD DO " + ask("SYNOD", "SESSION", "OPEN").substring(1) + " 1 INCR n";

    assertEquals(":1", in(1, request));
    assertEquals(":1", in(1, request));

    assertHas("-OTHERCOMMAND", in(0, request));
    assertEquals("1", in(1, "GET n"));
  }

  @Test
  void aStreamOfChangesHasOnlyThoseOfItsDatabase() {
    TestClient client = in(1);
    client.ask("HELLO 3");
    client.ask("SYNOD WATCH k");
    client.ask("SELECT 2");
    assertHas("watches keys of database 1", client.ask("SYNOD WATCH k"));
    for (String request : List.of("SET k other", "FLUSHDB", "SWAPDB 0 2")) {
      in(0, request);
    }
    for (String request : List.of("SET k own", "FLUSHDB", "SWAPDB 0 1", "FLUSHALL")) {
      in(1, request);
    }

    try (TestClient late = in(1)) {
      late.ask("SYNOD WATCH PREFIX k FROM 1");
      for (String part : List.of("own", "all-gone", "lost", "all-gone")) {
        assertHas(part, client.reply());
        assertHas(part, late.reply());
      }
    }
  }

  @Test
  void aCacheHearsOfItsNamesInAnyDatabaseAndOfASwap() {
    TestClient client = in(1);
    client.ask("HELLO 3");
    client.ask("CLIENT TRACKING ON");
    for (String request : List.of("SET k v", "SWAPDB 1 2")) {
      client.ask("GET k");

      in(2, request);

      assertHas("invalidate", client.reply());
    }
  }

  @Test
  void explainFindsTheKeyAndItsHolderInTheirDatabase() {
    TestClient client = in(1);
    client.ask("SYNOD LOCK k me PX 10000");
    ask("SET", "k", "other");

    String own = client.ask("SYNOD EXPLAIN KEY k");

    assertHas("db 1: synod LOCK k me", own);
    assertHas("holder.client", own);
    assertHas(
        own.substring(own.indexOf("holder.client")),
        ask("SYNOD", "EXPLAIN", "KEY", "k", "DB", "1"));
    ask("COPY", "k", "k", "DB", "2");
    assertHas("copy k k DB 2", in(2, "SYNOD EXPLAIN KEY k"));
    ask("SWAPDB", "2", "3");
    assertHas("swapdb 2 3", in(3, "SYNOD EXPLAIN KEY k"));
  }
}
