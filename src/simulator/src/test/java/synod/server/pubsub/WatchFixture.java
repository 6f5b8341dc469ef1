package synod.server.pubsub;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import synod.server.SimulatedFixture;
import synod.server.TestClient;

/** Clients in RESP3, and their messages without the versions. */
abstract class WatchFixture extends SimulatedFixture {
  TestClient client() {
    TestClient client = connect();
    client.ask("HELLO 3");
    return client;
  }

  TestClient watching(String what) {
    TestClient client = client();
    String reply = client.ask("SYNOD WATCH " + what);
    assertTrue(brief(reply).startsWith("watch "), reply);
    return client;
  }

  String run(String request) {
    return ask(request.split(" ", -1));
  }

  long nextVersion() {
    return version(run("SYNOD ENTRIES none"));
  }

  /** The first number of a reply. */
  static long version(String reply) {
    return Long.parseLong(reply.split(":", 2)[1].split("\\D", 2)[0]);
  }

  /** A client in RESP2 whose request is blocked. */
  TestClient blocked(String request) {
    return waiting(request.split(" "));
  }

  /** The changes in a reply of {@code SYNOD CHANGES}. */
  static String changes(String reply) {
    assertTrue(reply.startsWith("[:"), reply);
    return brief(reply.split(", ", 2)[1]);
  }

  static String brief(String reply) {
    return reply.replaceAll("^push| :\\d+|[\\[\\],]", "");
  }

  List<String> received(TestClient client) {
    List<String> all = new ArrayList<>();
    for (pass(20); client.hasReply(); pass(20)) {
      while (client.hasReply()) {
        all.add(client.reply());
      }
    }
    return all;
  }

  void assertReceives(TestClient client, String... expected) {
    assertEquals(List.of(expected), received(client).stream().map(WatchFixture::brief).toList());
  }
}
