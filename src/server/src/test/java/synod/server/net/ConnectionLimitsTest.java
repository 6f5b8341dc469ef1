package synod.server.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import synod.server.ExampleSettings;
import synod.server.RawClient;
import synod.server.Server;
import synod.server.ServerFixture;
import synod.server.call.ServerSettings;

final class ConnectionLimitsTest extends ServerFixture {

  @Override
  public ServerSettings.Limits limits() {
    return ExampleSettings.limits(64, 64, 4096, MIB, 64, 2);
  }

  @Test
  void refusesClientsBeyondTheMaximum() throws IOException {
    try (RawClient first = new RawClient(server);
        RawClient second = new RawClient(server)) {
      assertEquals("+PONG", first.call("PING").reply());
      assertEquals("+PONG", second.call("PING").reply());
      try (RawClient third = new RawClient(server)) {
        assertEquals("-ERR max number of clients reached", third.reply());
        assertTrue(third.isClosedByServer());
      }
      assertEquals("+PONG", first.call("PING").reply());
    }
  }

  @Test
  void namesThePortThatIsInUse() {
    ServerSettings same = ExampleSettings.at("127.0.0.1", server.port());

    Server.StartException error =
        assertThrows(Server.StartException.class, () -> Server.open(same, loop, replica));

    String said = String.valueOf(error.getMessage());
    assertTrue(said.contains("127.0.0.1 port " + server.port()), said);
    assertTrue(said.contains("stop the process that listens there"), said);
  }

  @Test
  void refusesInvalidSettings() {
    assertThrows(IllegalArgumentException.class, () -> ExampleSettings.at("127.0.0.1", 65_536));
    assertThrows(IllegalArgumentException.class, () -> ExampleSettings.at(" ", 0));
    assertThrows(
        IllegalArgumentException.class, () -> ExampleSettings.limits(64, 64, 64, MIB, 64, 2));
  }
}
