package synod.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Pipeline;
import redis.clients.jedis.Response;
import synod.process.FollowingLibraries.Store;

/**
 * Programs that follow the leader, and the faults that they must survive. With each library, one
 * program writes and one waits for jobs in {@code BRPOP}. After each fault all soon go on.
 */
final class FollowingPrograms implements AutoCloseable {
  static final String STOP = "stop";
  private static final String WORKER = "-worker";
  private static final String JOBS = "-jobs";
  private static final int WRITES = 3;

  /** The libraries ask this replica first. */
  static final int FIRST = 1;

  /** This one is never troubled. */
  private static final int WITNESS = 2;

  /** Nearly twice what the manual says of the slowest library. Its tests have the tag "alone". */
  private static final Duration LONGEST_STALL = Duration.ofSeconds(12);

  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final List<Process> scripts = new ArrayList<>();
  private final Processes processes;
  private final Path directory;

  /** Each completes with the number of its acknowledged writes. */
  private final Map<String, CompletableFuture<Integer>> programs = new LinkedHashMap<>();

  FollowingPrograms(Processes processes, Path directory) {
    this.processes = processes;
    this.directory = directory;
  }

  @Override
  public void close() {
    threads.shutdownNow();
    scripts.forEach(Process::destroyForcibly);
  }

  // ---------------------------------------------------------------- faults

  /** The first replica leads when the faults begin. After them it leads again, and is killed. */
  void survive(Runnable faults) throws Exception {
    awaitWrites(() -> true);
    gatherAtTheFirst();
    faults.run();
    gatherAtTheFirst();
    processes.process(FIRST).kill();
    assertShort("the leader is killed", awaitWrites(() -> true));
    assertNoAcknowledgedWriteIsLost();
  }

  private void assertNoAcknowledgedWriteIsLost() throws Exception {
    processes.set(WITNESS, STOP, "1");
    programs.keySet().forEach(name -> processes.call(WITNESS, "RPUSH", name + JOBS, STOP));

    for (String name : programs.keySet()) {
      int acknowledged = programs.get(name).get(1, TimeUnit.MINUTES);
      try (Jedis jedis = processes.connect(WITNESS)) {
        List<String> expected = IntStream.range(0, acknowledged).mapToObj(String::valueOf).toList();
        assertTrue(jedis.smembers(name).containsAll(expected), name);
      }
    }
  }

  /** Some libraries stay at a replica for as long as their connection lasts. */
  void gatherAtTheFirst() {
    do {
      processes.makeLeader(FIRST);
      processes.others(FIRST).forEach(id -> processes.call(id, "CLIENT", "KILL", "TYPE", "normal"));
      awaitWrites(() -> true);
    } while (processes.awaitLeader(processes.ids()) != FIRST);
  }

  void cutOffTheFirst(String what) {
    int cuts = processes.told(FIRST, "is cut off").size();
    processes.cutOff(FIRST);
    assertShort(what, awaitWrites(() -> processes.told(FIRST, "is cut off").size() > cuts));
    processes.synod(FIRST, "HEAL");
    processes.awaitSettled(processes.ids());
  }

  void freezeAndKillTheFirst() {
    freezeTheFirst("the leader is frozen");
    freezeTheFirst("a follower is frozen");
    processes.process(FIRST).kill();
    assertShort("a follower is killed", awaitWrites(() -> true));
    processes.start(FIRST);
  }

  /** Its connections stay open, as those of a machine that has died. */
  private void freezeTheFirst(String what) {
    long noticed = System.nanoTime() + TimeUnit.SECONDS.toNanos(3);
    processes.process(FIRST).pause();
    assertShort(what, awaitWrites(() -> System.nanoTime() > noticed));
    processes.process(FIRST).resume();
    processes.awaitSettled(processes.ids());
    awaitWrites(() -> true);
  }

  private static void assertShort(String what, Map<String, Long> stalls) {
    System.out.println(what + ", and the longest stalls in ms are " + stalls);
    assertTrue(Collections.max(stalls.values()) < LONGEST_STALL.toMillis(), what + ": " + stalls);
  }

  /**
   * Waits until each program and worker has made {@link #WRITES} writes since the condition came
   * true. Returns the longest time without a write of each, in ms.
   */
  private Map<String, Long> awaitWrites(BooleanSupplier condition) {
    Map<String, Progress> all = new TreeMap<>();
    for (String name : programs.keySet()) {
      all.put(name, new Progress());
      all.put(name + WORKER, new Progress());
    }
    try (Jedis jedis = processes.connect(WITNESS)) {
      Await.until(
          "all programs write",
          () -> {
            boolean counts = condition.getAsBoolean();
            counts(jedis, programs.keySet()).forEach((name, n) -> all.get(name).see(n, counts));
            return all.values().stream().allMatch(each -> each.writes >= WRITES);
          },
          () -> all + "\n" + programs);
    }
    Map<String, Long> stalls = new TreeMap<>();
    all.forEach((name, each) -> stalls.put(name, TimeUnit.NANOSECONDS.toMillis(each.longestStall)));
    return stalls;
  }

  /** The size of a set that a program fills. The first look may wait, and shows no progress. */
  private static final class Progress {
    private long size = Long.MAX_VALUE;
    private long grewAt = System.nanoTime();
    private long longestStall;
    private int writes;

    void see(long newSize, boolean counts) {
      if (newSize > size) {
        longestStall = Math.max(longestStall, System.nanoTime() - grewAt);
        grewAt = System.nanoTime();
        writes += counts ? 1 : 0;
      }
      size = newSize;
    }

    @Override
    public String toString() {
      return writes + " writes";
    }
  }

  /** Also gives each worker a job. */
  private static Map<String, Long> counts(Jedis jedis, Set<String> programs) {
    Map<String, Response<Long>> sizes = new TreeMap<>();
    try (Pipeline pipeline = jedis.pipelined()) {
      for (String name : programs) {
        pipeline.lpush(name + JOBS, String.valueOf(System.nanoTime()));
        sizes.put(name, pipeline.scard(name));
        sizes.put(name + WORKER, pipeline.scard(name + WORKER));
      }
    }
    Map<String, Long> counts = new TreeMap<>();
    sizes.forEach((name, size) -> counts.put(name, size.get()));
    return counts;
  }

  // ---------------------------------------------------------------- programs

  /** Starts a writer and a worker in this JVM. */
  void startInJava(String name, Supplier<Store> connect) {
    programs.put(name, CompletableFuture.supplyAsync(() -> write(name, connect.get()), threads));
    threads.execute(() -> work(name, connect.get()));
  }

  private void work(String name, Store store) {
    while (!threads.isShutdown()) {
      try {
        String job = store.take(name + JOBS);
        if (STOP.equals(job)) {
          return;
        } else if (job != null) {
          store.add(name + WORKER, job);
        }
      } catch (RuntimeException unavailable) {
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(100));
      }
    }
  }

  private int write(String name, Store store) {
    int done = 0;
    while (!threads.isShutdown()) {
      try {
        if (store.exists(STOP)) {
          return done;
        }
        store.add(name, String.valueOf(done));
        done++;
      } catch (RuntimeException unavailable) {
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(100));
      }
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
    }
    return done;
  }

  /** Starts a script that writes, and at its end prints the number of its acknowledged writes. */
  void startWriter(String name, List<String> command) throws IOException {
    programs.put(name, startScript(command).thenApply(said -> Integer.parseInt(said.strip())));
  }

  /** Completes with the output of the script, without the errors that it reports meanwhile. */
  CompletableFuture<String> startScript(List<String> command) throws IOException {
    Path errors = Files.createTempFile(directory, "errors", ".log");
    Process script =
        new ProcessBuilder(command)
            .directory(directory.toFile())
            .redirectError(errors.toFile())
            .start();
    scripts.add(script);
    script.getOutputStream().close();
    return CompletableFuture.supplyAsync(() -> outputOf(script, errors), threads);
  }

  private static String outputOf(Process script, Path errors) {
    try {
      String said = new String(script.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      assertEquals(0, script.waitFor(), said + Files.readString(errors));
      return said;
    } catch (IOException | InterruptedException e) {
      throw new AssertionError(e);
    }
  }
}
