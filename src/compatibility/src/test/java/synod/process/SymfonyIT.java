package synod.process;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import synod.fixtures.Tools;

/** Symfony's cache with tags overflows a cache that has the default policy. */
@Tag("full")
final class SymfonyIT {
  private static final Path PROGRAM =
      Path.of(System.getProperty("synod.home", "."), "src/compatibility/php/tags.php");

  private static final Path SYMFONY = Path.of("/usr/share/php/Symfony/Component/Cache");

  @TempDir private Path directory;

  @Test
  void noItemOutlivesItsTagInACacheOfAPrefixOrOfADatabase() throws IOException {
    Tools.need("php", "php-cli");
    assumeTrue(Files.exists(SYMFONY), "Symfony is not installed (Debian: php-symfony-cache)");
    try (Processes processes = new Processes()) {
      processes.startOnly(directory, List.of(1), "store.max-memory = 6 MiB");
      processes.synod(1, "CACHE", "ADD", "0", "PREFIX", "app:");
      processes.synod(1, "CACHE", "ADD", "1");

      for (String database : List.of("0", "1")) {
        String served = run(processes.clientPort(1), database);

        assertTrue(served.matches("0 of [1-9]\\d+"), "database " + database + ": " + served);
      }
    }
  }

  private String run(int port, String database) throws IOException {
    Path output = directory.resolve("php.out");
    Process php =
        new ProcessBuilder("php", PROGRAM.toString(), "" + port, database)
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    try (Program program = new Program(php, output)) {
      Await.until("the program ends", () -> !php.isAlive(), program::lastLines);
    }
    return Files.readString(output);
  }
}
