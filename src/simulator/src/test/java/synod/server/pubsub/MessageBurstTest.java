package synod.server.pubsub;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;
import synod.server.ExampleSettings;
import synod.server.SimulatedFixture;
import synod.server.TestClient;
import synod.server.call.ServerSettings;

/** All messages of one command are queued before the subscriber can read any. */
final class MessageBurstTest extends SimulatedFixture {
  @Override
  public ServerSettings.Limits limits() {
    return ExampleSettings.limits(64, 1024, MIB / 4, MIB, 64, 64);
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
