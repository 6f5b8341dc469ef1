package synod.process.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import synod.fixtures.FreePorts;
import synod.process.Await;
import synod.process.ClassArchive;

/** An operator works with umask 022, and then all that Synod has written is checked. */
@Tag("full")
@Tag("tools")
class PrivateFilesIT {
  private static final Path HOME = Path.of(System.getProperty("synod.home", ".")).toAbsolutePath();
  private static final String WARNING = "let other users read";

  private Path outside = Path.of("");
  private Path work = Path.of("");

  @BeforeEach
  void configure(@TempDir Path directory) throws IOException {
    outside = directory.toRealPath();
    work = Files.createDirectory(outside.resolve("work"));
    Files.writeString(
        outside.resolve("synod.conf"),
        String.format(
            Locale.ROOT,
            "replicas = [{ id = 1, host = 127.0.0.1, artery-port = %d, link-port = %d,"
                + " client-port = %d }]%n",
            FreePorts.find(3).toArray()));
  }

  @AfterEach
  void stop() throws IOException, InterruptedException {
    type("synod stop");
  }

  @Test
  void allThatAStoreAndItsToolsWriteIsPrivate() throws IOException, InterruptedException {
    type("mkdir -m 700 backups; echo \"backup.directory = \\\"$PWD/backups\\\"\" >>$SYNOD_CONF");
    type("synod start");
    type("synod exec 'put key secret' 'backup monday' 'export keys.resp'");
    type("synod exec 'trace 1s trace.svg'");
    type(
        "printf 'get key\\nexit\\n' | JDK_JAVA_OPTIONS=\"-Dsynod.input=terminal -Dsynod.width=80\" synod console");
    Await.until("it has a continuous backup", () -> has("backups/.*/snapshot-0.*"), () -> "");
    type("synod stop");
    type("synod recover --to recovered");
    type("mv run/data old; synod restore monday");
    type("mkdir -m 700 keys; synod certificates keys");

    for (String file :
        List.of(
            "old/1/.*log/.*",
            "run/data/1/snapshots/.*",
            "recovered/.*",
            "run/history",
            "trace.svg")) {
      assertTrue(has(file), file);
    }
    // Logback creates its files by the umask, in a private directory.
    assertEquals(List.of(), notPrivateExcept("keys/.*[.]pem|run/logs/.*[.]log"));
    assertFalse(type("cat run/logs/replica-1.log").contains(WARNING));
  }

  @Test
  void aStartClosesOldFilesToOthersAndKeepsTheRightsOfTheGroup()
      throws IOException, InterruptedException {
    type("mkdir -m 700 backups; echo \"backup.directory = \\\"$PWD/backups\\\"\" >>$SYNOD_CONF");
    type("synod start; synod exec 'put key secret'");
    Await.until("it has a continuous backup", () -> has("backups/.*/snapshot-0.*"), () -> "");
    type("synod stop; cp -a run/data/1 run/data/9; touch trace.svg");
    type("chmod -R go+rX run/data/* run/logs backups/* trace.svg");

    assertTrue(type("synod start; synod exec 'get key' 'trace 1s trace.svg'").contains("secret"));
    type("synod stop");

    assertEquals("", type("find run/data/* run/logs backups trace.svg -perm /007"));
    assertEquals("750\n750\n", type("stat -c %a run/data/1 run/data/1/log"));
    assertFalse(type("cat run/logs/replica-1.log").contains(WARNING));
  }

  private List<String> written() throws IOException {
    try (Stream<Path> all = Files.walk(work)) {
      return all.skip(1).map(path -> work.relativize(path).toString()).toList();
    }
  }

  private boolean has(String pattern) {
    try {
      return written().stream().anyMatch(name -> name.matches(pattern));
    } catch (IOException | UncheckedIOException renamedMeanwhile) {
      return false;
    }
  }

  private List<String> notPrivateExcept(String pattern) throws IOException {
    List<String> found = new ArrayList<>();
    for (String name : written()) {
      String mode =
          PosixFilePermissions.toString(Files.getPosixFilePermissions(work.resolve(name)));
      if (!mode.endsWith("------") && !name.matches(pattern)) {
        found.add(mode + " " + name);
      }
    }
    return found;
  }

  private String type(String line) throws IOException, InterruptedException {
    String shell = "umask 022; synod() { \"$0\" \"$@\"; }; " + line;
    ProcessBuilder builder =
        new ProcessBuilder("sh", "-ec", shell, HOME.resolve("run-cluster.sh").toString());
    builder.environment().keySet().removeIf(name -> name.startsWith("SYNOD_"));
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    builder.environment().put("SYNOD_CONF", outside.resolve("synod.conf").toString());
    builder.environment().put("SYNOD_RUN", work.resolve("run").toString());
    builder.environment().put("SYNOD_START_TIMEOUT", "300");
    builder.environment().put("SYNOD_NO_ARCHIVE", "1");
    builder.environment().put("SYNOD_JAVA_OPTS", ClassArchive.forLauncher());
    Path output = outside.resolve("output");
    builder.directory(work.toFile()).redirectErrorStream(true).redirectOutput(output.toFile());
    Process process = builder.start();
    process.getOutputStream().close();
    int exitCode = process.waitFor();
    String said = Files.readString(output);
    assertEquals(0, exitCode, line + "\n" + said);
    return said;
  }
}
