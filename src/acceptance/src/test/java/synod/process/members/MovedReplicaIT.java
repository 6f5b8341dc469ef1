package synod.process.members;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.util.SafeEncoder;
import synod.fixtures.FreePorts;
import synod.process.Await;
import synod.process.Processes;
import synod.process.ReplicaProcess;
import synod.tools.console.ConsoleFixture;
import synod.tools.console.remote.Address;

/** A replica returns at another address, and its name leads there, as in Kubernetes. */
@Tag("full")
@Tag("protocol")
@Tag("alone")
class MovedReplicaIT {
  private static final String NAME = "synod-%d.synod.test";
  private static final int TIMEOUT_MS = 15_000;

  /** In seconds. The JVM keeps an address for 30 unless it is told otherwise. */
  private static final long LONGEST_AWAY = 10;

  /** In seconds. A new path counts as blocked after 21, so it takes longer to tell that none is. */
  private static final long WATCHED = 24;

  private final List<Integer> ports = FreePorts.find(3);
  private final Map<Integer, String> addresses =
      new TreeMap<>(Map.of(1, "127.0.0.1", 2, "127.0.0.2", 3, "127.0.0.3"));
  private final Map<Integer, ReplicaProcess> replicas = new TreeMap<>();

  @Test
  void othersFindItByItsNameAndElectALeaderWithIt(@TempDir Path directory) {
    Processes.write(directory.resolve("synod.conf"), configuration());
    publish(directory, "hosts");
    try {
      addresses.keySet().forEach(id -> start(directory, id, "hosts"));
      addresses.keySet().forEach(this::awaitVoter);

      kill(3);
      addresses.put(3, "127.0.0.13");
      publish(directory, "own-hosts");
      start(directory, 3, "own-hosts");
      Await.until("3 listens", () -> answers(3, "PONG", "PING"), this::lastLines);
      long published = System.nanoTime();
      publish(directory, "hosts");
      awaitVoter(3);
      long seconds = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - published);
      assertTrue(seconds < LONGEST_AWAY, () -> "away for " + seconds + " s\n" + lastLines());

      // The two that are left elect a leader, so the ring's token travels to the new address.
      Await.until("1 leads", () -> answers(1, "OK", "SYNOD", "LEAD"), this::lastLines);
      kill(1);
      Await.until("writes go on", () -> answers(3, "OK", "SET", "a", "1"), this::lastLines);
      assertEquals("1", ask(2, "GET", "a"));
    } finally {
      replicas.values().forEach(ReplicaProcess::close);
    }
  }

  /**
   * A frozen process stands for a dead machine: its connections stay open, and nothing answers. It
   * never runs again, so a copy of its directory is as good as the volume.
   */
  @Test
  void theTokenFindsItAlthoughItsOldConnectionsWereNeverClosed(@TempDir Path directory)
      throws IOException {
    Processes.write(directory.resolve("synod.conf"), configuration());
    publish(directory, "hosts");
    addresses.keySet().forEach(id -> start(directory, id, "hosts"));
    try (ReplicaProcess dead = Objects.requireNonNull(replicas.get(3))) {
      addresses.keySet().forEach(this::awaitVoter);
      Await.until("tokens have passed", this::probesGetThrough, this::lastLines);

      dead.pause();
      copyAnew(directory.resolve("data-3"));
      addresses.put(3, "127.0.0.13");
      publish(directory, "hosts");
      long moved = System.nanoTime();
      start(directory, 3, "hosts");
      awaitVoter(3);

      Await.until("tokens pass again", this::probesGetThrough, this::lastLines);
      long seconds = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - moved) - WATCHED;
      System.out.println("tokens reach a moved replica " + seconds + " s after its start");
      assertTrue(seconds < 30, () -> seconds + " s\n" + lastLines());
      assertGreenStatus();
    } finally {
      replicas.values().forEach(ReplicaProcess::close);
    }
  }

  private void assertGreenStatus() {
    ConsoleFixture console = new ConsoleFixture() {};
    Address[] all =
        addresses.entrySet().stream()
            .map(at -> new Address(at.getKey(), at.getValue(), ports.get(2)))
            .toArray(Address[]::new);
    assertTrue(console.commands(all).run("status"), console::output);
  }

  private boolean probesGetThrough() {
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(WATCHED);
    while (System.nanoTime() < end) {
      for (int id : addresses.keySet()) {
        try (Jedis jedis = new Jedis(addresses.get(id), ports.get(2), TIMEOUT_MS)) {
          Object status =
              SafeEncoder.encodeObject(
                  jedis.sendCommand(() -> "SYNOD".getBytes(StandardCharsets.UTF_8), "STATUS"));
          if (status.toString().matches("(?s).*(token=blocked|reachable=no).*")) {
            return false;
          }
        }
      }
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(250));
    }
    return true;
  }

  /** The frozen process keeps the lock of the files that it has open. */
  private static void copyAnew(Path data) throws IOException {
    Path old = Files.move(data, data.resolveSibling("old"));
    try (Stream<Path> files = Files.walk(old)) {
      for (Path file : files.toList()) {
        Files.copy(file, data.resolve(old.relativize(file)));
      }
    }
  }

  private String configuration() {
    return addresses.keySet().stream()
        .map(id ->
            String.format(
                Locale.ROOT,
                "{ id = %d, host = %s, artery-port = %d, link-port = %d, client-port = %d }",
                id,
                String.format(Locale.ROOT, NAME, id),
                ports.get(0),
                ports.get(1),
                ports.get(2)))
        .collect(Collectors.joining("\n", "insecure = true\nreplicas = [\n", "\n]\n"));
  }

  /** Replicas look up names in such a file. */
  private void publish(Path directory, String hosts) {
    Processes.write(
        directory.resolve(hosts),
        addresses.entrySet().stream()
            .map(at -> at.getValue() + " " + String.format(Locale.ROOT, NAME, at.getKey()) + "\n")
            .collect(Collectors.joining()));
  }

  private void start(Path directory, int id, String hosts) {
    replicas.put(
        id,
        ReplicaProcess.start(
            directory.resolve("synod.conf"),
            id,
            directory.resolve("data-" + id),
            "-Xmx192m",
            "-Djdk.net.hosts.file=" + directory.resolve(hosts)));
  }

  private void kill(int id) {
    Objects.requireNonNull(replicas.get(id)).kill();
  }

  private void awaitVoter(int id) {
    Await.until(id + " votes", () -> answers(id, "OK", "SYNOD", "READY", "VOTER"), this::lastLines);
  }

  private boolean answers(int id, String answer, String command, String... arguments) {
    try {
      return ask(id, command, arguments).equals(answer);
    } catch (JedisException notYet) {
      return false;
    }
  }

  private String ask(int id, String command, String... arguments) {
    try (Jedis jedis = new Jedis(addresses.get(id), ports.get(2), TIMEOUT_MS)) {
      Object answer = jedis.sendCommand(() -> command.getBytes(StandardCharsets.UTF_8), arguments);
      return new String((byte[]) answer, StandardCharsets.UTF_8);
    }
  }

  private String lastLines() {
    return replicas.values().stream()
        .map(ReplicaProcess::lastLines)
        .collect(Collectors.joining("\n"));
  }
}
