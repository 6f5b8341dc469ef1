package synod.server.call;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.function.LongPredicate;
import org.junit.jupiter.api.Test;
import synod.server.ExampleSettings;
import synod.server.SimulatedFixture;
import synod.server.TestClient;
import synod.store.log.Outcome.Cause;
import synod.store.log.Outcome.NotDone;
import synod.tools.sim.net.Line;

/** The memory that all connections share. */
final class ClientMemoryTest extends SimulatedFixture {
  private static final int LARGE = MIB / 2;

  @Override
  public ServerSettings.Limits limits() {
    return ExampleSettings.limits(64, MIB, 2 * MIB, 2 * MIB, 64, 64);
  }

  /** Sends a SET of one MiB without its last byte. */
  private static void sendAllButTheLastByte(TestClient client) {
    client.send("*3\r\n$3\r\nSET\r\n$1\r\nk\r\n$" + MIB + "\r\n" + "x".repeat(MIB - 1));
  }

  private static void assertMemory(TestClient client, LongPredicate wanted) {
    assertTrue(wanted.test(memory(client)), () -> memory(client) + " bytes");
  }

  private static long memory(TestClient client) {
    return client
        .call("INFO", "memory")
        .reply()
        .lines()
        .filter(line -> line.startsWith("clients_memory:"))
        .mapToLong(line -> Long.parseLong(line.substring("clients_memory:".length()).strip()))
        .sum();
  }

  @Test
  void chargesIncompleteRequestsAndReleasesThem() {
    TestClient other = connect();
    try (TestClient half = connect()) {
      sendAllButTheLastByte(half);
      assertMemory(other, taken -> taken > LARGE);
    }
    assertMemory(other, taken -> taken < LARGE);
  }

  @Test
  void executesSmallRequestsWhileFullAndLargeOnesOnceStalledClientsAreClosed() {
    startWithClientMemory(5 * MIB / 2);
    TestClient one = connect();
    TestClient two = connect();
    TestClient three = connect();
    sendAllButTheLastByte(one);
    sendAllButTheLastByte(two);
    assertMemory(three, taken -> taken > 2L * MIB - 64 * 1024);

    TestClient large = connect().call("MSET", "a", "x".repeat(20_000), "large", "x".repeat(MIB));
    assertEquals("+OK", three.call("SET", "small", "1").reply());
    assertEquals("1", three.call("GET", "small").reply());
    assertEquals("nil", three.call("GET", "large").reply());

    assertEquals("+OK", large.reply());
    assertEquals("+OK", three.call("SET", "large", "x".repeat(MIB)).reply());
  }

  /** One reply takes three seconds, although its client reads all the time. */
  @Test
  void aSlowReaderHasNotStalledAndAWaitingRequestIsRefusedInTheEnd() {
    startWithClientMemory(MIB);
    TestClient slow = connect(machine, new Line(16 << 10, 16 << 10, 20, 0));
    TestClient writer = connect();
    writer.call("SET", "large", "x".repeat(LARGE)).reply();
    slow.send("GET large\r\n".repeat(400));

    writer.call("SET", "k", "x".repeat(820_000));
    while (!writer.hasReply() && writer.holdsASocket()) {
      slow.read(16 << 10);
      pass(100);
    }

    assertEquals(
        "-" + NotDone.of(Cause.CLIENT_MEMORY, replica.accounts().size()).error(), writer.reply());
    assertTrue(writer.ask("INFO stats").contains("evicted_clients:0\r"));
  }

  @Test
  void boundsTheMemoryOfUnreadReplies() {
    TestClient other = connect();
    TestClient deaf = connect();
    other.call("SET", "large", "x".repeat(MIB)).reply();
    deaf.send("GET large\r\n".repeat(60));

    for (int i = 0; i < 20; i++) {
      assertEquals("+PONG", other.call("PING").reply());
      long taken = memory(other);
      assertTrue(taken < 4L * MIB, () -> taken + " bytes");
    }
  }

  @Test
  void theClientThatHoldsTheMostIsDisconnectedAndTheLogNamesIt() {
    startWithClientMemory(2 * MIB);
    TestClient hoarder = connect();
    TestClient modest = connect();
    hoarder.ask("CLIENT SETNAME hoarder");
    for (int i = 0; i < 3000; i++) {
      assertEquals("[subscribe, " + i + ", :" + (i + 1) + "]", hoarder.ask("SUBSCRIBE " + i));
    }

    assertEquals("+OK", modest.ask("MULTI"));
    assertEquals("+QUEUED", modest.call("SET", "k", "x".repeat(600_000)).reply());

    assertTrue(hoarder.isClosedByServer());
    assertEquals("[+OK]", modest.ask("EXEC"));
    assertTrue(modest.ask("INFO stats").contains("evicted_clients:1\r"));
    String log = String.join("\n", takeLog());
    assertTrue(log.matches(".* name=hoarder held 15\\d\\d KiB, mostly as subscriptions"), log);
  }

  @Test
  void countsAnElementUntilItsWorkerHasTakenIt() {
    TestClient other = connect();
    TestClient worker = connect();
    for (int i = 0; i < 7; i++) {
      other.call("RPUSH", "jobs", "x".repeat(MIB)).reply();
    }

    worker.call("BLMPOP", "0", "1", "jobs", "LEFT", "COUNT", "7");

    assertMemory(other, taken -> taken > 7L * MIB);
    worker.reply();
    assertMemory(other, taken -> taken < LARGE);
  }

  @Test
  void infoShowsEachAccount() {
    startWithClientMemory(8 * MIB);
    TestClient subscriber = connect();
    TestClient client = connect();
    subscriber.call("SUBSCRIBE", "news").reply();

    List<String> lines = client.call("INFO", "memory").reply().lines().toList();

    assertTrue(lines.contains("clients_maxmemory:" + 8 * MIB), lines::toString);
    assertTrue(lines.contains("accounts_size:" + 8 * MIB), lines::toString);
    assertTrue(lines.contains("account_subscriptions:used=516,own=" + MIB / 2), lines::toString);
  }

  @Test
  void countsTheCommandsOfOpenTransactions() {
    TestClient other = connect();
    TestClient client = connect();
    assertEquals("+OK", client.call("MULTI").reply());
    assertEquals("+QUEUED", client.call("SET", "large", "x".repeat(LARGE)).reply());
    assertMemory(other, taken -> taken > LARGE);
    assertEquals("+OK", client.call("DISCARD").reply());
    assertMemory(other, taken -> taken < LARGE);
  }
}
