package synod.process;

import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import synod.fixtures.Tools;

/**
 * Runs programs of other languages. A test is skipped only if a program or library is not
 * installed. If one is installed and does not work, the test fails.
 */
final class Programs {
  static final Path HOME = Path.of(System.getProperty("synod.home", ".")).toAbsolutePath();
  static final Path SOURCES = HOME.resolve("src/libraries");
  static final String PYTHON = "/usr/bin/python3";

  /** Debian has redis-py 4.3. */
  static final String PYTHON_WITH_REDIS_7 = "python-with-redis7";

  private static final int TIMEOUT_SECONDS = 180;

  private Programs() {}

  static void needPython(String module, String debianPackage) {
    need(Path.of("/usr/lib/python3/dist-packages"), module, debianPackage);
  }

  static void needPythonWithRedis7() {
    Tools.need(PYTHON_WITH_REDIS_7, "none; .ci/install takes redis-py from conda-forge");
  }

  static void needPhp(String library, String debianPackage) {
    Tools.need("php", "php-cli");
    need(Path.of("/usr/share/php"), library, debianPackage);
  }

  private static void need(Path libraries, String library, String debianPackage) {
    assumeTrue(
        Files.isDirectory(libraries.resolve(library)),
        library + " is not installed (Debian: package " + debianPackage + ")");
  }

  /**
   * Returns a copy of a folder of {@link #SOURCES} that has its packages for Node. All tests share
   * the copy, also those of other JVMs, and none writes to it. npm runs only if the list of
   * packages has changed.
   */
  static synchronized Path withNodePackages(String folder) throws IOException {
    Tools.need("npm", "npm");
    Path copy = Files.createDirectories(SOURCES.resolve("target/npm").resolve(folder));
    try (FileChannel guard = FileChannel.open(copy.resolve("guard"), CREATE, WRITE)) {
      guard.lock();
      try (Stream<Path> files = Files.list(SOURCES.resolve(folder))) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          update(file, copy.resolve(file.getFileName()));
        }
      }
      install(copy);
    }
    return copy;
  }

  /** Leaves an equal file alone, because a program may be reading it. */
  private static void update(Path file, Path copy) throws IOException {
    if (!Files.exists(copy) || Files.mismatch(file, copy) >= 0) {
      Files.copy(file, copy, REPLACE_EXISTING);
    }
  }

  /** The record of what is installed comes last, so an interrupted installation is repeated. */
  private static void install(Path folder) throws IOException {
    Path record = folder.resolve("node_modules/.installed");
    String wanted =
        Files.readString(folder.resolve("package.json"))
            + Files.readString(folder.resolve("package-lock.json"));
    if (!Files.exists(record) || !Files.readString(record).equals(wanted)) {
      run(folder, "npm", "ci", "--prefer-offline", "--no-audit", "--no-fund");
      Files.writeString(record, wanted);
    }
  }

  /** Starts a program in a directory, which also gets a file with all its output. */
  static Program launch(Path directory, String... command) {
    return launch(directory, new ProcessBuilder(command).directory(directory.toFile()));
  }

  /** The same for a program with an environment or a working directory of its own. */
  static Program launch(Path logs, ProcessBuilder builder) {
    try {
      String name = Path.of(builder.command().get(0)).getFileName().toString();
      Path output = Files.createTempFile(logs, name, ".log");
      builder.redirectErrorStream(true).redirectOutput(output.toFile());
      return new Program(builder.start(), output);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Runs a program in a directory, and returns its output. */
  static String run(Path directory, String... command) {
    return finish(launch(directory, command));
  }

  /** Ends the input of the program, and returns its output when it has ended with code 0. */
  static String finish(Program program) {
    return finish(program, TIMEOUT_SECONDS);
  }

  static String finish(Program program, int timeoutSeconds) {
    try (program) {
      program.process().getOutputStream().close();
      assertTrue(program.process().waitFor(timeoutSeconds, TimeUnit.SECONDS), program::lastLines);
      String said = Files.readString(program.output());
      assertEquals(0, program.process().exitValue(), said);
      return said;
    } catch (IOException | InterruptedException e) {
      throw new AssertionError(program.lastLines(), e);
    }
  }
}
