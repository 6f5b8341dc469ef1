package synod.server.tracking;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import synod.server.SimulatedFixture;
import synod.server.TestClient;

/** A client with a cache, in RESP3, and another client that writes. */
abstract class TrackingFixture extends SimulatedFixture {
  static final String ALL = CacheDialogue.ALL;

  TestClient cache;
  TestClient writer;

  @BeforeEach
  void connectBoth() {
    cache = connect();
    writer = connect();
    ask(cache, "HELLO 3");
  }

  void assertInvalidated(String... keys) {
    assertEquals(Stream.of(keys).map(CacheDialogue::message).toList(), received(cache));
  }

  long info(String field) {
    return Long.parseLong(ask(writer, "INFO").replaceFirst("(?s).*\n" + field + ":(\\d+).*", "$1"));
  }

  /** Sends requests with "; " between them as one pipeline, and returns the last reply. */
  static String ask(TestClient client, String requests) {
    client.send(requests.replace("; ", "\r\n") + "\r\n");
    Stream.generate(client::reply)
        .limit(requests.split("; ", -1).length - 1)
        .forEach(skipped -> {});
    return client.reply();
  }

  /** All messages that are on their way to the client. */
  List<String> received(TestClient client) {
    List<String> all = new ArrayList<>();
    while (client.hasReply()) {
      all.add(client.reply());
    }
    return all;
  }
}
