package synod.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static synod.fixtures.Waits.awaitUntil;

import com.sun.management.UnixOperatingSystemMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.function.IntFunction;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import synod.heap.Account;
import synod.server.call.ServerSettings;

/** Many clients do the same at once, with the memory that a full heap of 256 MiB has for them. */
final class CrowdsTest extends ServerFixture {
  private final List<RawClient> crowd = new ArrayList<>();

  @Override
  public ServerSettings.Limits limits() {
    return ExampleSettings.limits(64, MIB, 4 * MIB, 48 * MIB, 64, 4096);
  }

  @AfterEach
  void leave() throws IOException {
    for (RawClient client : crowd) {
      client.close();
    }
  }

  private void connect(int clients) throws IOException {
    assumeTrue(
        ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
            && unix.getMaxFileDescriptorCount() > 2L * clients + 1000,
        "ulimit -n is too low");
    replica.planForClients(32 * MIB);
    for (int i = 0; i < clients; i++) {
      crowd.add(new RawClient(server));
    }
  }

  @ParameterizedTest
  @CsvSource({"1000, 65536", "300, 655360"})
  void eachSubscriberGetsALargeMessageBetweenItsOthers(int clients, int bytes) throws IOException {
    connect(clients);
    for (int i = 0; i < clients; i++) {
      crowd.get(i).call(i % 2 == 0 ? "SUBSCRIBE" : "PSUBSCRIBE", "news").reply();
    }
    List<String> messages = List.of("first", "x".repeat(bytes), "last");

    try (RawClient publisher = new RawClient(server)) {
      for (String message : messages) {
        assertEquals(":" + clients, publisher.call("PUBLISH", "news", message).reply());
      }
    }

    for (RawClient subscriber : crowd) {
      for (String message : messages) {
        assertTrue(subscriber.reply().endsWith("news, " + message + "]"));
      }
    }
    assertEquals(0, loop.call(() -> replica.accounts().used(Account.MESSAGES)));
  }

  @Test
  void eachClientReadsALargeValueInItsTurn() throws Exception {
    connect(100);
    crowd.get(0).call("SET", "k", "x".repeat(MIB)).reply();
    askInOrder(i -> new String[] {"GETRANGE", "k", "" + i, "-1"});

    for (int i = 0; i < crowd.size(); i++) {
      assertEquals(MIB - i, crowd.get(i).reply().length());
    }
  }

  private void askInOrder(IntFunction<String[]> request) throws Exception {
    replica.hold();
    for (int i = 0; i < crowd.size(); i++) {
      crowd.get(i).call(request.apply(i));
      replica.awaitHeld(i + 1);
    }
    replica.releaseAll();
  }

  /** Their replies would need three times the memory, and the first in the line read last. */
  @Test
  void aValueThatACrowdReadsCountsOnce() throws Exception {
    connect(100);
    crowd.get(0).call("SET", "k", "x".repeat(MIB)).reply();
    askInOrder(i -> new String[] {"GET", "k"});

    for (int i = crowd.size() - 1; i >= 0; i--) {
      assertEquals(MIB, crowd.get(i).reply().length());
    }
  }

  /** The gateway would answer BUSY if it got them all at once. */
  @Test
  void largeWritesWaitForTheirTurn() throws Exception {
    connect(20);
    replica.hold();
    for (RawClient client : crowd) {
      client.call("SET", "k", "x".repeat(MIB));
    }
    replica.awaitHeld(6);
    try (RawClient small = new RawClient(server)) {
      small.call("SET", "small", "1");
      replica.awaitHeld(7);
      assertEquals(7, replica.held());
      replica.releaseAll();

      assertEquals("+OK", small.reply());
    }
    for (RawClient client : crowd) {
      assertEquals("+OK", client.reply());
    }
  }

  /** The writes of all other clients would wait behind them in the gateway. */
  @Test
  void aPipelineHasFewWritesWithLargeAnswersUnderWay() throws Exception {
    connect(2);
    crowd.get(0).call("SET", "k", "x".repeat(MIB)).reply();
    replica.hold();

    crowd.get(0).send("GETEX k\r\n".repeat(20));
    replica.awaitHeld(16);
    crowd.get(1).call("PING").reply();
    assertEquals(16, replica.held());

    replica.releaseAll();
    for (int i = 0; i < 20; i++) {
      assertEquals(MIB, crowd.get(0).reply().length());
    }
    replica.hold();
    crowd.get(0).send("GETEX k\r\n".repeat(20));
    replica.awaitHeld(1);
    crowd.get(1).call("PING").reply();
    assertTrue(replica.held() < 10, "more than 10 MB");
    replica.releaseAll();
  }

  @Test
  void onlyWritesWithLargeAnswersWaitForClientsThatDoNotRead() throws Exception {
    connect(41);
    RawClient small = crowd.get(40);
    small.call("SET", "k", "x".repeat(MIB)).reply();
    small.call("LPOP", "jobs").reply();
    List<RawClient> slow = crowd.subList(0, 40);
    for (RawClient client : slow) {
      client.send("PING\r\nGETEX k\r\nGETEX k\r\n").reply();
    }

    assertFalse(loop.call(() -> replica.accounts().lacksRoomForAnswers()), "the gateway pauses");
    assertEquals(":1", small.call("RPUSH", "jobs", "a").reply());
    assertEquals("a", small.call("LPOP", "jobs").reply());
    ExecutorService threads = Executors.newCachedThreadPool();
    try {
      for (Future<Integer> bytes :
          slow.stream()
              .map(each -> threads.submit(() -> each.reply().length() + each.reply().length()))
              .toList()) {
        assertEquals(2 * MIB, bytes.get());
      }
    } finally {
      threads.shutdownNow();
    }
  }

  /** Together they send twice the memory, and a refusal would come at once. */
  @Test
  void largeWritesWaitUntilTheyCanBeRead() throws Exception {
    connect(64);
    replica.hold();
    ExecutorService threads = Executors.newCachedThreadPool();
    try {
      List<Future<String>> replies =
          crowd.stream()
              .map(each -> threads.submit(() -> each.call("SET", "k", "x".repeat(MIB)).reply()))
              .toList();
      awaitUntil(
          "the requests fill their account",
          () -> !loop.call(() -> replica.accounts().hasRoom(Account.REQUESTS, MIB)));
      replica.releaseAll();

      for (Future<String> reply : replies) {
        assertEquals("+OK", reply.get());
      }
    } finally {
      threads.shutdownNow();
    }
  }

  @Test
  void anArgumentThatIsOnlyAnnouncedTakesNoMemory() throws IOException {
    connect(40);
    for (RawClient client : crowd) {
      client.send("PING\r\n*3\r\n$3\r\nSET\r\n$1\r\nk\r\n$" + MIB + "\r\nx").reply();
    }

    assertTrue(loop.call(() -> replica.accounts().used(Account.REQUESTS)) < 40 * 1024);
    for (RawClient client : crowd) {
      assertEquals("+OK", client.send("y".repeat(MIB - 1) + "\r\n").reply());
    }
    assertEquals("xyy", crowd.get(0).call("GETRANGE", "k", "0", "2").reply());
  }

  /** A new server has not seen the password yet, as after a restart. */
  private void restartWithUser() throws IOException {
    try (RawClient admin = new RawClient(server)) {
      assertEquals("+OK", admin.call("ACL", "SETUSER", "app", "on", ">right", "+@all").reply());
    }
    server.close();
    server = Server.open(ExampleSettings.of(limits()), loop, replica);
  }

  @Test
  void threeThousandClientsLogInAtOnceAlthoughANeighbourHasFailed() throws IOException {
    restartWithUser();
    connect(3000);
    assertTrue(crowd.get(0).call("AUTH", "app", "typo").reply().startsWith("-WRONGPASS"));

    whileTheServerWaits(client -> "right");

    for (RawClient client : crowd) {
      assertEquals("+OK", client.reply());
    }
  }

  /** A check for each of them would take longer than the client waits. */
  @Test
  void aCrowdWithAnOldPasswordHoldsUpNobody() throws IOException {
    restartWithUser();
    connect(1000);
    RawClient last = crowd.get(999);

    whileTheServerWaits(client -> client == last ? "right" : "old");

    assertEquals("+OK", last.reply());
    for (RawClient client : crowd.subList(0, 999)) {
      assertTrue(client.reply().startsWith("-WRONGPASS"));
    }
  }

  /** All log-ins have arrived before the server sees the first. */
  private void whileTheServerWaits(Function<RawClient, String> password) throws IOException {
    crowd.get(crowd.size() - 1).call("PING").reply();
    loop.await(
        () -> {
          try {
            for (RawClient client : crowd) {
              client.call("AUTH", "app", password.apply(client));
            }
          } catch (IOException e) {
            throw new AssertionError(e);
          }
        });
  }
}
