package synod.server.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.fixtures.Waits.awaitUntil;

import java.io.IOException;
import java.util.Collections;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import synod.server.RawClient;
import synod.server.WaitingFixture;

/** A transaction that only reads is a read. With 3,000 commands it needs a frozen state. */
final class ReadingTransactionsTest extends WaitingFixture {
  private static RawClient queue(RawClient client, String lines, int times) throws IOException {
    client.send("MULTI\n" + lines.repeat(times)).reply();
    for (long i = lines.lines().count() * times; i > 0; i--) {
      assertEquals("+QUEUED", client.reply());
    }
    return client;
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3000})
  void itAnswersAsTheLogDoesAndTakesNoSlot(int times) throws IOException {
    ask("HSET", "h", "f", "1");
    ask("SADD", "s", "a", "b");
    String reads =
        "HGETALL h\nGET h\nMGET h x\nSINTER s s\nXREAD BLOCK 0 STREAMS x 0\nGET "
            + "k".repeat(65)
            + "\n";
    try (RawClient client = connect()) {
      client.call("WATCH", "h").reply();
      String ofLog = queue(client, reads, times).call("EXEC").reply();
      int before = slots();

      assertEquals(ofLog, queue(client, reads, times).call("EXEC").reply());
      assertEquals(before, slots());
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3000})
  void itSeesNoLaterWriteOfItsPipeline(int times) throws Exception {
    ask("SET", "k", "old");
    try (RawClient client = connect()) {
      queue(client, "GET k\n", times).send("EXEC\nSET k new\n");

      assertEquals(Collections.nCopies(times, "old").toString(), client.reply());
      assertEquals("+OK", client.reply());
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3000})
  void itShowsNoKeyThatIsDue(int times) throws IOException {
    ask("SET", "k", "v", "PX", "1000");
    replica.idle(2000);
    try (RawClient client = connect()) {
      assertEquals(
          Collections.nCopies(times, ":0").toString(),
          queue(client, "EXISTS k\n", times).call("EXEC").reply());
    }
  }

  @Test
  void itsCommandsDrawDifferentMembers() throws IOException {
    ask("SADD", "s", "a", "b");
    try (RawClient client = connect()) {
      String drawn = queue(client, "SRANDMEMBER s\n", 3000).call("EXEC").reply();

      assertTrue(drawn.contains("a, a") && drawn.contains("b, b"));
    }
  }

  @Test
  void repliesThatExceedTheMemoryShowOneMoment() throws Exception {
    replica.planForClients(4 * MIB);
    String value = "x".repeat(100_000);
    ask("SET", "k", value);
    try (RawClient client = connect()) {
      queue(client, "GET k\n", 200).call("EXEC");
      awaitUntil("the reply begins", () -> client.socket.getInputStream().available() > 0);
      ask("DEL", "k");

      assertTrue(Collections.nCopies(200, value).toString().equals(client.reply()));
    }
  }
}
