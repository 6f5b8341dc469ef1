package synod.benchmarks.redis;

import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import synod.benchmarks.ResourceUsage;
import synod.benchmarks.Workspace;

/** The programs {@code redis-benchmark} and {@code redis-cli}, at the leader of a cluster. */
final class RedisTools {
  /** The usual size of a large data set. */
  static final int KEYS = 900_000;

  private static final String VALUE = "v".repeat(100);

  private RedisTools() {}

  record Result(double rate, double longestMs, double cpuMicros) {}

  /** Sets of 100 bytes to 10,000 keys. */
  static ProcessBuilder benchmark(Servers servers, String options) throws Exception {
    int port = servers.port(servers.leader());
    String command = "redis-benchmark -t set -d 100 -r 10000 --csv -h 127.0.0.1 -p " + port;
    return new ProcessBuilder((command + " " + options).split(" ", -1));
  }

  static Result sets(Servers servers, long count, String options) throws Exception {
    ProcessBuilder program = benchmark(servers, "-n " + count + " " + options);
    ResourceUsage before = servers.cluster().usage();
    String output = Workspace.output(program);
    double cpuSeconds = servers.cluster().usage().since(before).cpuSeconds();
    // The columns are test, rate, and the latencies mean, min, p50, p95, p99 and max.
    String[] columns =
        output
            .lines()
            .filter(line -> line.startsWith("\"SET\""))
            .findFirst()
            .orElseThrow(() -> new IOException("redis-benchmark has no result:\n" + output))
            .replace("\"", "")
            .split(",", -1);
    return new Result(
        Double.parseDouble(columns[1]), Double.parseDouble(columns[7]), cpuSeconds * 1e6 / count);
  }

  /** Writes {@code key:0}, {@code key:1} and so on, with values of 100 bytes. */
  static void fill(Workspace workspace, Servers servers, int keys) throws Exception {
    Path file = workspace.newDirectory("keys").resolve("commands");
    try (Writer commands = Files.newBufferedWriter(file)) {
      for (int key = 0; key < keys; key++) {
        commands.write("SET key:" + key + " " + VALUE + "\r\n");
      }
    }
    String port = Integer.toString(servers.port(servers.leader()));
    Workspace.output(
        new ProcessBuilder("redis-cli", "-h", "127.0.0.1", "-p", port, "--pipe")
            .redirectInput(file.toFile()));
  }
}
