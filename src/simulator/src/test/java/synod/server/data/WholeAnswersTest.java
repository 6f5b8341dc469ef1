package synod.server.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import synod.server.ExampleSettings;
import synod.server.SimulatedFixture;
import synod.server.TestClient;
import synod.server.call.ServerSettings;

/** A large request gets its whole answer, or an error. */
final class WholeAnswersTest extends SimulatedFixture {
  @Override
  public ServerSettings.Limits limits() {
    return ExampleSettings.DEFAULTS.limits();
  }

  private static String watch(TestClient client, int keys) {
    Stream<String> names = IntStream.range(0, keys).mapToObj(i -> "seat:" + i);
    return client.call(Stream.concat(Stream.of("WATCH"), names).toArray(String[]::new)).reply();
  }

  private static String exec(TestClient client) {
    client.call("MULTI").reply();
    client.call("SET", "booked", "1").reply();
    return client.call("EXEC").reply();
  }

  @ParameterizedTest
  @ValueSource(ints = {1025, 16_384})
  void execNoticesEachMissingKeyThatCameAndWent(int keys) {
    TestClient client = connect();
    TestClient other = connect();
    assertEquals("+OK", watch(client, keys));
    assertEquals("[+OK]", exec(client));

    watch(client, keys);
    other.call("SET", "seat:" + (keys - 1), "taken").reply();
    other.call("DEL", "seat:" + (keys - 1)).reply();

    assertEquals("nil array", exec(client));
  }

  @Test
  void moreMissingKeysThanTheStateCanWatchAreRefusedWithTheirTransaction() {
    TestClient client = connect();

    assertTrue(watch(client, 16_385).startsWith("-ERR more than 16384 watched keys are missing"));
    assertTrue(exec(client).startsWith("-EXECABORT"));
    assertEquals("[+OK]", exec(client));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "XREAD STREAMS s 0",
        "XREAD COUNT 6000 STREAMS s 0",
        "XREAD BLOCK 10 STREAMS s 0",
        "XREADGROUP GROUP g c STREAMS s >",
        "XREADGROUP GROUP g c BLOCK 10 STREAMS s >"
      })
  void aReaderOfAStreamGetsAllItsEntries(String request) {
    TestClient client = connect();
    client.call("XGROUP", "CREATE", "s", "g", "0", "MKSTREAM").reply();
    String fill = "for i = 1, 6000 do redis.call('xadd', 's', i, 'body', ARGV[1]) end";
    client.call("EVAL", fill, "0", "x".repeat(1000)).reply();

    String reply = client.call(request.split(" ", -1)).reply();

    assertEquals(6000, reply.split("body", -1).length - 1);
  }

  @Test
  void theKeysOfASlotAreNotCutShort() {
    TestClient client = connect();
    client.call("EVAL", "for i = 0, 10000 do redis.call('set', '{b}' .. i, 'x') end", "0").reply();

    assertTrue(client.call("CLUSTER", "GETKEYSINSLOT", "3300", "10000").reply().startsWith("["));
    assertEquals(
        "-ERR the slot has more than 10000 keys: give a smaller count, or use SCAN",
        client.call("CLUSTER", "GETKEYSINSLOT", "3300", "20000").reply());
  }
}
