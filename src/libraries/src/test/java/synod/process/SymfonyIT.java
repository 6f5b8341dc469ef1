package synod.process;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Symfony's cache with tags overflows a cache that has the default policy. */
@Tag("full")
@Tag("libraries")
final class SymfonyIT {
  private static final String PROGRAM = Programs.SOURCES.resolve("php/tags.php").toString();

  @TempDir private Path directory;

  @Test
  void noItemOutlivesItsTagInACacheOfAPrefixOrOfADatabase() {
    Programs.needPhp("Symfony/Component/Cache", "php-symfony-cache");
    try (Processes processes = new Processes()) {
      processes.startOnly(directory, List.of(1), "store.max-memory = 6 MiB");
      processes.synod(1, "CACHE", "ADD", "0", "PREFIX", "app:");
      processes.synod(1, "CACHE", "ADD", "1");

      for (String database : List.of("0", "1")) {
        String served =
            Programs.run(directory, "php", PROGRAM, "" + processes.clientPort(1), database);

        assertTrue(served.matches("0 of [1-9]\\d+"), "database " + database + ": " + served);
      }
    }
  }
}
