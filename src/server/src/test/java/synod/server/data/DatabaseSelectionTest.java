package synod.server.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import synod.base.Level;
import synod.server.ExampleSettings;
import synod.server.RawClient;
import synod.server.Server;
import synod.server.WaitingFixture;
import synod.server.call.ServerSettings;
import synod.store.log.Command;
import synod.store.log.CommandCodec;

/** What a server does with the database of a connection. */
final class DatabaseSelectionTest extends WaitingFixture {
  private static String say(RawClient client, String request) throws IOException {
    return client.call(request.split(" ", -1)).reply();
  }

  private RawClient in(int database) throws IOException {
    RawClient client = connect();
    assertEquals("+OK", say(client, "SELECT " + database));
    return client;
  }

  private String in(int database, String request) throws IOException {
    try (RawClient client = in(database)) {
      return say(client, request);
    }
  }

  private static void assertHas(String part, String text) {
    assertTrue(text.contains(part), text);
  }

  private void restartWith(ServerSettings settings) {
    server.close();
    server = Server.open(settings, loop, replica);
  }

  private Command.CallLimits lastLimits() {
    var batch = replica.applied(replica.status().applied()).orElseThrow();
    return ((Command.Call) CommandCodec.decode(batch.commands()).get(0).command()).limits();
  }

  @Test
  void eachRequestOfAPipelineHasTheDatabaseOfItsPlace() throws Exception {
    in(1, "SET k one");
    try (RawClient client = connect()) {
      replica.hold();
      for (String request : List.of("GET k", "SELECT 1", "GET k", "SELECT 2", "GET k")) {
        client.call(request.split(" ", -1));
      }
      replica.awaitHeld(3);
      replica.releaseAll();

      for (String reply : List.of("nil", "+OK", "one", "+OK", "nil")) {
        assertEquals(reply, client.reply());
      }
    }
  }

  @Test
  void theConnectionShowsItsDatabaseUntilReset() throws IOException {
    in(0, "SET a 1");
    try (RawClient client = in(15)) {
      say(client, "SET b 1 EX 100");
      assertHas(" db=15 ", say(client, "CLIENT INFO"));
      assertHas("db0:keys=1,expires=0", say(client, "INFO keyspace"));
      assertHas("db15:keys=1,expires=1", say(client, "INFO keyspace"));
      assertEquals("[databases, 16]", say(client, "CONFIG GET databases"));

      say(client, "RESET");

      assertEquals("[a]", say(client, "KEYS *"));
    }
  }

  @Test
  void monitorShowsTheDatabase() throws IOException {
    var monitoring = ExampleSettings.monitoring(Duration.ofSeconds(1), true);
    restartWith(ExampleSettings.of(limits(), monitoring));
    try (RawClient client = in(3);
        RawClient monitor = connect()) {
      say(monitor, "MONITOR");

      say(client, "GET k");

      assertHas(" [3 127.0.0.1:", monitor.reply());
    }
  }

  @Test
  void onlyACommandThatCanNameADatabaseCarriesTheirNumber() throws IOException {
    restartWith(ExampleSettings.withDatabases(limits(), 40));
    assertEquals("+OK", ask("SET", "k", "v"));
    assertEquals(16, lastLimits().databases());

    assertEquals(":1", ask("MOVE", "k", "39"));
    assertEquals("v", ask("EVAL", "redis.call('select',39) return redis.call('get','k')", "0"));
    try (RawClient client = connect()) {
      say(client, "MULTI");
      say(client, "PING");
      say(client, "SELECT 39");
      assertEquals("[+PONG, +OK]", say(client, "EXEC"));
      assertEquals("v", say(client, "GET k"));
      assertEquals("-ERR DB index is out of range", say(client, "SELECT 40"));
    }
  }

  @Test
  void beforeTheUpgradeIsFinishedNothingOfDatabasesReachesTheLog() throws IOException {
    replica.stayAt(Level.DATABASES - 1);
    restartWith(ExampleSettings.withDatabases(limits(), 40));
    try (RawClient client = in(0)) {
      say(client, "SET k v");
      say(client, "EVAL return 0");
      assertEquals(16, lastLimits().databases());

      assertHas("'upgrade finish'", say(client, "SELECT 1"));
      assertHas("'upgrade finish'", say(client, "MOVE k 1"));
      say(client, "MULTI");
      assertHas("'upgrade finish'", say(client, "SELECT 1"));
      say(client, "FLUSHDB");
      assertHas("-EXECABORT", say(client, "EXEC"));
    }
  }

  @Test
  void aSelectBeforeTheLevelIsKnownLetsNoCommandIntoAnOldLog() throws IOException {
    try (RawClient early = in(1)) {
      replica.stayAt(Level.DATABASES - 1);
      ask("SET", "k", "v");

      for (String request : List.of("FLUSHDB", "PUBLISH c m", "BLPOP q 0", "GET k")) {
        assertHas("'upgrade finish'", say(early, request));
      }
      assertEquals(1, slots());
    }
  }

  @Test
  void aConnectionWhoseDatabaseIsUnknownIsClosed() throws IOException {
    try (RawClient client = connect()) {
      say(client, "MULTI");
      say(client, "SELECT 1");
      replica.loseNextAnswer(true);

      assertHas("-UNKNOWN", say(client, "EXEC"));

      assertTrue(client.isClosedByServer());
    }
  }

  @Test
  void aClientWaitsInItsDatabaseAlsoAcrossASwap() throws Exception {
    try (RawClient worker = in(1);
        RawClient reader = in(1)) {
      await(worker, "BLPOP", "q", "0");
      await(reader, "XREAD", "BLOCK", "0", "STREAMS", "s", "$");
      ask("RPUSH", "q", "zero");
      in(2, "RPUSH q two");
      in(2, "XADD s 1-1 a b");

      ask("SWAPDB", "1", "2");

      assertEquals("[q, two]", worker.reply());
      assertEquals("[[s, [[1-1, [a, b]]]]]", reader.reply());
      await(worker, "BLPOP", "q", "0");
      ask("MOVE", "q", "1");
      assertEquals("[q, zero]", worker.reply());
    }
  }

  @Test
  void aNumberedCommandInAnotherDatabaseIsAnotherCommand() throws IOException {
    String request = "SYNOD DO " + ask("SYNOD", "SESSION", "OPEN").substring(1) + " 1 INCR n";

    assertEquals(":1", in(1, request));
    assertEquals(":1", in(1, request));

    assertHas("-OTHERCOMMAND", in(0, request));
    assertEquals("1", in(1, "GET n"));
  }

  @Test
  void aStreamOfChangesHasOnlyThoseOfItsDatabase() throws IOException {
    try (RawClient client = in(1)) {
      say(client, "HELLO 3");
      say(client, "SYNOD WATCH k");
      say(client, "SELECT 2");
      assertHas("watches keys of database 1", say(client, "SYNOD WATCH k"));
      for (String request : List.of("SET k other", "FLUSHDB", "SWAPDB 0 2")) {
        in(0, request);
      }
      for (String request : List.of("SET k own", "FLUSHDB", "SWAPDB 0 1", "FLUSHALL")) {
        in(1, request);
      }

      try (RawClient late = in(1)) {
        say(late, "SYNOD WATCH PREFIX k FROM " + (1 << 20));
        for (String part : List.of("own", "all-gone", "lost", "all-gone")) {
          assertHas(part, client.reply());
          assertHas(part, late.reply());
        }
      }
    }
  }

  @Test
  void aCacheHearsOfItsNamesInAnyDatabaseAndOfASwap() throws IOException {
    try (RawClient client = in(1)) {
      say(client, "HELLO 3");
      say(client, "CLIENT TRACKING ON");
      for (String request : List.of("SET k v", "SWAPDB 1 2")) {
        say(client, "GET k");

        in(2, request);

        assertHas("invalidate", client.reply());
      }
    }
  }

  @Test
  void explainFindsTheKeyAndItsHolderInTheirDatabase() throws IOException {
    try (RawClient client = in(1)) {
      say(client, "SYNOD LOCK k me PX 10000");
      ask("SET", "k", "other");

      String own = say(client, "SYNOD EXPLAIN KEY k");

      assertHas("db 1: synod LOCK k me", own);
      assertHas("holder.client", own);
      assertEquals(own, ask("SYNOD", "EXPLAIN", "KEY", "k", "DB", "1"));
      ask("COPY", "k", "k", "DB", "2");
      assertHas("copy k k DB 2", in(2, "SYNOD EXPLAIN KEY k"));
      ask("SWAPDB", "2", "3");
      assertHas("swapdb 2 3", in(3, "SYNOD EXPLAIN KEY k"));
    }
  }
}
