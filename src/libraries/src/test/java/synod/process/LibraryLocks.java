package synod.process;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.provider.redis.spring.RedisLockProvider;
import org.redisson.api.RFencedLock;
import org.redisson.api.RLock;
import org.redisson.api.RedissonClient;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.integration.redis.util.RedisLockRegistry;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.params.SetParams;

/** The locks of several libraries, each in use by one client at each replica. */
final class LibraryLocks implements LeaderTrouble.Clients {
  private static final Duration LEASE = Duration.ofSeconds(1);

  /** Longer than the election after a kill, so that a lock that it lost would be held twice. */
  private static final long WORK_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  /** So many times each lock is held after the victim has come back. */
  private static final int HOLDS = 2;

  private final Processes processes;
  private final int victim;
  private final List<Runnable> closers = new ArrayList<>();
  private final List<Thread> threads = new ArrayList<>();

  /** For each lock, when its client at the victim last sent a request that was answered. */
  private final Map<String, Long> answeredAtTheVictim = new ConcurrentHashMap<>();

  private final Set<String> names = new TreeSet<>();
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

  LibraryLocks(Processes processes, int victim) {
    this.processes = processes;
    this.victim = victim;
  }

  void start() {
    for (int replica : processes.ids()) {
      Map<String, LockClient> locks = locks(replica);
      names.addAll(locks.keySet());
      locks.forEach((lock, client) -> threads.add(new Thread(() -> use(lock, replica, client))));
    }
    threads.forEach(Thread::start);
  }

  /** A library reconnects in its own time, and until then a fault would miss it. */
  @Override
  public void prepare() {
    long began = System.nanoTime();
    Await.until(
        "the victim answers each library",
        () ->
            names.stream().allMatch(lock -> answeredAtTheVictim.getOrDefault(lock, began) > began),
        () -> "since " + began + ": " + answeredAtTheVictim);
  }

  @Override
  public void awaitAftermath() {
    Map<String, Long> before = holds();
    prepare();
    Await.until(
        "each lock is held again",
        () -> names.stream().allMatch(lock -> held.count(lock) >= before.get(lock) + HOLDS),
        () -> before + " and then " + holds());
  }

  private Map<String, Long> holds() {
    return names.stream().collect(Collectors.toMap(lock -> lock, held::count));
  }

  /** Does not wait for the clients, because the victim may still be paused. */
  void stop() {
    ending.set(true);
    closers.forEach(Runnable::run);
  }

  void assertNoLockWasHeldTwice() {
    Await.until(
        "each lock is often held",
        () -> names.stream().allMatch(lock -> held.count(lock) > 10),
        () -> holds().toString());
    ending.set(true);
    Threads.join(threads);

    assertEquals(List.of(), held.overlaps());
    assertEquals(List.of(), faults);
  }

  private static String owner(int replica) {
    return "client-" + replica;
  }

  private static void pause(long ms) {
    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(ms));
  }

  private void use(String lock, int replica, LockClient client) {
    while (!ending.get()) {
      long asked = System.nanoTime();
      try {
        Optional<Runnable> release = client.tryLock(asked);
        if (replica == victim) {
          answeredAtTheVictim.put(lock, asked);
        }
        if (release.isPresent()) {
          long from = System.nanoTime();
          LockSupport.parkNanos(WORK_NANOS);
          long until = Math.min(System.nanoTime(), asked + LEASE.toNanos());
          held.add(new HeldLocks.Held(lock, owner(replica), from, until));
          release.get().run();
        }
      } catch (Exception unavailable) {
        // The replica of this client is away, or the lock was lost meanwhile.
        pause(50);
      }
      pause(25);
      processes.yieldToStarts();
    }
  }

  // ---------------------------------------------------------------- the libraries

  private Map<String, LockClient> locks(int replica) {
    String name = owner(replica);
    Map<String, LockClient> locks = new LinkedHashMap<>();
    RedissonClient redisson = LibraryClients.redisson(processes.clientPort(replica));
    closers.add(redisson::shutdown);
    locks.put("redisson", asked -> redissonLock(redisson.getLock("redisson")));
    locks.put(
        "redisson-fenced", asked -> fencedLock(redisson.getFencedLock("redisson-fenced"), asked));

    LettuceConnectionFactory spring = LibraryClients.spring(processes.clientPort(replica));
    closers.add(spring::destroy);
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
