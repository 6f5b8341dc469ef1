package synod.tools.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/** The console stays in its database. */
final class SelectTest extends ConsoleFixture {
  @Test
  void eachNewConnectionSelectsTheDatabaseFirst() throws IOException {
    AtomicBoolean isDown = new AtomicBoolean();
    try (FakeReplica first = new FakeReplica(request -> isDown.get() ? "" : "+OK\r\n");
        FakeReplica second = new FakeReplica(request -> "+OK\r\n")) {
      Commands console = commands(first.address(1), second.address(2));
      assertTrue(console.run("select 3"));
      isDown.set(true);

      assertTrue(console.run("put k v"));

      assertEquals(List.of(List.of("SELECT", "3"), List.of("SET", "k", "v")), second.requests());
    }
  }

  @Test
  void aMissingPasswordIsNotBlamedOnTheDatabase() throws IOException {
    try (FakeReplica replica = new FakeReplica(request -> "-NOAUTH Log in.\r\n")) {
      assertFalse(commands(replica.address(1)).run("select 1"));

      assertTrue(output().contains("SYNOD_PASSWORD"), output());
      assertFalse(output().contains("clients.databases"), output());
    }
  }

  @Test
  void aRefusedDatabaseIsNotSelected() throws IOException {
    try (FakeReplica replica =
        new FakeReplica(
            request -> request.contains("16") ? "-ERR DB index is out of range\r\n" : "+OK\r\n")) {
      Commands console = commands(replica.address(1));
      assertTrue(console.run("select 2"));

      assertFalse(console.run("select 16"));
      assertTrue(output().contains("clients.databases"), output());
      assertFalse(console.run("demo"));

      assertEquals(2, console.client().database());
    }
  }
}
