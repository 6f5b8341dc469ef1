package synod.tools.console;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import synod.server.ExampleSettings;
import synod.server.Server;
import synod.server.SoleReplica;
import synod.tools.console.remote.Address;
import synod.tools.console.remote.RespConnection;
import synod.transport.EventLoopThread;

/** A console in front of a real store. */
abstract class StoreFixture extends ConsoleFixture {
  private final EventLoopThread loop = EventLoopThread.start("server");
  private final SoleReplica sole = new SoleReplica(loop);
  private final Server server =
      Server.open(ExampleSettings.of(ExampleSettings.SMALL), loop, sole.service());
  final Address address = new Address(1, "127.0.0.1", server.port());
  final Commands console = commands(address);

  @AfterEach
  void closeServer() {
    console.store().disconnect();
    server.close();
    sole.close();
    loop.close();
  }

  /** Runs lines that must succeed, and returns their output. */
  final String ok(String... lines) {
    int start = output().length();
    for (String line : lines) {
      assertTrue(console.run(line), () -> line + ": " + output());
    }
    return output().substring(start).replaceFirst("^\n", "");
  }

  /** Runs a line that must fail with this text in its output. */
  final void fails(String line, String text) {
    int start = output().length();
    assertFalse(console.run(line), () -> line + ": " + output());
    assertTrue(output().substring(start).contains(text), () -> line + ": " + output());
  }

  /** Sends a command as another client, in database 0. */
  final String other(String... command) throws IOException {
    try (RespConnection connection = new RespConnection(address, 0)) {
      return connection.call(List.of(command)).display();
    }
  }

  final void breakConnections() throws IOException {
    other("client", "kill", "type", "normal");
    other("ping");
  }
}
