package synod.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.management.UnixOperatingSystemMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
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
    return new ServerSettings.Limits(64, MIB, 4 * MIB, 48 * MIB, 64, 4096, Duration.ZERO);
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
    replica.hold();
    for (int i = 0; i < crowd.size(); i++) {
      crowd.get(i).call("GET", "k");
      replica.awaitHeld(i + 1);
    }
    replica.releaseAll();

    for (RawClient client : crowd) {
      assertEquals(MIB, client.reply().length());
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
}
