package synod.server.tracking;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import synod.server.ExampleSettings;
import synod.server.TestClient;
import synod.server.call.ServerSettings;

/** A hundred caches follow all keys, and the replica has plenty of memory. */
@Tag("slow")
final class TrackingCrowdTest extends TrackingFixture {
  @Override
  public ServerSettings.Limits limits() {
    return ExampleSettings.DEFAULTS.limits();
  }

  private List<String> messagesAfterWriting(int keys) {
    List<TestClient> crowd = Stream.generate(this::connect).limit(100).toList();
    crowd.forEach(client -> ask(client, "HELLO 3; CLIENT TRACKING ON BCAST"));
    writer.call("EVAL", "for i = 1, " + keys + " do redis.call('set', i, 1) end", "0").reply();
    return received(crowd.get(99));
  }

  @Test
  void eachCacheHearsOfEachKeyOfAnOrdinarySlot() {
    assertEquals(500, messagesAfterWriting(500).size());
  }

  @Test
  void aSlotThatWouldHoldUpTheLoopEndsAllCaches() {
    List<String> messages = messagesAfterWriting(5_000);

    assertTrue(messages.contains(ALL) && messages.size() < 5_000, messages.size() + " messages");
  }
}
