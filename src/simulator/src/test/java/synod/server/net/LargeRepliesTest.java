package synod.server.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import synod.server.ExampleSettings;
import synod.server.SimulatedFixture;
import synod.server.TestClient;
import synod.server.call.ServerSettings;

/** With the default limits, large values pass, and large replies are written in pieces. */
final class LargeRepliesTest extends SimulatedFixture {
  private static final int MANY = 30_000;

  @Override
  public ServerSettings.Limits limits() {
    return ExampleSettings.DEFAULTS.limits();
  }

  private static String[] request(String command, String key, Stream<String> rest) {
    return Stream.concat(Stream.of(command, key), rest).toArray(String[]::new);
  }

  @Test
  @Tag("slow")
  void aValueOfTheGreatestSizeIsStoredReadAndRestored() {
    String value = "0123456789abcdef".repeat(MIB);
    TestClient client = connect();
    assertEquals("+OK", client.call("SET", "k", value).reply());
    String payload = client.call("DUMP", "k").reply();
    assertEquals("+OK", client.call("RESTORE", "copy", "0", payload).reply());

    client.call("GET", "copy").call("PING");
    assertTrue(value.equals(client.reply()));
    assertEquals("+PONG", client.reply());
    assertTrue(client.call("SET", "k", value + "x").reply().endsWith("(clients.max-value)"));
  }

  @Test
  void aReplyThatIsNotTakenKeepsItsStateAndHoldsUpNobody() {
    List<String> items = IntStream.range(0, MANY).mapToObj(i -> "x".repeat(400) + i).toList();
    TestClient slow = connect();
    TestClient other = connect();
    assertEquals(":" + MANY, slow.call(request("RPUSH", "l", items.stream())).reply());
    slow.call("LRANGE", "l", "0", "-1").call("LLEN", "l");
    awaitFirstPiece(slow, other);

    assertEquals("+OK", other.call("LTRIM", "l", "0", "9").reply());

    assertTrue(items.toString().equals(slow.reply()));
    assertEquals(":10", slow.reply());
  }

  private void awaitFirstPiece(TestClient slow, TestClient other) {
    assertEquals("+PONG", other.call("PING").reply());
    await("the first piece of the reply", slow::hasReply);
  }

  @Test
  @Tag("slow")
  void anInvalidationFollowsTheWholeReply() {
    String padding = "x".repeat(400);
    Stream<String> members =
        IntStream.range(0, MANY).boxed().flatMap(i -> Stream.of("" + i, padding + i));
    TestClient slow = connect();
    TestClient other = connect();
    other.call(request("ZADD", "z", members)).reply();
    slow.call("HELLO", "3").reply();
    slow.call("CLIENT", "TRACKING", "ON").reply();
    slow.call("ZRANGE", "z", "0", "-1", "WITHSCORES");
    awaitFirstPiece(slow, other);

    assertEquals(":1", other.call("DEL", "z").reply());

    List<String> pairs =
        IntStream.range(0, MANY).mapToObj(i -> "[" + padding + i + ", ," + i + "]").toList();
    assertTrue(pairs.toString().equals(slow.reply()));
    assertEquals("push[invalidate, [z]]", slow.reply());
  }
}
