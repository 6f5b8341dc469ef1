package synod.tools.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import synod.server.RawClient;
import synod.server.ServerFixture;
import synod.tools.console.remote.Address;

/** The console at a replica that has reached {@code clients.max-connections}. */
final class FullReplicaTest extends ServerFixture {
  private final ConsoleFixture console = new ConsoleFixture() {};

  @Test
  void showsTheLimitAndRaisesIt() throws IOException {
    Commands commands = console.commands(new Address(1, "127.0.0.1", server.port()));
    try (RawClient only = new RawClient(server)) {
      assertEquals("+OK", only.call("CONFIG", "SET", "maxclients", "1").reply());

      assertTrue(commands.run("status"));
      assertTrue(console.output().contains("clients: replica 1: refuses new"), console::output);
      assertFalse(commands.run("put k v"));
      assertTrue(commands.run("config set timeout 100"), console::output);
      assertTrue(commands.run("config set clients.max-connections 10"), console::output);

      assertTrue(commands.run("put k v"), console::output);
    }
  }
}
