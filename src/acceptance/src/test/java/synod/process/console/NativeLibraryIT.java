package synod.process.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import synod.fixtures.Tools;

/**
 * The launcher starts a replica from a read-only installation. Its user has no home, and its data
 * are on a volume that is mounted {@code noexec}.
 */
@Tag("full")
@Tag("limits")
final class NativeLibraryIT {
  private static final Path HOME = Path.of(System.getProperty("synod.home", ".")).toAbsolutePath();
  private static final int TIMEOUT_MINUTES = 3;

  /** The arguments: the checkout, and the mount options of the installation and of TMPDIR. */
  private static final String START =
      """
      ip link set lo up
      mkdir synod tmp volume
      mount -t tmpfs tmpfs synod
      mkdir synod/bin
      cp -R "$0/target/synod.jar" "$0/target/lib" synod
      cp "$0/run-cluster.sh" synod/bin/synod
      mount -o "remount,$1" synod
      mount -t tmpfs -o "$2" tmpfs tmp
      mount -t tmpfs -o noexec tmpfs volume
      echo 'cluster = synod, replicas = [{ id = 1, host = 127.0.0.1,
        artery-port = 2551, link-port = 2561, client-port = 7001 }]' >synod.conf
      export SYNOD_CONF="$PWD/synod.conf" SYNOD_RUN="$PWD/volume" TMPDIR="$PWD/tmp"
      export SYNOD_NO_ARCHIVE=1 SYNOD_JAVA_OPTS="-Xmx192m -Duser.home=/nonexistent"
      sh synod/bin/synod start
      redis-cli -p 7001 info server
      cat volume/logs/replica-1.log
      """;

  @TempDir Path directory;

  @ParameterizedTest
  @ValueSource(strings = {"noexec", "size=4k"})
  void epollNeedsNoTemporaryDirectory(String temporary) throws Exception {
    String output = start("ro", temporary);

    assertTrue(output.contains("multiplexing_api:epoll"), output);
  }

  @Test
  void theTemporaryDirectoryServesIfTheInstallationAllowsNoExecution() throws Exception {
    String output = start("ro,noexec", "exec");

    assertTrue(output.contains("multiplexing_api:epoll"), output);
  }

  @Test
  void namesTheFallbackIfNoDirectoryWorks() throws Exception {
    String output = start("ro,noexec", "noexec");

    assertTrue(output.contains("multiplexing_api:nio"), output);
    String warning = ".*WARN.*Java's sockets.*/tmp/libnetty.*io[.]netty[.]native[.]workdir.*";
    assertTrue(output.lines().anyMatch(line -> line.matches(warning)), output);
  }

  /** When the first process of the namespace ends, the system kills the replica. */
  private String start(String installation, String temporary) throws Exception {
    Tools.need("unshare", "util-linux");
    Tools.need("ip", "iproute2");
    Tools.need("redis-cli", "redis-tools");
    assumeTrue("root".equals(System.getProperty("user.name")), "only root mounts");
    Path file = directory.resolve("output");
    ProcessBuilder builder =
        new ProcessBuilder(
            "unshare",
            "--net",
            "--pid",
            "--mount-proc",
            "--kill-child",
            "sh",
            "-ec",
            START,
            HOME.toString(),
            installation,
            temporary);
    builder.environment().keySet().removeIf(name -> name.startsWith("SYNOD_"));
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    builder.directory(directory.toFile()).redirectErrorStream(true).redirectOutput(file.toFile());
    Process process = builder.start();
    try {
      assertTrue(process.waitFor(TIMEOUT_MINUTES, TimeUnit.MINUTES), "the script does not end");
      String output = Files.readString(file);
      assertEquals(0, process.exitValue(), output);
      return output;
    } finally {
      process.destroyForcibly();
    }
  }
}
