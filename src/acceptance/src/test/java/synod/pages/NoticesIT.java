package synod.pages;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.JarFile;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The program that writes the third-party notices of a release. */
@Tag("full")
class NoticesIT {
  private static final Path HOME = Path.of(System.getProperty("synod.home", "."));
  private static final Path NOTICES = HOME.resolve("src/dist/notices");

  @Test
  void eachLibraryOfTheServerHasItsLicence(@TempDir Path lib)
      throws IOException, InterruptedException {
    List<Path> jars = libraries();
    for (Path jar : jars) {
      Files.copy(jar, lib.resolve(jar.getFileName()));
    }

    generate(lib, 0);

    String page = Files.readString(lib.resolve("notices"));
    for (Path jar : jars) {
      assertTrue(page.contains("  " + jar.getFileName() + ": texts ["), jar.toString());
    }
    assertTrue(page.contains("Eclipse Public License - v 2.0"), "a text from the table");
    assertTrue(page.contains("Jackson JSON processor"), "a notice from a jar");
  }

  /** The version after 2.8.5 has another licence. */
  @Test
  void anUnknownJarStopsTheRelease(@TempDir Path lib) throws IOException, InterruptedException {
    Files.copy(libraries().get(0), lib.resolve("akka-actor_2.13-2.8.6.jar"));

    String said = generate(lib, 1);

    assertTrue(said.contains("akka-actor_2.13-2.8.6.jar has no licence"), said);
    assertFalse(Files.exists(lib.resolve("notices")));
  }

  /** Those that the jar names: {@code target/lib} may also have the jars of earlier builds. */
  private static List<Path> libraries() throws IOException {
    try (JarFile jar = new JarFile(HOME.resolve("target/synod.jar").toFile())) {
      String names = jar.getManifest().getMainAttributes().getValue("Class-Path");
      return Stream.of(names.split(" +")).map(HOME.resolve("target")::resolve).toList();
    }
  }

  private static String generate(Path lib, int exitCode) throws IOException, InterruptedException {
    List<String> line =
        Stream.of(
                Path.of(System.getProperty("java.home"), "bin", "java"),
                NOTICES.resolve("Notices.java"),
                NOTICES.resolve("libraries.txt"),
                lib,
                lib.resolve("notices"))
            .map(Path::toString)
            .toList();
    Process process = new ProcessBuilder(line).redirectErrorStream(true).start();
    String said = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertEquals(exitCode, process.waitFor(), said);
    return said;
  }
}
