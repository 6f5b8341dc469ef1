package synod.process;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import redis.clients.jedis.Jedis;
import synod.fixtures.FreePorts;
import synod.fixtures.Tools;

/** What an earlier version has stored, under the launcher of this one. */
public final class ReleasedCluster {
  private static final Path HOME = Path.of(System.getProperty("synod.home", ".")).toAbsolutePath();
  private static final Path RELEASED = HOME.resolve("src/server/src/test/resources/released");

  private final Path directory;
  private final Path run;
  private final List<Integer> ports = FreePorts.find(15);

  /** The directory stands for a checkout: it has {@code run} and the script. */
  public ReleasedCluster(Path directory) {
    this.directory = directory;
    this.run = directory.resolve("run");
  }

  public Path run() {
    return run;
  }

  /** Five replicas of commit d908e0a, with their members. */
  public void unpackD908e0a() throws IOException, InterruptedException {
    Tools.need("mvn", "maven");
    Tools.need("xz", "xz-utils");
    Files.createDirectory(run);
    for (String archive : List.of("d908e0a-data.tar.xz", "d908e0a-backup.tar.xz")) {
      execute(
          0, List.of("tar", "-xJf", RELEASED.resolve(archive).toString(), "-C", run.toString()));
    }
    configure(5);
  }

  /** A cluster of one replica, of commit 9c92186. */
  public void unpack9c92186() throws IOException {
    Path data = run.resolve("data/1");
    try (InputStream file = Files.newInputStream(RELEASED.resolve("9c92186-ordinary.zip"));
        ZipInputStream zip = new ZipInputStream(file)) {
      for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        if (entry.getName().startsWith("data/")) {
          Path to = data.resolve(entry.getName().substring("data/".length()));
          Files.createDirectories(to.resolveSibling("."));
          Files.copy(zip, to);
        }
      }
    }
    Files.writeString(
        directory.resolve("synod.conf"),
        String.format(
            Locale.ROOT,
            "cluster = faults%nreplicas = [{ id = 1, host = 127.0.0.1, artery-port = %d, link-port ="
                + " %d, client-port = %d }]%n",
            ports.get(0),
            ports.get(5),
            ports.get(10)));
  }

  /** Configures replicas 1 to {@code count}, at most five, which have no data yet. */
  public void configure(int count) throws IOException {
    StringBuilder text = new StringBuilder("replicas = [\n");
    for (int id = 1; id <= count; id++) {
      text.append(
          String.format(
              Locale.ROOT,
              "{ id = %d, host = 127.0.0.1, artery-port = %d, link-port = %d, client-port = %d }%n",
              id,
              ports.get(id - 1),
              ports.get(id + 4),
              ports.get(id + 9)));
    }
    Files.writeString(directory.resolve("synod.conf"), text + "]\n");
  }

  /** Runs the launcher, and returns what it says. */
  public String launch(int exitCode, String... arguments) throws IOException, InterruptedException {
    List<String> line = new ArrayList<>(List.of(HOME.resolve("run-cluster.sh").toString()));
    line.addAll(Arrays.asList(arguments));
    return execute(exitCode, line);
  }

  /** Runs a line as a user types it in the checkout, where the launcher is also {@code synod}. */
  public String type(String line) throws IOException, InterruptedException {
    Path script = directory.resolve("run-cluster.sh");
    if (!Files.exists(script)) {
      Files.createSymbolicLink(script, HOME.resolve("run-cluster.sh"));
    }
    return execute(0, List.of("sh", "-c", "synod() { ./run-cluster.sh \"$@\"; }; " + line));
  }

  private String execute(int exitCode, List<String> line) throws IOException, InterruptedException {
    ProcessBuilder builder =
        new ProcessBuilder(line).directory(directory.toFile()).redirectErrorStream(true);
    builder.environment().keySet().removeIf(name -> name.startsWith("SYNOD_"));
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    builder.environment().put("SYNOD_START_TIMEOUT", "300");
    builder.environment().put("SYNOD_NO_ARCHIVE", "1");
    builder.environment().put("SYNOD_JAVA_OPTS", ClassArchive.forLauncher());
    builder.environment().put("SYNOD_RUN", run.toString());
    builder.environment().put("SYNOD_CONF", directory.resolve("synod.conf").toString());
    Path output = directory.resolve("output");
    Process process = builder.redirectOutput(output.toFile()).start();
    process.getOutputStream().close();
    int ended = process.waitFor();
    String said = Files.readString(output, UTF_8);
    assertEquals(exitCode, ended, said);
    return said;
  }

  public Jedis connect(int id) {
    return new Jedis("127.0.0.1", ports.get(id + 9), 10_000);
  }
}
