package synod.server.data;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static synod.fixtures.Waits.awaitUntil;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import synod.replica.api.Replica;
import synod.server.RawClient;
import synod.server.ServerFixture;
import synod.server.Tap;
import synod.store.KvStateMachine;

/** Only the kernel knows whether a worker has closed its socket, or just its side of it. */
class ClosingWorkersTest extends ServerFixture {

  private final Tap tap = new Tap(replica, loop::await);

  @Override
  public Replica served() {
    return tap.front();
  }

  @Test
  void aClientThatHasClosedItsSideGetsTheItemThatIsThere() throws IOException {
    try (RawClient client = popping()) {
      client.socket.shutdownOutput();
      awaitEndOfInput();
      tap.releaseAll();
      assertEquals("[jobs, a]", client.reply());
    }
    awaitUntil("nothing is held", () -> ask("INFO clients").contains("held_pops:0"));
    assertEquals("[]", ask("LRANGE jobs 0 -1"));
  }

  /** Until the server writes, this client looks like one that has only closed its side. */
  @Test
  void aClientThatClosesDuringItsPopLeavesTheItemWithItsTimeToLive() throws IOException {
    popping().close();
    awaitEndOfInput();
    tap.releaseAll();
    assertThatTheItemComesBack();
    assertEquals(":4000000000", ask("EXPIRETIME jobs"));
  }

  /** The event loop applies the slot, so it cannot see the client go before it writes the reply. */
  @ParameterizedTest
  @ValueSource(ints = {0, 1, 6000})
  void aClientThatClosesDuringTheSlotOfItsPopLeavesTheItem(int unreadPings) throws IOException {
    RawClient client = popping();
    applyAfter(() -> client.send("PING\r\n".repeat(unreadPings)).close());
    assertThatTheItemComesBack();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2000, 3500})
  void requestsThatArriveDuringTheSlotOfAPopAreAnsweredInOrder(int count) throws IOException {
    List<String> words = IntStream.range(0, count).mapToObj(Integer::toString).toList();
    try (RawClient client = popping()) {
      applyAfter(() -> client.send("ECHO " + String.join("\r\nECHO ", words) + "\r\n"));

      assertEquals("[jobs, a]", client.reply());
      for (String word : words) {
        assertEquals(word, client.reply());
      }
    }
    awaitUntil("nothing is held", () -> ask("INFO clients").contains("held_pops:0"));
    assertEquals("[]", ask("LRANGE jobs 0 -1"));
  }

  /** Jedis closes like this. The reset takes the place of its delayed acknowledgement. */
  @Test
  void aWorkerThatResetsItsConnectionAfterItsJobKeepsTheJob() throws IOException {
    for (int job = 0; job < 10; job++) {
      ask("RPUSH jobs a");
      try (RawClient client = new RawClient(server)) {
        client.socket.setSoLinger(true, 0);
        assertEquals("+PONG", client.call("PING").reply());
        assertEquals("[jobs, a]", client.call("BLPOP", "jobs", "0").reply());
      }
    }

    awaitUntil("nothing is held", () -> ask("INFO clients").contains("held_pops:0"));
    assertEquals("[]", ask("LRANGE jobs 0 -1"));
  }

  /** The later replies do not fit into the worker's window, so they are never acknowledged. */
  @Test
  void aWorkerThatLeavesLaterRepliesUnreadKeepsItsJob() throws IOException {
    Socket narrow = new Socket();
    narrow.setReceiveBufferSize(2048);
    narrow.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), server.port()));
    try (RawClient worker = new RawClient(narrow)) {
      ask("RPUSH jobs a");
      tap.hold();
      worker.send("BLPOP jobs 0\r\n" + RawClient.frame("ECHO", "e".repeat(10_000)).repeat(3));
      awaitUntil("the pop has left", () -> tap.held() > 0);
      awaitEndOfInput();
      tap.releaseAll();

      assertEquals("[jobs, a]", worker.reply());
      awaitUntil("nothing is held", () -> ask("INFO clients").contains("held_pops:0"));
    }
    assertEquals("[]", ask("LRANGE jobs 0 -1"));
  }

  /** After a first exchange, the worker's kernel delays its acknowledgements by about 40 ms. */
  @Test
  void aWorkerThatIsKilledJustAfterItsJobKeepsTheJob() throws IOException {
    try (RawClient operator = new RawClient(server)) {
      for (int job = 0; job < 10; job++) {
        operator.call("RPUSH", "jobs", "a").reply();
        try (RawClient worker = new RawClient(server)) {
          String id = worker.call("CLIENT", "ID").reply().substring(1);
          assertEquals("[jobs, a]", worker.call("BLPOP", "jobs", "0").reply());

          assertEquals(":1", operator.call("CLIENT", "KILL", "ID", id).reply());
          awaitUntil("nothing is held", () -> ask("INFO clients").contains("held_pops:0"));
        }
      }
    }

    assertEquals("[]", ask("LRANGE jobs 0 -1"));
  }

  /** Releases the pop. The event loop runs the action at the start of its slot. */
  private void applyAfter(Executable action) {
    replica.measureWith(
        new KvStateMachine.Meter() {
          private boolean hasRun;

          @Override
          public void begins() {
            if (!hasRun) {
              hasRun = true;
              assertDoesNotThrow(action);
            }
          }
        });
    tap.releaseAll();
  }

  /** The pop is on its way to the log. */
  private RawClient popping() throws IOException {
    ask("RPUSH jobs a");
    ask("EXPIREAT jobs 4000000000");
    tap.hold();
    RawClient client = new RawClient(server).call("BLPOP", "jobs", "0");
    awaitUntil("the pop has left", () -> tap.held() > 0);
    return client;
  }

  /** On loopback, the end of the input is there before a later connection. */
  private void awaitEndOfInput() throws IOException {
    assertEquals("+PONG", ask("PING"));
  }

  /** The write follows the pop through the log. */
  private void assertThatTheItemComesBack() throws IOException {
    ask("SET after 1");
    awaitUntil("the item is back", () -> ask("LRANGE jobs 0 -1").equals("[a]"));
  }

  String ask(String request) throws IOException {
    try (RawClient client = new RawClient(server)) {
      return client.send(request + "\r\n").reply();
    }
  }
}
