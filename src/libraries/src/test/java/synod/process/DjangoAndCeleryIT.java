package synod.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

/**
 * A site of Django keeps its cache in database 1 and its log-ins in database 2, and Celery keeps
 * its jobs in database 0. Both have a password for the master and none for the sentinels.
 */
@Tag("full")
@Tag("libraries")
final class DjangoAndCeleryIT {
  private static final Path SHOP = Programs.SOURCES.resolve("python/shop.py");
  private static final List<Integer> REPLICAS = List.of(1, 2, 3);
  private static final String PASSWORD = "only-for-the-shop";
  private static final int SENTINEL_OFFSET = 1;
  private static final long MEMORY = 8_000_000;
  private static final long WRITTEN = 10 * MEMORY;

  private final Processes processes = new Processes("-Xmx256m");
  private final List<Process> programs = new ArrayList<>();

  @TempDir private Path directory;

  @AfterEach
  void stop() {
    for (Process program : programs) {
      List<ProcessHandle> children = program.descendants().toList();
      program.destroyForcibly().onExit().join();
      children.forEach(ProcessHandle::destroyForcibly);
    }
    processes.close();
  }

  @Test
  void nothingButTheCacheIsLostWhileItOverflowsAndTheLeaderIsKilled() throws IOException {
    Programs.needPython("celery", "python3-celery");
    Programs.needPython("django_redis", "python3-django-redis");
    Files.copy(SHOP, directory.resolve("shop.py"));
    processes.requirePassword(PASSWORD);
    processes.startOnly(
        directory,
        REPLICAS,
        "discovery.sentinel-port-offset = "
            + SENTINEL_OFFSET
            + "\nstore.max-memory = "
            + MEMORY
            + " B");
    int leader = processes.awaitLeader(REPLICAS);
    List<Integer> survivors = REPLICAS.stream().filter(id -> id != leader).toList();
    processes.synod(leader, "CACHE", "ADD", "1");
    python("worker", "-m", "celery", "-A", "shop", "worker", "--concurrency=2");
    Process site = python("site", "shop.py");

    assertEquals("2000000 bytes, rendering 1", run(site, "get_page"));
    assertEquals("20000 stored, 20000 deleted, 0 left", run(site, "delete_many"));
    assertEquals("50 queued", run(site, "queue_jobs"));
    Await.until("two jobs run", () -> hasBegun(0) && hasBegun(1), this::evidence);
    assertEquals("20 logged in", run(site, "log_in"));
    assertEquals("2 taken", run(site, "take_locks"));

    int printed = begin(site, "fill_cache");
    Await.until("keys are evicted", () -> evictedKeys(leader) >= 100, this::evidence);
    processes.process(leader).kill();
    assertEquals(printed, read("site.out").length(), "the writes have ended before the kill");
    assertEquals(WRITTEN + " bytes", result("fill_cache", printed));

    assertEquals("20 logged in", run(site, "count_logins"));
    assertEquals("0 taken", run(site, "take_locks"));
    assertEquals("2000000 bytes, rendering 1", run(site, "get_page"));
    assertEquals("100 queued", run(site, "queue_jobs"));
    assertEquals("0 left", run(site, "clear_cache"));
    assertTrue(waitingJobs(survivors.get(0)) >= 50, this::evidence);
    assertEquals("2000000 bytes, rendering 2", run(site, "get_page"));
    assertEquals("100 done", run(site, "await_jobs"));
    survivors.forEach(id -> assertEquals(List.of(), errors(id), this::evidence));
    assertEqualStates(survivors);
  }

  private Process python(String name, String... arguments) throws IOException {
    ProcessBuilder builder =
        new ProcessBuilder(Programs.PYTHON)
            .directory(directory.toFile())
            .redirectOutput(directory.resolve(name + ".out").toFile())
            .redirectError(directory.resolve(name + ".log").toFile());
    builder.command().addAll(List.of(arguments));
    builder.environment().put("PASSWORD", PASSWORD);
    builder.environment().put("CACHE_BYTES", Long.toString(WRITTEN));
    builder.environment().put("SENTINEL_PORTS", sentinelPorts());
    Process program = builder.start();
    programs.add(program);
    return program;
  }

  private String sentinelPorts() {
    return REPLICAS.stream()
        .map(id -> Integer.toString(processes.clientPort(id) + SENTINEL_OFFSET))
        .collect(Collectors.joining(","));
  }

  /** Has the site run a step, and returns the line that it prints. */
  private String run(Process site, String step) throws IOException {
    return result(step, begin(site, step));
  }

  /** Returns how much the site has printed before. */
  private int begin(Process site, String step) throws IOException {
    int before = read("site.out").length();
    site.getOutputStream().write((step + "\n").getBytes(StandardCharsets.UTF_8));
    site.getOutputStream().flush();
    return before;
  }

  private String result(String step, int before) {
    Await.until(
        step, () -> !allRun() || read("site.out").indexOf('\n', before) >= 0, this::evidence);
    assertTrue(allRun(), this::evidence);
    return read("site.out").substring(before).strip();
  }

  private boolean allRun() {
    return programs.stream().allMatch(Process::isAlive);
  }

  private boolean hasBegun(int job) {
    return Files.exists(directory.resolve("running-" + job));
  }

  /** The errors that a replica has sent, which a program may have ignored. */
  private List<String> errors(int replica) {
    try (Jedis jedis = processes.connect(replica)) {
      return jedis
          .info("errorstats")
          .lines()
          .filter(line -> line.startsWith("errorstat_") && !line.contains("NOSCRIPT"))
          .toList();
    }
  }

  private long evictedKeys(int replica) {
    try (Jedis jedis = processes.connect(replica)) {
      return Long.parseLong(jedis.info("stats").split("evicted_keys:", -1)[1].split("\r", -1)[0]);
    }
  }

  /** The hash of a replica covers all slots that it has applied, and its state. */
  private void assertEqualStates(List<Integer> replicas) {
    Await.until(
        "the replicas have equal hashes",
        () ->
            replicas.stream()
                    .map(processes::status)
                    .map(status -> List.of(status.applied(), status.chain(), status.digest()))
                    .distinct()
                    .count()
                == 1,
        this::evidence);
  }

  private long waitingJobs(int replica) {
    try (Jedis jedis = processes.connect(replica)) {
      return jedis.llen("celery");
    }
  }

  private String evidence() {
    return String.join("\n", read("site.log"), read("worker.log"), processes.lastLines());
  }

  private String read(String file) {
    try {
      return Files.readString(directory.resolve(file));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
