package synod.tools.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import synod.tools.console.remote.Address;
import synod.tools.console.remote.ClusterClient;
import synod.tools.console.remote.Launcher;
import synod.tools.console.shell.ConsoleCommand;

final class DemoSetupTest extends ConsoleFixture {
  private static final String STATUS = FakeReplica.items("leader", "3", "ballot", "7.3");

  @TempDir Path directory = Path.of("");

  private Path calls() {
    return directory.resolve("calls");
  }

  private Launcher launcher() throws IOException {
    Path script = directory.resolve("launcher.sh");
    Files.writeString(script, "#!/bin/sh\necho $* >> '" + calls() + "'\n");
    assertTrue(script.toFile().setExecutable(true));
    return new Launcher(script, screen);
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "its launcher is a shell script")
  void startsTheMissingReplicasTogether() throws Exception {
    try (FakeReplica down = new FakeReplica(asked -> Files.exists(calls()) ? STATUS : "");
        FakeReplica up = new FakeReplica(asked -> STATUS)) {
      List<Address> replicas = List.of(down.address(1), down.address(2), up.address(3));

      new DemoSetup(replicas, screen, launcher()).run();

      assertEquals("start 1 2\n", Files.readString(calls()));
      assertEquals("The demo needs every replica, and starts replicas 1 2", output());
    }
  }

  @Test
  void withAUrlTheDemoNamesTheMissingReplicaAndWritesNothing() throws IOException {
    try (FakeReplica up = new FakeReplica(asked -> STATUS)) {
      Address down = FakeReplica.closed(1);
      ClusterClient client = new ClusterClient(List.of(down, up.address(3)));
      Demo demo = new Demo(client, screen, new Launcher(Launcher.NONE, screen));

      String message = assertThrows(ConsoleCommand.Failed.class, demo::run).getMessage();

      assertTrue(message.endsWith("without a URL. It also needs an answer from " + down), message);
      assertEquals(List.of(List.of("SYNOD", "STATUS")), up.requests());
    }
  }

  /** The address is only compared with those of this machine. Nothing connects to it. */
  @Test
  void startsNothingIfAMissingReplicaIsOnAnotherMachine() throws IOException {
    List<Address> missing = List.of(FakeReplica.closed(1), new Address(2, "203.0.113.2", 7002));
    DemoSetup setup = new DemoSetup(missing, screen, launcher());

    var failed = assertThrows(ConsoleCommand.Failed.class, () -> setup.start(missing));

    assertTrue(failed.getMessage().endsWith("start " + missing.get(1)), failed::getMessage);
    assertFalse(Files.exists(calls()));
  }
}
