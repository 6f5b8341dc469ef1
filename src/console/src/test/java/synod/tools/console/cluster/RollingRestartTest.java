package synod.tools.console.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.tools.console.FakeReplica.items;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import synod.base.Level;
import synod.base.Levels;
import synod.tools.console.ConsoleFixture;
import synod.tools.console.FakeReplica;
import synod.tools.console.remote.Address;
import synod.tools.console.remote.ClusterClient;
import synod.tools.console.remote.Launcher;
import synod.tools.console.shell.ConsoleCommand;

/** The launcher is a script that prints its arguments. */
@DisabledOnOs(OS.WINDOWS)
final class RollingRestartTest extends ConsoleFixture {
  private final List<FakeReplica> replicas = new ArrayList<>();
  private final List<Address> addresses = new ArrayList<>();
  @TempDir Path directory;

  @AfterEach
  void close() {
    replicas.forEach(FakeReplica::close);
  }

  /** Adds a replica of a version with this newest level. */
  private void add(int leader, String acceptor, int level) throws IOException {
    int id = replicas.size() + 1;
    String status =
        items(
            "leader", "" + leader,
            "ballot", "7." + leader,
            "quorums", "1 1",
            "role.proposer", (id == leader ? "leading" : "idle") + " restarts=0",
            "role.acceptor", acceptor + " restarts=0");
    var replica =
        new FakeReplica(request ->
            switch (request.get(1)) {
              case "STATUS" -> status;
              case "UPGRADE" -> items("log", "" + level, "version", "" + level);
              default -> "+OK\r\n";
            });
    replicas.add(replica);
    addresses.add(replica.address(id));
  }

  private void restart() throws IOException, ConsoleCommand.Failed {
    Path script = Files.writeString(directory.resolve("launcher"), "#!/bin/sh\necho \"$@\"\n");
    assertTrue(script.toFile().setExecutable(true));
    new RollingRestart(new ClusterClient(addresses), screen, new Launcher(script, screen)).run();
  }

  @Test
  void nonVotingMembersComeLast() throws IOException, ConsoleCommand.Failed {
    add(2, "learning", Level.OLDEST_SPOKEN);
    add(2, "voting", Level.OLDEST_SPOKEN);
    add(2, "voting", Level.OLDEST_SPOKEN);

    restart();

    assertEquals(
        List.of("restart 3", "replica 3 leads in the place of replica 2", "restart 2", "restart 1"),
        outputLines().subList(0, 4));
  }

  @Test
  void nothingRestartsBesideAVersionThatThisOneRefuses() throws IOException {
    add(1, "voting", Level.OLDEST_SPOKEN);
    add(1, "voting", Level.OLDEST_SPOKEN - 1);

    var refusal = assertThrows(ConsoleCommand.Failed.class, this::restart);

    assertEquals("nothing was restarted, since replica 2 " + Levels.OUTDATED, refusal.getMessage());
    assertEquals("", output());
  }

  @Test
  void aSoleReplicaOfAnyVersionRestarts() throws IOException, ConsoleCommand.Failed {
    add(1, "voting", Level.OLDEST_SPOKEN - 1);

    restart();

    assertEquals(List.of("restart 1", "ok: the replica runs anew"), outputLines());
  }
}
