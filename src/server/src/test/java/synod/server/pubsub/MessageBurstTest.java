package synod.server.pubsub;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import synod.server.ExampleSettings;
import synod.server.RawClient;
import synod.server.ServerFixture;
import synod.server.call.ServerSettings;

/** All messages of one command are queued before the subscriber can read any. */
final class MessageBurstTest extends ServerFixture {
  @Override
  public ServerSettings.Limits limits() {
    return ExampleSettings.limits(64, 1024, MIB / 4, MIB, 64, 64);
  }

  @Test
  void smallMessagesCountAsOnTheWire() throws IOException {
    int count = 2 * MIB / MessageQueue.OVERHEAD;
    try (RawClient reader = new RawClient(server);
        RawClient other = new RawClient(server)) {
      reader.call("SUBSCRIBE", "a").reply();

      String burst = "for i = 1, " + count + " do redis.call('publish', 'a', i) end";
      assertEquals("nil", other.call("EVAL", burst, "0").reply());

      for (int i = 1; i <= count; i++) {
        assertEquals("[message, a, " + i + "]", reader.reply());
      }
    }
  }
}
