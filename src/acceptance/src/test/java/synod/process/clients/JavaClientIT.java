package synod.process.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import synod.client.HeldLock;
import synod.client.SynodClient;
import synod.client.SynodException;
import synod.client.Value;
import synod.client.WatchListener;
import synod.process.Await;
import synod.process.LeaderTrouble;
import synod.process.Processes;
import synod.process.Threads;

/** Java clients go on while leaders are killed, pause and are cut off. */
@Tag("full")
final class JavaClientIT {
  private static final Duration LEASE = Duration.ofSeconds(1);
  private static final int PATIENCE_SECONDS = 30;

  private final AtomicBoolean isEnding = new AtomicBoolean();
  private final AtomicLong added = new AtomicLong();
  private final List<String> failures = Collections.synchronizedList(new ArrayList<>());
  private final HeldLocks held = new HeldLocks();

  /** Each number exactly once, each change seen once and in order, and no lock held twice. */
  @Test
  void nothingIsLostOrDoneTwice(@TempDir Path directory) throws Exception {
    List<Long> seen = Collections.synchronizedList(new ArrayList<>());
    try (Processes processes = started(directory);
        SynodClient watcher = client(processes)) {
      watcher.put("sum", "0").join();
      long start = watcher.get("sum").join().orElseThrow().version();
      watcher.watch("sum", start, new Numbers(seen));

      List<Thread> threads = new ArrayList<>();
      for (int replica : Processes.THREE) {
        SynodClient adder = clientAt(processes, replica);
        threads.add(new Thread(() -> add(adder)));
        threads.add(new Thread(() -> lock(processes)));
      }
      threads.forEach(Thread::start);
      LeaderTrouble.make(processes, 1);
      Await.until("the lock is often held", () -> held.count("lock") > 100, failures::toString);
      isEnding.set(true);
      Threads.join(threads);

      assertEquals(Long.toString(added.get()), watcher.get("sum").join().orElseThrow().text());
      Await.until("all changes are seen", () -> seen.size() > added.get(), seen::toString);
    }
    assertEquals(LongStream.rangeClosed(0, added.get()).boxed().toList(), seen);
    assertEquals(List.of(), failures);
    assertEquals(List.of(), held.overlaps());
  }

  private static Processes started(Path directory) {
    Processes processes = new Processes();
    processes.startThree(directory);
    return processes;
  }

  private static SynodClient client(Processes processes) {
    return SynodClient.connect(processes.addresses().split(",", -1));
  }

  /** A client begins at a random replica. Each needs one, so that a kill leaves a command open. */
  private static SynodClient clientAt(Processes processes, int replica) {
    while (true) {
      Set<String> before = javaClients(processes, replica);
      SynodClient client = client(processes);
      client.get("sum").join();
      if (!before.containsAll(javaClients(processes, replica))) {
        return client;
      }
      client.close();
    }
  }

  /** The ids of the connections with RESP3, other than that of this question. */
  private static Set<String> javaClients(Processes processes, int replica) {
    try (Jedis jedis = processes.connect(replica)) {
      return jedis
          .clientList()
          .lines()
          .filter(line -> line.contains(" resp=3") && !line.contains(" cmd=client"))
          .map(line -> line.split(" ", -1)[0])
          .collect(Collectors.toSet());
    }
  }

  private void add(SynodClient client) {
    try (client) {
      while (!isEnding.get()) {
        client.increment("sum", 1).join();
        added.incrementAndGet();
      }
    } catch (CompletionException e) {
      failures.add(e.toString());
    }
  }

  private void lock(Processes processes) {
    try (SynodClient client = client(processes)) {
      while (!isEnding.get()) {
        HeldLock lock =
            client.lock("lock", LEASE).acquire().get(PATIENCE_SECONDS, TimeUnit.SECONDS);
        long from = System.nanoTime();
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(5));
        long until = System.nanoTime();
        if (lock.isHeld()) {
          held.add(new HeldLocks.Held("lock", Thread.currentThread().getName(), from, until));
        }
        release(lock);
      }
    } catch (Exception e) {
      failures.add(e.toString());
    }
  }

  private static void release(HeldLock lock) {
    try {
      lock.release().join();
    } catch (CompletionException e) {
      if (!(e.getCause() instanceof SynodException)) {
        throw e;
      }
    }
  }

  private record Numbers(List<Long> seen) implements WatchListener {
    @Override
    public void changed(String key, long version, Optional<Value> value) {
      seen.add(Long.parseLong(value.orElseThrow().text()));
    }

    @Override
    public void deleted(String key, long version) {
      throw new AssertionError(key + " was deleted");
    }
  }
}
