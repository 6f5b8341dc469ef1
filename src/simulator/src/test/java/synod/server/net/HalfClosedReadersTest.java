package synod.server.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import synod.server.ExampleSettings;
import synod.server.SimulatedFixture;
import synod.server.TestClient;
import synod.server.call.ServerSettings;
import synod.tools.sim.net.Line;
import synod.tools.sim.script.Knob;
import synod.tools.sim.script.WorldSettings;

/** A client that has closed its side and reads slowly has not abandoned its requests. */
@Tag("slow")
final class HalfClosedReadersTest extends SimulatedFixture {
  private static final String ELEMENT = "x".repeat(10_000);

  /** Each has about 3 MB of replies. */
  enum Fetch {
    LIST("LRANGE list 0 -1\r\n", "*300\r\n" + bulk(ELEMENT).repeat(300)),
    STRING("GET string\r\n", bulk(ELEMENT.repeat(300))),
    PIPELINE_OF_LISTS(
        "LRANGE list 0 149\r\n".repeat(2), ("*150\r\n" + bulk(ELEMENT).repeat(150)).repeat(2)),
    PIPELINE_OF_STRINGS(
        "GETRANGE string 0 999999\r\n".repeat(3), bulk(ELEMENT.repeat(100)).repeat(3)),
    WRITE_BEHIND_A_READ("GET string\r\nSET k v\r\n", bulk(ELEMENT.repeat(300)) + "+OK\r\n"),
    SCRIPT("EVAL_RO \"return redis.call('get', 'string')\" 0\r\n", bulk(ELEMENT.repeat(300)));

    final String requests;
    final String replies;

    Fetch(String requests, String replies) {
      this.requests = requests;
      this.replies = replies;
    }

    private static String bulk(String text) {
      return "$" + text.length() + "\r\n" + text + "\r\n";
    }
  }

  /** It takes its replies in 30 parts. */
  private final class Reader {
    private final TestClient client = connect(machine, new Line(16 << 10, 16 << 10, 20, 0));
    private final String expected;
    private int position;

    Reader(Fetch fetch) {
      expected = fetch.replies;
      client.send(fetch.requests);
      pass(500);
      client.closeItsSide();
    }

    void readAPart() {
      int length = Math.min(expected.length() / 30 + 1, expected.length() - position);
      String part = client.read(length);
      assertTrue(
          expected.startsWith(part, position), () -> position + ": " + part.replace("x", ""));
      position += length;
    }

    void readTheRest() {
      while (position < expected.length()) {
        readAPart();
      }
      assertTrue(client.isClosedByServer());
    }
  }

  @Override
  public ServerSettings.Limits limits() {
    return ExampleSettings.DEFAULTS.limits();
  }

  @Override
  public WorldSettings worldSettings() {
    return super.worldSettings().with(Knob.DISK_RATE, 1_000);
  }

  @BeforeEach
  void fill() {
    for (int i = 0; i < 300; i++) {
      write("RPUSH", "list", ELEMENT);
    }
    write("SET", "string", ELEMENT.repeat(300));
    // The slow disks may cause a change of leader, which gives up the write of a silent client.
    pass(10_000);
  }

  private boolean hasDeclaredAnOverload() {
    return takeLog().stream().anyMatch(line -> line.contains("is overloaded"));
  }

  @ParameterizedTest
  @EnumSource
  void slowReadersAreNoOverload(Fetch fetch) {
    List<Reader> readers = new ArrayList<>();
    for (int i = 0; i < 6; i++) {
      readers.add(new Reader(fetch));
      pass(1_000);
      readers.forEach(Reader::readAPart);
    }
    pass(1_000);

    assertFalse(hasDeclaredAnOverload());
    readers.forEach(Reader::readTheRest);
  }

  @ParameterizedTest
  @EnumSource
  void anOverloadCutsNoReplyThatIsBeingRead(Fetch fetch) {
    Reader reader = new Reader(fetch);
    for (int second = 0; second < 12; second++) {
      List<TestClient> writers =
          Stream.generate(() -> connect().call("SET", "k", ELEMENT.repeat(10))).limit(60).toList();
      pass(1_000);
      writers.forEach(TestClient::close);
      reader.readAPart();
    }

    assertTrue(hasDeclaredAnOverload());
    reader.readTheRest();
    assertEquals("+PONG", ask("PING"));
  }
}
