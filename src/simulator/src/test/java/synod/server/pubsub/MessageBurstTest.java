package synod.server.pubsub;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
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

  /** The loop is slow, so that the messages still wait for their subscribers. */
  @Test
  void aChangeOfSubscriptionsKeepsItsPlaceBehindABurst() {
    machine.process().orElseThrow().loop().setSpeed(new SimulatedLoop.Speed(100_000, 0));
    int count = 1_000;
    String burst = "for i = 1, " + count + " do redis.call('publish', 'a', i) end";
    RedisConnection publisher = network().connect(machine, Line.FAST);
    RedisConnection early = network().connect(machine, Line.FAST);
    List<String> seen = new ArrayList<>();
    early.onMessage(reply -> seen.add(Replies.show(reply)));
    early.send("SUBSCRIBE", "a");
    pass(100);

    publisher.send(List.of("EVAL", burst, "0"), reply -> early.send("UNSUBSCRIBE"));
    pass(5_000);

    assertEquals(count + 2, seen.size());
    assertTrue(seen.get(count + 1).contains("unsubscribe"));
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
