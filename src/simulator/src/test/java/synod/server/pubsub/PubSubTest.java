package synod.server.pubsub;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import synod.server.SimulatedFixture;
import synod.server.TestClient;

/** Messages to subscribers, and the changes of watched keys. */
final class PubSubTest extends SimulatedFixture {

  @Test
  void subscribersReceiveMessagesInOneOrder() {
    TestClient two = connect();
    TestClient three = connect();
    TestClient other = connect();
    three.call("HELLO", "3").reply();
    assertEquals("[subscribe, a, :1]", two.call("SUBSCRIBE", "a").reply());
    assertEquals("push[psubscribe, *, :1]", three.call("PSUBSCRIBE", "*").reply());

    assertEquals(":2", other.call("PUBLISH", "a", "1").reply());
    assertEquals(":1", other.call("PUBLISH", "b", "2").reply());
    other.call("EVAL", "return redis.call('publish', 'a', '3')", "0").reply();

    assertEquals("[message, a, 1]", two.reply());
    assertEquals("[message, a, 3]", two.reply());
    assertEquals("push[pmessage, *, a, 1]", three.reply());
    assertEquals("push[pmessage, *, b, 2]", three.reply());
    assertEquals("push[pmessage, *, a, 3]", three.reply());
    assertEquals("[pong, ]", two.call("PING").reply());
  }

  @Test
  void keyspaceNotificationsNameTheKeyAndTheEvent() {
    TestClient client = connect();
    TestClient other = connect();
    client.call("PSUBSCRIBE", "__key*@0__:*").reply();
    other.call("SET", "a", "1", "PX", "10").reply();
    pass(50);

    assertEquals("[pmessage, __key*@0__:*, __keyspace@0__:a, set]", client.reply());
    assertEquals("[pmessage, __key*@0__:*, __keyevent@0__:set, a]", client.reply());
    assertEquals("[pmessage, __key*@0__:*, __keyspace@0__:a, expire]", client.reply());
    assertEquals("[pmessage, __key*@0__:*, __keyevent@0__:expire, a]", client.reply());
    assertEquals("[pmessage, __key*@0__:*, __keyspace@0__:a, expired]", client.reply());
    assertEquals("[pmessage, __key*@0__:*, __keyevent@0__:expired, a]", client.reply());
  }

  // ---------------------------------------------------------------- SYNOD WATCH

  @Test
  void aWatchGoesOnWhereItStopped() {
    String last;
    try (TestClient client = connect();
        TestClient other = connect()) {
      assertTrue(client.call("SYNOD", "WATCH", "a").reply().startsWith("[watch, a, :"));
      other.call("MSET", "a", "1", "ab", "1").reply();
      last = client.reply();
      assertTrue(last.matches("\\[set, a, :[0-9]+, 1\\]"), last);
    }
    try (TestClient other = connect()) {
      other.call("SET", "a", "2").reply();
      other.call("DEL", "a").reply();
      other.call("SADD", "a", "x").reply();
    }
    String version = last.replaceAll(".*:([0-9]+).*", "$1");
    TestClient client = connect();
    TestClient other = connect();
    client.call("SYNOD", "WATCH", "PREFIX", "a", "FROM", version).reply();
    other.call("FLUSHALL").reply();

    assertEquals(last, client.reply());
    assertEquals("[set, ab, :" + version + ", 1]", client.reply());
    assertTrue(client.reply().matches("\\[set, a, :[0-9]+, 2\\]"));
    assertTrue(client.reply().matches("\\[gone, a, :[0-9]+\\]"));
    assertTrue(client.reply().matches("\\[set, a, :[0-9]+, nil\\]"));
    assertTrue(client.reply().matches("\\[all-gone, :[0-9]+\\]"));
    assertEquals("[unwatch, a]", client.call("SYNOD", "UNWATCH", "PREFIX", "a").reply());
    other.call("SET", "a", "3").reply();
    assertEquals("nil", client.call("GET", "b").reply());
  }

  @Test
  void refusesAWatchFromAVersionThatIsNoLongerKnown() {
    TestClient client = connect();
    String reply = client.call("SYNOD", "WATCH", "a", "FROM", "-5").reply();

    assertTrue(reply.startsWith("-TOOOLD not all changes since version -5 are known"), reply);
    assertEquals("nil", client.call("GET", "b").reply());
  }

  /** As messages they take more memory than the server has for all clients. */
  @Test
  @Tag("slow")
  void aWatchCatchesUpOverALongHistory() {
    int changes = 100_000;
    TestClient client = connect();
    TestClient other = connect();
    String start = client.call("SYNOD", "WATCH", "none").reply().replaceAll(".*:([0-9]+).*", "$1");
    String script = "for i = 1, 10000 do redis.call('set', 'k' .. i, ARGV[1]) end";
    for (int i = 0; i < changes / 10_000; i++) {
      assertEquals("nil", other.call("EVAL", script, "0", "" + i).reply());
    }
    client.call("SYNOD", "WATCH", "PREFIX", "k", "FROM", start).reply();
    for (int i = 0; i < changes; i++) {
      String expected = "[set, k" + (i % 10_000 + 1) + ", :[0-9]+, " + i / 10_000 + "]";
      String message = client.reply();
      assertTrue(message.startsWith(expected.substring(0, expected.indexOf(":"))), message);
      assertTrue(message.endsWith(expected.substring(expected.lastIndexOf(","))), message);
    }
    other.call("SET", "k", "new").reply();
    assertTrue(client.reply().matches("\\[set, k, :[0-9]+, new]"));
  }

  /** So its locks do not end meanwhile: renewals come on the same connection. */
  @Test
  void hearsAClientWhoseChangesFillTheConnection() {
    String large = "x".repeat(MIB / 2);
    TestClient slow = connect();
    TestClient other = connect();
    slow.call("HELLO", "3").reply();
    String start = slow.call("SYNOD", "WATCH", "none").reply().replaceAll(".*:([0-9]+).*", "$1");
    for (int i = 0; i < 28; i++) {
      other.call("SET", "a", large).reply();
    }
    slow.call("SYNOD", "WATCH", "a", "FROM", start);

    for (int i = 0; i < 40; i++) {
      slow.call("SET", "renewed", "" + i);
      assertEquals("" + i, other.ask("GET renewed"));
    }
  }

  @Test
  void allWatchesOfAClientGoOnFromTheEarliestPlace() {
    TestClient client = connect();
    TestClient other = connect();
    String start = client.call("SYNOD", "WATCH", "ab").reply().replaceAll(".*:([0-9]+).*", "$1");
    other.call("SET", "ac", "1").reply();
    other.call("SET", "ab", "2").reply();
    client.call("SYNOD", "WATCH", "PREFIX", "a", "FROM", start);
    other.call("SET", "ab", "3").reply();

    assertTrue(client.reply().endsWith(", 2]"));
    assertTrue(client.reply().startsWith("[watch, a, :"));
    assertTrue(client.reply().endsWith(", 1]"));
    assertTrue(client.reply().endsWith(", 2]"));
    assertTrue(client.reply().endsWith(", 3]"));
    assertEquals("[unwatch, a]", client.call("SYNOD", "UNWATCH", "PREFIX", "a").reply());
    other.call("SET", "ac", "4").reply();
    other.call("SET", "ab", "5").reply();
    assertTrue(client.reply().endsWith(", 5]"));
  }

  /** It learns what it has missed instead. */
  @Test
  void keepsAWatchThatReadsTooSlowly() {
    String large = "x".repeat(MIB - 1);
    TestClient slow = connect();
    TestClient other = connect();
    slow.call("SYNOD", "WATCH", "a").reply();
    for (int i = 0; i < 40; i++) {
      other.call("SET", "a", large).reply();
    }
    String message = slow.reply();
    while (!message.startsWith("[lost, :")) {
      message = slow.reply();
    }
    other.call("SET", "a", "last").reply();

    assertTrue(slow.reply().endsWith(", last]"));
  }

  @Test
  void disconnectsASubscriberThatReadsTooSlowly() {
    String large = "x".repeat(MIB - 1);
    TestClient slow = connect();
    TestClient other = connect();
    slow.call("SUBSCRIBE", "a").reply();
    for (int i = 0; i < 40; i++) {
      other.call("PUBLISH", "a", large).reply();
    }

    assertEquals(":0", other.call("PUBLISH", "a", "x").reply());
    AssertionError cut =
        assertThrows(
            AssertionError.class,
            () -> {
              for (int i = 0; i < 41; i++) {
                slow.reply();
              }
            });
    assertTrue(cut.getMessage().startsWith("no reply: closed"), cut::getMessage);
  }

  @Test
  void aWatchThatNeverBeganCanBeEnded() {
    TestClient client = connect();
    assertEquals("[unwatch, a]", client.call("SYNOD", "UNWATCH", "a").reply());
    assertEquals("nil", client.call("GET", "a").reply());
  }
}
