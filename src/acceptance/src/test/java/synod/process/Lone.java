package synod.process;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BiFunction;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;
import synod.fixtures.FreePorts;

/** One replica alone, which is a quorum, with bounds and a heap of the test's. */
public record Lone(Optional<ReplicaProcess> process, int port) implements AutoCloseable {
  public static final Lone NONE = new Lone(Optional.empty(), 0);
  private static final int TIMEOUT_MS = 60_000;

  public static Lone start(Path directory, String settings, String... options) {
    return start(directory, settings, (conf, data) -> ReplicaProcess.start(conf, 1, data, options));
  }

  /** Allows it only so many open files. */
  public static Lone startWithFiles(int files, Path directory) {
    List<String> limit = List.of("sh", "-c", "ulimit -n " + files + " && exec \"$@\"", "sh");
    return start(
        directory, "", (conf, data) -> ReplicaProcess.startBy(limit, conf, 1, data, "-Xmx192m"));
  }

  /**
   * Its process is then script(1), which holds the replica's terminal open. It gets SIGHUP even if
   * the tests run under nohup, whose children would ignore the signal.
   */
  static Lone startOnATerminal(Path directory) {
    String line = "SHELL=$BASH exec script -qc \"exec $(printf '%q ' \"$@\")\" /dev/null";
    List<String> terminal = List.of("env", "--default-signal=HUP", "bash", "-c", line, "bash");
    return start(
        directory, "", (conf, data) -> ReplicaProcess.startBy(terminal, conf, 1, data, "-Xmx192m"));
  }

  private static Lone start(
      Path directory, String settings, BiFunction<Path, Path, ReplicaProcess> start) {
    List<Integer> ports = FreePorts.find(3);
    Path conf = directory.resolve("synod.conf");
    String replicas =
        String.format(
            Locale.ROOT,
            "replicas = [ { id = 1, host = 127.0.0.1, artery-port = %d, link-port = %d, client-port ="
                + " %d } ]%n",
            ports.get(0),
            ports.get(1),
            ports.get(2));
    Processes.write(conf, replicas + settings);
    return new Lone(Optional.of(start.apply(conf, directory.resolve("data"))), ports.get(2));
  }

  /** How many files a process may have open here. */
  public static long openFiles() {
    try {
      Process shell = new ProcessBuilder("sh", "-c", "ulimit -n").start();
      String said = new String(shell.getInputStream().readAllBytes(), UTF_8).strip();
      return said.equals("unlimited") ? Long.MAX_VALUE : Long.parseLong(said);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public Jedis connect() {
    return new Jedis("127.0.0.1", port, TIMEOUT_MS);
  }

  public boolean isAlive() {
    return process.filter(ReplicaProcess::isAlive).isPresent();
  }

  public void awaitServing() {
    Await.until("the replica serves", () -> !isAlive() || serves(), this::lastLines);
    if (!isAlive()) {
      throw new AssertionError("the replica has ended\n" + lastLines());
    }
  }

  private boolean serves() {
    try (Jedis jedis = connect()) {
      return jedis.set("served", "1").equals("OK");
    } catch (JedisException notYet) {
      return false;
    }
  }

  /** A number out of INFO. */
  public long info(String name) {
    try (Jedis jedis = connect()) {
      return jedis
          .info()
          .lines()
          .filter(line -> line.startsWith(name + ":"))
          .mapToLong(line -> Long.parseLong(line.substring(name.length() + 1).strip()))
          .findFirst()
          .orElseThrow();
    }
  }

  /** How many lines of its output have this text. */
  public long told(String text) {
    return process.stream()
        .flatMap(each -> each.output().stream())
        .filter(line -> line.contains(text))
        .count();
  }

  public String lastLines() {
    return process.map(ReplicaProcess::lastLines).orElse("");
  }

  @Override
  public void close() {
    process.ifPresent(ReplicaProcess::close);
  }
}
