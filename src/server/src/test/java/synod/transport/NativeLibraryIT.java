package synod.transport;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import synod.fixtures.Tools;

/** A process without a home, whose temporary directory is mounted {@code noexec}. */
@Tag("full")
@Tag("limits")
final class NativeLibraryIT {
  private static final String START =
      """
      mount -t tmpfs -o noexec tmpfs "$0"
      exec "$1/bin/java" -XX:TieredStopAtLevel=1 -Djava.io.tmpdir="$0" -Duser.home="$0/none" \\
        -Dlogback.configurationFile=docs/logback.xml -Dsynod.logs="$0" -cp "$2" "$3" "$4"
      """;

  @TempDir Path directory;

  @Test
  void loadsEpollFromTheDiskOfTheDataAndLeavesNoFile() throws Exception {
    String output = startWithDataIn("data/1");

    assertTrue(output.contains("has epoll"), output);
    assertEquals(List.of("noexec"), List.of(directory.toFile().list()));
  }

  @Test
  void namesTheFallbackIfNoDirectoryWorks() throws Exception {
    String output = startWithDataIn("noexec/data/1");

    assertTrue(output.contains("has nio"), output);
    assertTrue(
        output.lines().anyMatch(line -> line.matches(".*WARN.*Java's sockets.*/noexec/.*")),
        output);
  }

  private String startWithDataIn(String data) throws Exception {
    Tools.need("unshare", "util-linux");
    assumeTrue("root".equals(System.getProperty("user.name")), "only root mounts");
    Process process =
        new ProcessBuilder(
                "unshare",
                "--mount",
                "sh",
                "-ec",
                START,
                Files.createDirectory(directory.resolve("noexec")).toString(),
                System.getProperty("java.home"),
                System.getProperty("java.class.path"),
                Choice.class.getName(),
                directory.resolve(data).toString())
            .redirectErrorStream(true)
            .start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertEquals(0, process.waitFor(), output);
    return output;
  }

  /** Prints the sockets that a replica with this data directory gets. */
  static final class Choice {
    private Choice() {}

    public static void main(String[] arguments) {
      System.out.println("has " + Sockets.best(Path.of(arguments[0])).name());
    }
  }
}
