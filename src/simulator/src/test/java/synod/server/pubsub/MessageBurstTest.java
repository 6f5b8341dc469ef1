package synod.server.pubsub;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import synod.server.ExampleSettings;
import synod.server.SimulatedFixture;
import synod.server.TestClient;
import synod.server.call.ServerSettings;
import synod.tools.sim.net.Line;
import synod.tools.sim.net.RedisConnection;
import synod.tools.sim.net.Replies;
import synod.tools.sim.script.Knob;
import synod.tools.sim.world.SimulatedLoop;

/** All messages of one command are queued before the subscriber can read any. */
final class MessageBurstTest extends SimulatedFixture {
  private static final int BURST = 2_000;

  @Override
  public ServerSettings.Limits limits() {
    return ExampleSettings.limits(64, 1024, MIB / 4, MIB, 64, 64);
  }

  /** Some confirmation is always outstanding, so the messages travel with the confirmations. */
  @Test
  void aSubscriberThatKeepsChangingItsSubscriptionsIsNotTooSlow() {
    startAnew(worldSettings().with(Knob.SYNC, 2_000));
    TestClient reader = connect();
    TestClient publisher = connect();
    reader.call("SUBSCRIBE", "a").reply();
    reader.readInBackground();
    int changes = 60_000;
    int messages = 3 * MIB / 1_000;

    reader.send("SUBSCRIBE b\r\nUNSUBSCRIBE b\r\n".repeat(changes / 2));
    publisher.readInBackground();
    publisher.send(("PUBLISH a " + "x".repeat(1_000) + "\r\n").repeat(messages));

    long received =
        Stream.generate(reader::reply)
            .limit(changes + messages)
            .filter(reply -> reply.startsWith("[message, a, "))
            .count();
    assertEquals(messages, received);
  }

  /** Runs the action when a burst is applied, and a slow loop has not handed it over yet. */
  private void duringABurst(Runnable action) {
    pass(100);
    machine.process().orElseThrow().loop().setSpeed(new SimulatedLoop.Speed(100_000, 0));
    String burst = "for i = 1, " + BURST + " do redis.call('publish', 'a', i) end";
    network().connect(machine, Line.FAST).send(List.of("EVAL", burst, "0"), reply -> action.run());
    pass(5_000);
  }

  private RedisConnection listener(List<String> seen) {
    RedisConnection client = network().connect(machine, Line.FAST);
    client.onMessage(reply -> seen.add(Replies.show(reply)));
    return client;
  }

  @ParameterizedTest
  @CsvSource({"UNSUBSCRIBE, unsubscribe", "PING, pong", "QUIT, OK"})
  void aReplyFollowsTheMessagesThatWereAcknowledgedBeforeItsRequest(String request, String reply) {
    List<String> seen = new ArrayList<>();
    RedisConnection subscriber = listener(seen);
    subscriber.send("SUBSCRIBE", "a");

    duringABurst(() -> subscriber.send(request));

    assertEquals(BURST + 2, seen.size());
    assertTrue(seen.get(BURST + 1).contains(reply), seen.get(BURST + 1));
  }

  @Test
  void aSubscriptionBehindABurstGetsNoneOfItAndMeetsTheRightsOfItsTime() {
    ask("ACL", "SETUSER", "app", "on", "nopass", "+@all", "allchannels");
    listener(new ArrayList<>()).send("SUBSCRIBE", "a");
    List<String> late = new ArrayList<>();
    List<String> revoked = new ArrayList<>();
    RedisConnection allowed = listener(late);
    RedisConnection app = listener(revoked);
    RedisConnection admin = listener(new ArrayList<>());
    app.send("AUTH", "app", "any");

    duringABurst(() -> {
      allowed.send("SUBSCRIBE", "a");
      app.send("SUBSCRIBE", "b");
      admin.send("ACL", "SETUSER", "app", "resetchannels");
    });

    assertEquals(1, late.size());
    assertEquals(":0", ask("PUBLISH", "b", "secret"));
    assertTrue(revoked.get(1).contains("NOPERM"), revoked::toString);
  }

  @Test
  void smallMessagesCountAsOnTheWire() {
    int count = 2 * MIB / MessageQueue.OVERHEAD;
    TestClient reader = connect();
    TestClient other = connect();
    reader.call("SUBSCRIBE", "a").reply();

    String burst = "for i = 1, " + count + " do redis.call('publish', 'a', i) end";
    assertEquals("nil", other.call("EVAL", burst, "0").reply());

    for (int i = 1; i <= count; i++) {
      assertEquals("[message, a, " + i + "]", reader.reply());
    }
  }
}
