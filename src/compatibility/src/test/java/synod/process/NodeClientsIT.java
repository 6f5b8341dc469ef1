package synod.process;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import synod.fixtures.Tools;

/**
 * Clients for Node: node-redis, ioredis, redlock, rate-limiter-flexible and connect-redis. The
 * script {@code src/compatibility/node/clients.mjs} uses each, while the leader is killed.
 */
@Tag("full")
final class NodeClientsIT {
  private static final int REPLICA = 1;
  private static final Path SCRIPTS =
      Path.of(System.getProperty("synod.home", "."), "src", "compatibility", "node");

  @Test
  void clientsForNodeWorkUnchanged(@TempDir Path directory) throws Exception {
    Tools.need("npm", "npm");
    for (String file : List.of("package.json", "package-lock.json", "clients.mjs")) {
      Files.copy(
          SCRIPTS.resolve(file), directory.resolve(file), StandardCopyOption.REPLACE_EXISTING);
    }
    assertEquals("", run(directory, "npm", "ci", "--silent", "--no-audit", "--no-fund"));

    try (Processes processes = new Processes()) {
      processes.startThree(Files.createDirectory(directory.resolve("replicas")));
      int leader = processes.awaitLeader(processes.ids());
      if (leader == REPLICA) {
        processes.lead(REPLICA + 1);
        leader = processes.awaitLeader(List.of(REPLICA + 1));
      }
      processes.process(leader).kill();

      String said =
          run(directory, "node", "clients.mjs", Integer.toString(processes.clientPort(REPLICA)));

      assertEquals("all clients work\n", said);
    }
  }

  static String run(Path directory, String... command) throws IOException, InterruptedException {
    Process process =
        new ProcessBuilder(command).directory(directory.toFile()).redirectErrorStream(true).start();
    process.getOutputStream().close();
    String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, process.waitFor(), said);
    return said;
  }
}
