package synod.server.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Collections;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import synod.server.SimulatedFixture;
import synod.server.TestClient;

/** A transaction that only reads is a read. With 3,000 commands it needs a frozen state. */
final class ReadingTransactionsTest extends SimulatedFixture {
  private static TestClient queue(TestClient client, String lines, int times) {
    client.send("MULTI\n" + lines.repeat(times)).reply();
    for (long i = lines.lines().count() * times; i > 0; i--) {
      assertEquals("+QUEUED", client.reply());
    }
    return client;
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3000})
  @Tag("slow")
  void itAnswersAsTheLogDoesAndTakesNoSlot(int times) {
    ask("HSET", "h", "f", "1");
    ask("SADD", "s", "a", "b");
    String reads =
        "HGETALL h\nGET h\nMGET h x\nSINTER s s\nXREAD BLOCK 0 STREAMS x 0\nGET "
            + "k".repeat(65)
            + "\n";
    TestClient client = connect();
    client.call("WATCH", "h").reply();
    String ofLog = queue(client, reads, times).call("EXEC").reply();
    long before = loggedCommands();

    assertEquals(ofLog, queue(client, reads, times).call("EXEC").reply());
    assertEquals(before, loggedCommands());
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3000})
  void itSeesNoLaterWriteOfItsPipeline(int times) {
    ask("SET", "k", "old");
    TestClient client = connect();
    queue(client, "GET k\n", times).send("EXEC\nSET k new\n");

    assertEquals(Collections.nCopies(times, "old").toString(), client.reply());
    assertEquals("+OK", client.reply());
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3000})
  void itShowsNoKeyThatIsDue(int times) {
    ask("SET", "k", "v", "PX", "1000");
    leap(2000);
    TestClient client = connect();
    assertEquals(
        Collections.nCopies(times, ":0").toString(),
        queue(client, "EXISTS k\n", times).call("EXEC").reply());
  }

  @Test
  void itsCommandsDrawDifferentMembers() {
    ask("SADD", "s", "a", "b");
    TestClient client = connect();
    String drawn = queue(client, "SRANDMEMBER s\n", 3000).call("EXEC").reply();

    assertTrue(drawn.contains("a, a") && drawn.contains("b, b"));
  }

  @Test
  void repliesThatExceedTheMemoryShowOneMoment() {
    startWithClientMemory(4 * MIB);
    String value = "x".repeat(100_000);
    ask("SET", "k", value);
    TestClient client = connect();
    queue(client, "GET k\n", 200).call("EXEC");
    await("the reply begins", client::hasReply);
    ask("DEL", "k");

    assertTrue(Collections.nCopies(200, value).toString().equals(client.reply()));
  }
}
