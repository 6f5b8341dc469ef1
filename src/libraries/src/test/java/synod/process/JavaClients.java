package synod.process;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import redis.clients.jedis.Jedis;
import synod.client.HeldLock;
import synod.client.SynodClient;
import synod.client.SynodException;
import synod.client.Value;
import synod.client.WatchListener;

/** Synod's own Java clients count, watch the counter, and take a lock. */
final class JavaClients implements LeaderTrouble.Clients {
  private static final Duration LEASE = Duration.ofSeconds(1);
  private static final Duration PAUSE = Duration.ofMillis(20);
  private static final int LOCKERS = 3;
  private static final int TIMEOUT_SECONDS = 30;

  private final AtomicBoolean isEnding = new AtomicBoolean();
  private final AtomicLong added = new AtomicLong();
  private final List<String> failures = Collections.synchronizedList(new ArrayList<>());
  private final HeldLocks held = new HeldLocks();
  private final List<Long> seen = Collections.synchronizedList(new ArrayList<>());
  private final List<SynodClient> clients = new CopyOnWriteArrayList<>();
  private final List<Thread> threads = new ArrayList<>();
  private final Processes processes;
  private final int victim;
  private final SynodClient watcher;

  /** Before a fault the clients count without a pause, so that it leaves a command open. */
  private volatile boolean isFaultNear;

  JavaClients(Processes processes, int victim) {
    this.processes = processes;
    this.victim = victim;
    this.watcher = client();
  }

  void start() {
    watcher.put("sum", "0").join();
    long start = watcher.get("sum").join().orElseThrow().version();
    watcher.watch("sum", start, new Numbers(seen));
    processes.others(victim).forEach(this::countAt);
    for (int i = 0; i < LOCKERS; i++) {
      begin(this::lock);
    }
  }

  /** The clients that the last fault has hit are at other replicas now. */
  @Override
  public void prepare() {
    countAt(victim);
    isFaultNear = true;
  }

  @Override
  public void hit() {
    isFaultNear = false;
  }

  @Override
  public void awaitAftermath() {
    long before = added.get();
    Await.until("the clients count", () -> added.get() > before, failures::toString);
  }

  /** Each number exactly once, each change seen once and in order, and no lock held twice. */
  void assertNothingWasLostOrDoneTwice() {
    Await.until("the lock is often held", () -> held.count("lock") > 100, failures::toString);
    isEnding.set(true);
    Threads.join(threads);

    assertEquals(Long.toString(added.get()), watcher.get("sum").join().orElseThrow().text());
    Await.until("all changes are seen", () -> seen.size() > added.get(), seen::toString);
    watcher.close();
    assertEquals(LongStream.rangeClosed(0, added.get()).boxed().toList(), seen);
    assertEquals(List.of(), failures);
    assertEquals(List.of(), held.overlaps());
  }

  /** Also ends clients that wait for an answer. */
  void stop() {
    isEnding.set(true);
    clients.forEach(SynodClient::close);
  }

  private void begin(Runnable work) {
    Thread thread = new Thread(work);
    threads.add(thread);
    thread.start();
  }

  private SynodClient client() {
    SynodClient client = SynodClient.connect(processes.addresses().split(",", -1));
    clients.add(client);
    return client;
  }

  /** A client begins at a random replica. */
  private void countAt(int replica) {
    Await.closely("a client is at " + replica, () -> countsAt(replica), processes::lastLines);
  }

  private boolean countsAt(int replica) {
    Set<String> before = javaClients(replica);
    SynodClient client = client();
    client.get("sum").join();
    if (before.containsAll(javaClients(replica))) {
      client.close();
      return false;
    }
    begin(() -> add(client));
    return true;
  }

  /** The ids of the connections with RESP3 that name no library. */
  private Set<String> javaClients(int replica) {
    try (Jedis jedis = processes.connect(replica)) {
      return jedis
          .clientList()
          .lines()
          .filter(line -> line.contains(" lib-name=synod-java "))
          .map(line -> line.split(" ", -1)[0])
          .collect(Collectors.toSet());
    }
  }

  private void add(SynodClient client) {
    try (client) {
      while (!isEnding.get()) {
        client.increment("sum", 1).join();
        added.incrementAndGet();
        if (!isFaultNear) {
          LockSupport.parkNanos(PAUSE.toNanos());
          processes.yieldToStarts();
        }
      }
    } catch (CompletionException e) {
      failures.add(e.toString());
    }
  }

  private void lock() {
    try (SynodClient client = client()) {
      while (!isEnding.get()) {
        HeldLock lock = client.lock("lock", LEASE).acquire().get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        long from = System.nanoTime();
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(5));
        long until = System.nanoTime();
        if (lock.isHeld()) {
          held.add(new HeldLocks.Held("lock", Thread.currentThread().getName(), from, until));
        }
        release(lock);
        processes.yieldToStarts();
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
