package synod.server.pubsub;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import synod.base.Bytes;
import synod.server.ExampleSettings;
import synod.server.SimulatedFixture;
import synod.server.TestClient;
import synod.server.call.ServerSettings;

/** The memory for subscriptions follows the heap, and the setting bounds their names. */
final class SubscriptionLimitsTest extends SimulatedFixture {
  private static final int CEILING = 4 * MIB;

  @Override
  public ServerSettings.Limits limits() {
    return ExampleSettings.limits(64, MIB, 4 * MIB, CEILING, 64, 64);
  }

  @Test
  void shortNamesMayTakeHalfOfTheMemoryForClients() {
    startWithClientMemory(12 * MIB);

    long bytes = subscribeUntilRefused("") * Topics.memoryOf(Bytes.utf8("00000"));

    assertTrue(bytes > 5.9 * MIB && bytes < 6.5 * MIB, bytes + " bytes");
    assertEquals("+OK", ask("SET", "k", "v".repeat(MIB / 2)));
  }

  @Test
  void longNamesEndAtTheSettingWhateverTheHeap() {
    String padding = "x".repeat(10_000);

    assertEquals(CEILING / 10_069, subscribeUntilRefused(padding));
  }

  private int subscribeUntilRefused(String padding) {
    TestClient client = connect();
    for (int count = 0; count < 20_000; count++) {
      String reply = client.call("SUBSCRIBE", (100_000 + count + padding).substring(1)).reply();
      if (reply.startsWith("-OOM")) {
        return count;
      }
    }
    throw new AssertionError("no limit");
  }
}
