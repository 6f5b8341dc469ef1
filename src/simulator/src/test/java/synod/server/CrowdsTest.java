package synod.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import synod.heap.Account;
import synod.server.call.ServerSettings;
import synod.tools.sim.script.WorldSettings;

/** Many clients do the same at once, with the 32 MiB that a full heap of 256 MiB has for them. */
final class CrowdsTest extends SimulatedFixture {
  private final List<TestClient> crowd = new ArrayList<>();

  @Override
  public ServerSettings.Limits limits() {
    return ExampleSettings.limits(64, MIB, 4 * MIB, 48 * MIB, 64, 4096);
  }

  @Override
  public WorldSettings worldSettings() {
    return withClientMemory(super.worldSettings(), 32 * MIB);
  }

  private void connect(int clients) {
    Stream.generate(this::connect).limit(clients).forEach(crowd::add);
  }

  @ParameterizedTest
  @CsvSource({"1000, 65536", "300, 655360"})
  @Tag("slow")
  @Tag("limits")
  void eachSubscriberGetsALargeMessageBetweenItsOthers(int clients, int bytes) {
    connect(clients);
    for (int i = 0; i < clients; i++) {
      crowd.get(i).call(i % 2 == 0 ? "SUBSCRIBE" : "PSUBSCRIBE", "news").reply();
    }
    List<String> messages = List.of("first", "x".repeat(bytes), "last");

    try (TestClient publisher = connect()) {
      for (String message : messages) {
        assertEquals(":" + clients, publisher.call("PUBLISH", "news", message).reply());
      }
    }

    for (TestClient subscriber : crowd) {
      for (String message : messages) {
        assertTrue(subscriber.reply().endsWith("news, " + message + "]"));
      }
    }
    assertEquals(0, replica.accounts().used(Account.MESSAGES));
  }

  @Test
  void eachClientReadsALargeValueWhenThereIsMemory() {
    connect(100);
    crowd.get(0).call("SET", "k", "x".repeat(MIB)).reply();
    askInOrder(i -> new String[] {"GETRANGE", "k", "" + i, "-1"});

    for (int i = 0; i < crowd.size(); i++) {
      assertEquals(MIB - i, crowd.get(i).reply().length());
    }
  }

  private void askInOrder(IntFunction<String[]> request) {
    tap.hold();
    for (int i = 0; i < crowd.size(); i++) {
      crowd.get(i).call(request.apply(i));
      assertHeld(i + 1);
    }
    tap.releaseAll();
  }

  /** Their replies would need three times the memory, and the first in the line read last. */
  @Test
  void aValueThatACrowdReadsCountsOnce() {
    connect(100);
    crowd.get(0).call("SET", "k", "x".repeat(MIB)).reply();
    askInOrder(i -> new String[] {"GET", "k"});

    for (int i = crowd.size() - 1; i >= 0; i--) {
      assertEquals(MIB, crowd.get(i).reply().length());
    }
  }

  /** The gateway would answer BUSY if it got them all at once. */
  @Test
  void largeWritesWaitAtTheirConnections() {
    connect(20);
    tap.hold();
    for (TestClient client : crowd) {
      client.call("SET", "k", "x".repeat(MIB));
    }
    int large = tap.held();
    assertTrue(large >= 6 && large <= 7, large + " MiB are under way");
    try (TestClient small = connect()) {
      small.call("SET", "small", "1");
      assertHeld(large + 1);
      tap.releaseAll();

      assertEquals("+OK", small.reply());
    }
    for (TestClient client : crowd) {
      assertEquals("+OK", client.reply());
    }
  }

  /** The writes of all other clients would wait behind them in the gateway. */
  @Test
  void aPipelineHasFewWritesWithLargeAnswersUnderWay() {
    connect(2);
    crowd.get(0).call("SET", "k", "x".repeat(MIB)).reply();
    tap.hold();

    crowd.get(0).send("GETEX k\r\n".repeat(20));
    assertHeld(16);

    tap.releaseAll();
    for (int i = 0; i < 20; i++) {
      assertEquals(MIB, crowd.get(0).reply().length());
    }
    tap.hold();
    crowd.get(0).send("GETEX k\r\n".repeat(20));
    assertTrue(tap.held() > 0 && tap.held() < 10, "more than 10 MB");
    tap.releaseAll();
  }

  @Test
  void onlyWritesWithLargeAnswersWaitForClientsThatDoNotRead() {
    connect(41);
    TestClient small = crowd.get(40);
    small.call("SET", "k", "x".repeat(MIB)).reply();
    small.call("LPOP", "jobs").reply();
    List<TestClient> slow = crowd.subList(0, 40);
    for (TestClient client : slow) {
      client.send("PING\r\nGETEX k\r\nGETEX k\r\n").reply();
    }

    assertFalse(replica.accounts().isShortOfMemoryForAnswers(), "the gateway pauses");
    assertEquals(":1", small.call("RPUSH", "jobs", "a").reply());
    assertEquals("a", small.call("LPOP", "jobs").reply());
    slow.forEach(TestClient::readInBackground);
    slow.forEach(each -> assertEquals(2 * MIB, each.reply().length() + each.reply().length()));
  }

  /** Together they send twice the memory, and a refusal would come at once. */
  @Test
  @Tag("slow")
  @Tag("limits")
  void largeWritesWaitUntilTheyCanBeRead() {
    connect(64);
    tap.hold();
    crowd.forEach(each -> each.call("SET", "k", "x".repeat(MIB)));
    assertTrue(replica.accounts().used() > 16 * MIB, "the requests take half of the memory");
    assertTrue(replica.accounts().used() < 28 * MIB, "the others wait in their sockets");

    tap.releaseAll();

    crowd.forEach(each -> assertEquals("+OK", each.reply()));
  }

  @Test
  @Tag("slow")
  @Tag("limits")
  void anArgumentThatIsOnlyAnnouncedTakesNoMemory() {
    connect(40);
    for (TestClient client : crowd) {
      client.send("PING\r\n*3\r\n$3\r\nSET\r\n$1\r\nk\r\n$" + MIB + "\r\nx").reply();
    }

    assertTrue(replica.accounts().used(Account.REQUESTS) < 40 * 1024);
    for (TestClient client : crowd) {
      assertEquals("+OK", client.send("y".repeat(MIB - 1) + "\r\n").reply());
    }
    assertEquals("xyy", crowd.get(0).call("GETRANGE", "k", "0", "2").reply());
  }

  /** A new server has not seen the password yet, as after a restart. */
  private void restartWithUser() {
    assertEquals("+OK", ask("ACL", "SETUSER", "app", "on", ">right", "+@all"));
    restartServer(serverSettings());
  }

  @Test
  @Tag("slow")
  @Tag("limits")
  void threeThousandClientsLogInAtOnceAlthoughANeighbourHasFailed() {
    restartWithUser();
    connect(3000);
    assertTrue(crowd.get(0).call("AUTH", "app", "typo").reply().startsWith("-WRONGPASS"));

    whileTheServerWaits(client -> "right");

    for (TestClient client : crowd) {
      assertEquals("+OK", client.reply());
    }
  }

  /** A check for each of them would take longer than the client waits. */
  @Test
  @Tag("slow")
  @Tag("limits")
  void aCrowdWithAnOldPasswordHoldsUpNobody() {
    restartWithUser();
    connect(1000);
    TestClient last = crowd.get(999);

    whileTheServerWaits(client -> client == last ? "right" : "old");

    assertEquals("+OK", last.reply());
    for (TestClient client : crowd.subList(0, 999)) {
      assertTrue(client.reply().startsWith("-WRONGPASS"));
    }
  }

  /** All log-ins have arrived before the server sees the first. */
  private void whileTheServerWaits(Function<TestClient, String> password) {
    machine.pause(100_000);
    crowd.forEach(client -> client.call("AUTH", "app", password.apply(client)));
    machine.pause(0);
  }
}
