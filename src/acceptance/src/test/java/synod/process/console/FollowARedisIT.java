package synod.process.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Transaction;
import redis.clients.jedis.params.SetParams;
import synod.fixtures.RedisServer;
import synod.fixtures.Relay;
import synod.process.Await;
import synod.process.ConsoleRun;
import synod.process.Processes;

/** Programs move from a Redis to a cluster while they work, through faults on both sides. */
@Tag("full")
@Tag("tools")
class FollowARedisIT {
  private static final List<Integer> THREE = List.of(1, 2, 3);
  private static final int COUNTERS = 10;
  private static final int OLD_KEYS = 2000;
  private static final int SOME_ROUNDS = 200;

  private final Processes processes = new Processes();
  private final AtomicLong rounds = new AtomicLong();
  private final AtomicBoolean works = new AtomicBoolean(true);

  @AfterEach
  void leaveNone() {
    works.set(false);
    processes.close();
  }

  @Test
  void noCounterIsOffByOneAfterACutLinkAndAKilledLeader(@TempDir Path directory) throws Exception {
    processes.startOnly(directory, THREE);
    List<String> options =
        List.of("--repl-diskless-sync-delay", "0", "--repl-backlog-size", "64mb");
    Path home = Files.createDirectory(directory.resolve("redis"));
    try (RedisServer server = RedisServer.start("redis-server", home, options);
        Relay link = new Relay(server.port());
        Jedis redis = new Jedis("127.0.0.1", server.port(), 30_000)) {
      SetParams expiring = SetParams.setParams().ex(9000);
      IntStream.range(0, OLD_KEYS).forEach(i -> redis.set("old:" + i, "value " + i, expiring));
      CompletableFuture<Void> program = onItsThread(() -> work(server.port()));
      String source = "127.0.0.1:" + link.port();
      int leader = processes.awaitLeader(THREE);
      int other = leader % THREE.size() + 1;
      CompletableFuture<ConsoleRun> following = new CompletableFuture<>();
      onItsThread(() -> following.complete(console("import " + source + " --follow")));

      awaitChanges(other, following);
      link.cut();
      long atCut = rounds.get();
      Await.until("the program goes on", () -> rounds.get() > atCut + SOME_ROUNDS, () -> "");
      link.heal();
      awaitChanges(other, following);
      processes.process(leader).kill();
      processes.awaitLeader(THREE.stream().filter(id -> id != leader).toList());
      awaitChanges(other, following);
      works.set(false);
      program.join();
      ConsoleRun finish = console("import " + source + " --follow --finish");

      assertEquals(0, finish.exitCode(), finish.output());
      assertTrue(finish.output().contains("different: 0"), finish.output());
      String log = following.join().output();
      assertTrue(log.contains("continuing at offset"), log);
      assertFalse(log.contains("copying again"), log);
      try (Jedis store = processes.connect(other)) {
        assertEquals(redis.keys("*"), store.keys("*"));
        assertEquals(redis.ttl("session"), store.ttl("session"), 60.0);
        assertEquals("value 7", store.get("old:7"));
        round(store);
        countsEachRoundOnce(store);
      }
    }
  }

  private void countsEachRoundOnce(Jedis store) {
    List<String> all = LongStream.range(0, rounds.get()).mapToObj(String::valueOf).toList();
    assertEquals(all, store.lrange("rounds", 0, -1));
    for (int i = 0; i < COUNTERS; i++) {
      assertEquals(String.valueOf(rounds.get()), store.get("counter:" + i));
    }
    assertEquals(String.valueOf(rounds.get()), store.hget("session", "visits"));
  }

  private ConsoleRun console(String command) {
    return ConsoleRun.forked(processes, command);
  }

  /** Waits until the store has rounds that the program has not begun yet. */
  private void awaitChanges(int replica, CompletableFuture<ConsoleRun> following) {
    long wanted = rounds.get() + SOME_ROUNDS;
    Await.until(
        "the store follows",
        () -> {
          assertFalse(following.isDone(), () -> following.join().output());
          return Long.parseLong(processes.get(replica, "counter:0").orElse("0")) > wanted;
        },
        processes::lastLines);
  }

  private void work(int port) {
    try (Jedis redis = new Jedis("127.0.0.1", port, 30_000)) {
      while (works.get()) {
        round(redis);
        LockSupport.parkNanos(2_000_000);
      }
    }
  }

  private void round(Jedis server) {
    server.rpush("rounds", String.valueOf(rounds.get()));
    server.eval("redis.call('HINCRBY', KEYS[1], 'visits', 1)", 1, "session");
    server.expire("session", 600);
    Transaction counters = server.multi();
    IntStream.range(0, COUNTERS).forEach(i -> counters.incr("counter:" + i));
    counters.exec();
    rounds.incrementAndGet();
  }

  private static CompletableFuture<Void> onItsThread(Runnable task) {
    return CompletableFuture.runAsync(task, runnable -> new Thread(runnable).start());
  }
}
