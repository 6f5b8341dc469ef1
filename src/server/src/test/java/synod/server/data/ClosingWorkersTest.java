package synod.server.data;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static synod.fixtures.Waits.awaitUntil;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import synod.replica.api.Replica;
import synod.server.RawClient;
import synod.server.ServerFixture;
import synod.server.Tap;
import synod.store.KvStateMachine;

/** Only the kernel knows whether a worker has closed its socket, or just its side of it. */
@EnabledOnOs(OS.LINUX)
final class ClosingWorkersTest extends ServerFixture {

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
  @Test
  void aClientThatClosesDuringTheSlotOfItsPopLeavesTheItem() throws IOException {
    RawClient client = popping();
    replica.measureWith(
        new KvStateMachine.Meter() {
          @Override
          public void begins() {
            assertDoesNotThrow(client::close);
          }
        });
    tap.releaseAll();
    assertThatTheItemComesBack();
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

  private String ask(String request) throws IOException {
    try (RawClient client = new RawClient(server)) {
      return client.send(request + "\r\n").reply();
    }
  }
}
