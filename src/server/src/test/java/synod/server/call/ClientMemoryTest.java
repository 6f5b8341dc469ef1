package synod.server.call;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static synod.fixtures.Waits.awaitUntil;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.netty.channel.epoll.Epoll;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongPredicate;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;
import synod.server.ExampleSettings;
import synod.server.RawClient;
import synod.server.ServerFixture;
import synod.server.net.ConnectionHandler;
import synod.store.log.Outcome.Cause;
import synod.store.log.Outcome.NotDone;

/** The memory that all connections share. */
final class ClientMemoryTest extends ServerFixture {
  private static final int LARGE = MIB / 2;

  @Override
  public ServerSettings.Limits limits() {
    return ExampleSettings.limits(64, MIB, 2 * MIB, 2 * MIB, 64, 64);
  }

  /** Sends a SET of one MiB without its last byte. */
  private static void sendAllButTheLastByte(RawClient client) throws IOException {
    client.send("*3\r\n$3\r\nSET\r\n$1\r\nk\r\n$" + MIB + "\r\n" + "x".repeat(MIB - 1));
  }

  private static void awaitMemory(RawClient client, LongPredicate wanted) throws IOException {
    awaitUntil("the memory of clients is as wanted", () -> wanted.test(memory(client)));
  }

  private static long memory(RawClient client) throws IOException {
    return client
        .call("INFO", "memory")
        .reply()
        .lines()
        .filter(line -> line.startsWith("clients_memory:"))
        .mapToLong(line -> Long.parseLong(line.substring("clients_memory:".length()).strip()))
        .sum();
  }

  @Test
  void infoKeepsTheFormerNamesOfItsFields() throws IOException {
    try (RawClient client = new RawClient(server)) {
      List<String> lines = client.call("INFO", "memory").reply().lines().toList();

      assertEquals(
          lines.stream().filter(line -> line.startsWith("clients_m")).toList(),
          lines.stream()
              .filter(line -> line.startsWith("door_"))
              .map(line -> line.replace("door_", "clients_"))
              .toList());
      assertTrue(lines.stream().anyMatch(line -> line.startsWith("door_maxmemory:")));
    }
  }

  @Test
  void chargesIncompleteRequestsAndReleasesThem() throws IOException {
    try (RawClient other = new RawClient(server)) {
      try (RawClient half = new RawClient(server)) {
        sendAllButTheLastByte(half);
        awaitMemory(other, taken -> taken > LARGE);
      }
      awaitMemory(other, taken -> taken < LARGE);
    }
  }

  @Test
  void refusesLargeRequestsAndExecutesSmallOnesWhileFull() throws IOException {
    try (RawClient one = new RawClient(server);
        RawClient two = new RawClient(server);
        RawClient three = new RawClient(server)) {
      replica.planForClients(5 * MIB / 2);
      sendAllButTheLastByte(one);
      sendAllButTheLastByte(two);
      awaitMemory(three, taken -> taken > 2L * MIB - 64 * 1024);

      String refused =
          three.call("MSET", "a", "x".repeat(20_000), "large", "x".repeat(MIB)).reply();
      assertEquals("-" + NotDone.of(Cause.CLIENT_MEMORY, 5 * MIB / 2).error(), refused);
      assertEquals("+OK", three.call("SET", "small", "1").reply());
      assertEquals("1", three.call("GET", "small").reply());
      assertEquals("nil", three.call("GET", "large").reply());

      // This one can wait until a stalled client has paid.
      assertEquals("+OK", three.call("SET", "large", "x".repeat(MIB)).reply());
    }
  }

  /** One reply takes three seconds, although its client reads all the time. */
  @Test
  void aSlowReaderHasNotStalledAndAWaitingRequestIsRefusedInTheEnd() throws Exception {
    assumeTrue(Epoll.isAvailable());
    try (RawClient slow = new RawClient(server);
        RawClient writer = new RawClient(server)) {
      writer.call("SET", "large", "x".repeat(LARGE)).reply();
      replica.planForClients(MIB);
      slow.send("GET large\r\n".repeat(200));
      var refusal = new FutureTask<>(() -> writer.call("SET", "k", "x".repeat(MIB)).reply());
      new Thread(refusal).start();

      while (!refusal.isDone()) {
        assertEquals(16 << 10, slow.socket.getInputStream().readNBytes(16 << 10).length);
        LockSupport.parkNanos(Duration.ofMillis(100).toNanos());
      }

      assertTrue(refusal.get().startsWith("-BUSY "), refusal.get());
      assertTrue(writer.call("INFO", "stats").reply().contains("evicted_clients:0\r"));
    }
  }

  @Test
  void boundsTheMemoryOfUnreadReplies() throws IOException {
    try (RawClient other = new RawClient(server);
        RawClient deaf = new RawClient(server)) {
      other.call("SET", "large", "x".repeat(MIB)).reply();
      deaf.send("GET large\r\n".repeat(60));

      for (int i = 0; i < 200; i++) {
        assertEquals("+PONG", other.call("PING").reply());
        long taken = memory(other);
        assertTrue(taken < 4L * MIB, () -> taken + " bytes");
      }
    }
  }

  @Test
  void theClientThatHoldsTheMostPaysAndTheLogNamesIt() throws IOException {
    Logger logger = (Logger) LoggerFactory.getLogger(ConnectionHandler.class);
    ListAppender<ILoggingEvent> log = new ListAppender<>();
    log.start();
    Level before = logger.getLevel();
    logger.setLevel(Level.WARN);
    logger.addAppender(log);
    replica.planForClients(2 * MIB);
    try (RawClient hoarder = new RawClient(server);
        RawClient modest = new RawClient(server)) {
      hoarder.call("CLIENT", "SETNAME", "hoarder").reply();
      for (int i = 0; i < 3000; i++) {
        assertEquals(
            "[subscribe, " + i + ", :" + (i + 1) + "]", hoarder.call("SUBSCRIBE", "" + i).reply());
      }

      assertEquals("+OK", modest.call("MULTI").reply());
      assertEquals("+QUEUED", modest.call("SET", "k", "x".repeat(600_000)).reply());

      assertTrue(hoarder.isClosedByServer());
      assertEquals("[+OK]", modest.call("EXEC").reply());
      assertTrue(modest.call("INFO", "stats").reply().contains("evicted_clients:1\r"));
    } finally {
      logger.setLevel(before);
      logger.detachAppender(log);
    }
    assertEquals(1, log.list.size());
    String line = log.list.get(0).getFormattedMessage();
    assertTrue(line.matches(".* name=hoarder held 15\\d\\d KiB, mostly as subscriptions"), line);
  }

  @Test
  void countsAnElementUntilItsWorkerHasTakenIt() throws IOException {
    try (RawClient other = new RawClient(server);
        RawClient worker = new RawClient(server)) {
      for (int i = 0; i < 7; i++) {
        other.call("RPUSH", "jobs", "x".repeat(MIB)).reply();
      }

      worker.call("BLMPOP", "0", "1", "jobs", "LEFT", "COUNT", "7");

      awaitMemory(other, taken -> taken > 7L * MIB);
      worker.reply();
      awaitMemory(other, taken -> taken < LARGE);
    }
  }

  @Test
  void infoShowsEachAccount() throws IOException {
    replica.planForClients(16 * MIB);
    try (RawClient subscriber = new RawClient(server);
        RawClient client = new RawClient(server)) {
      subscriber.call("SUBSCRIBE", "news").reply();

      List<String> lines = client.call("INFO", "memory").reply().lines().toList();

      assertTrue(lines.contains("clients_maxmemory:" + 16 * MIB), lines::toString);
      assertTrue(lines.contains("accounts_size:" + 16 * MIB), lines::toString);
      assertTrue(lines.contains("account_subscriptions:used=516,own=" + MIB), lines::toString);
    }
  }

  @Test
  void countsTheCommandsOfOpenTransactions() throws IOException {
    try (RawClient other = new RawClient(server);
        RawClient client = new RawClient(server)) {
      assertEquals("+OK", client.call("MULTI").reply());
      assertEquals("+QUEUED", client.call("SET", "large", "x".repeat(LARGE)).reply());
      awaitMemory(other, taken -> taken > LARGE);
      assertEquals("+OK", client.call("DISCARD").reply());
      awaitMemory(other, taken -> taken < LARGE);
    }
  }
}
