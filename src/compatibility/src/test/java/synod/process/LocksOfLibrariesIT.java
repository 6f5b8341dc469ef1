package synod.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.LockSupport;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.provider.redis.spring.RedisLockProvider;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.redisson.api.RFencedLock;
import org.redisson.api.RLock;
import org.redisson.api.RedissonClient;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.integration.redis.util.RedisLockRegistry;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.params.SetParams;
import synod.process.clients.HeldLocks;

/**
 * The locks of several libraries, each in use by clients at three of five replicas. One of these
 * leads when it is killed, paused for longer than a lock lasts, and cut off. No lock is ever held
 * twice.
 */
@Tag("full")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class LocksOfLibrariesIT {
  private static final Duration LEASE = Duration.ofSeconds(1);

  /** Longer than the election after a kill, so that a lock that it lost would be held twice. */
  private static final long WORK_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  private static final int CLIENTS = 3;

  private final Processes processes = new Processes();
  private final HeldLocks held = new HeldLocks();
  private final AtomicBoolean ending = new AtomicBoolean();
  private final Map<String, Long> highestTokens = new ConcurrentHashMap<>();
  private final Set<String> usedTokens = ConcurrentHashMap.newKeySet();
  private final List<String> faults = java.util.Collections.synchronizedList(new ArrayList<>());

  /** A lock of one library, as one client sees it. */
  private interface LockClient {
    /**
     * Returns how to release the lock, or empty if another client has it.
     *
     * @param asked the present {@link System#nanoTime}
     */
    Optional<Runnable> tryLock(long asked) throws Exception;
  }

  @BeforeAll
  void start(@TempDir Path directory) {
    processes.startIn(directory);
  }

  @AfterAll
  void stop() {
    processes.close();
  }

  @Test
  void noLockIsHeldTwice() throws Exception {
    List<AutoCloseable> open = new ArrayList<>();
    List<Thread> threads = new ArrayList<>();
    for (int client = 1; client <= CLIENTS; client++) {
      String name = "client-" + client;
      locks(client, name, open)
          .forEach((lock, use) -> threads.add(new Thread(() -> use(lock, name, use))));
    }
    threads.forEach(Thread::start);
    LeaderTrouble.make(processes, 1);
    ending.set(true);
    Threads.join(threads);
    for (AutoCloseable each : open) {
      each.close();
    }

    assertEquals(List.of(), held.overlaps());
    assertEquals(List.of(), faults);
    for (String lock : locks(1, "nobody", open).keySet()) {
      assertTrue(held.count(lock) > 10, lock + " was held " + held.count(lock) + " times");
    }
    for (AutoCloseable each : open) {
      each.close();
    }
  }

  private static void pause(long ms) {
    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(ms));
  }

  private void use(String lock, String name, LockClient client) {
    while (!ending.get()) {
      long asked = System.nanoTime();
      try {
        Optional<Runnable> release = client.tryLock(asked);
        if (release.isPresent()) {
          long from = System.nanoTime();
          LockSupport.parkNanos(WORK_NANOS);
          long until = Math.min(System.nanoTime(), asked + LEASE.toNanos());
          held.add(new HeldLocks.Held(lock, name, from, until));
          release.get().run();
        }
      } catch (Exception unavailable) {
        // The replica of this client is away, or the lock was lost meanwhile.
        pause(50);
      }
      pause(5);
    }
  }

  // ---------------------------------------------------------------- the libraries

  private Map<String, LockClient> locks(int replica, String name, List<AutoCloseable> open) {
    Map<String, LockClient> locks = new LinkedHashMap<>();
    RedissonClient redisson = LibraryClients.redisson(processes.clientPort(replica));
    open.add(redisson::shutdown);
    locks.put("redisson", asked -> redissonLock(redisson.getLock("redisson")));
    locks.put(
        "redisson-fenced", asked -> fencedLock(redisson.getFencedLock("redisson-fenced"), asked));

    LettuceConnectionFactory spring = LibraryClients.spring(processes.clientPort(replica));
    open.add(spring::destroy);
    RedisLockRegistry registry = new RedisLockRegistry(spring, "spring", LEASE.toMillis());
    locks.put("spring", asked -> springLock(registry.obtain("lock")));

    RedisLockProvider shedLock = new RedisLockProvider.Builder(spring).safeUpdate(true).build();
    locks.put("shedlock", asked -> shedLock(shedLock));
    locks.put("set-nx", asked -> setNx(replica, name));
    locks.put("synod-lock", asked -> synodLock(replica, name, asked));
    return locks;
  }

  private static Optional<Runnable> redissonLock(RLock lock) throws InterruptedException {
    return lock.tryLock(0, LEASE.toMillis(), TimeUnit.MILLISECONDS)
        ? Optional.of(lock::unlock)
        : Optional.empty();
  }

  private Optional<Runnable> fencedLock(RFencedLock lock, long asked) {
    Long token = lock.tryLockAndGetToken(0, LEASE.toMillis(), TimeUnit.MILLISECONDS);
    if (token == null) {
      return Optional.empty();
    }
    checkToken("redisson-fenced", token, asked);
    return Optional.of(lock::unlock);
  }

  /**
   * The resource that the lock protects refuses a token that is not greater than all before. That
   * happens to a client whose time was over when it got its answer, and to no other.
   */
  private void checkToken(String lock, long token, long asked) {
    long highest = highestTokens.merge(lock, token, Math::max);
    boolean isRefused = highest > token || !usedTokens.add(lock + token);
    if (isRefused && System.nanoTime() - asked < LEASE.toNanos()) {
      faults.add(lock + " gave the token " + token + " after " + highest);
    }
  }

  private static Optional<Runnable> springLock(Lock lock) {
    return lock.tryLock() ? Optional.of(lock::unlock) : Optional.empty();
  }

  private static Optional<Runnable> shedLock(RedisLockProvider provider) {
    LockConfiguration configuration =
        new LockConfiguration(Instant.now(), "task", LEASE, Duration.ZERO);
    return provider.lock(configuration).map(lock -> lock::unlock);
  }

  private Optional<Runnable> setNx(int replica, String owner) {
    try (Jedis jedis = processes.connect(replica)) {
      SetParams ifFree = new SetParams().nx().px(LEASE.toMillis());
      return jedis.set("set-nx", owner, ifFree) == null
          ? Optional.empty()
          : Optional.of(() -> processes.call(replica, "DELIFEQ", "set-nx", owner));
    }
  }

  private Optional<Runnable> synodLock(int replica, String owner, long asked) {
    String lease = Long.toString(LEASE.toMillis());
    Object answer = processes.synod(replica, "LOCK", "synod-lock", owner, "PX", lease);
    if (!(answer instanceof Long token)) {
      return Optional.empty();
    }
    checkToken("synod-lock", token, asked);
    return Optional.of(() -> processes.synod(replica, "UNLOCK", "synod-lock", owner));
  }
}
