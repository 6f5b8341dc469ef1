package synod.process;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.github.bucket4j.Bucket;
import io.github.bucket4j.BucketConfiguration;
import io.github.bucket4j.distributed.ExpirationAfterWriteStrategy;
import io.github.bucket4j.redis.lettuce.Bucket4jLettuce;
import io.lettuce.core.RedisClient;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.opentest4j.TestAbortedException;
import org.redisson.api.RCountDownLatch;
import org.redisson.api.RMapCache;
import org.redisson.api.RRateLimiter;
import org.redisson.api.RReadWriteLock;
import org.redisson.api.RSemaphore;
import org.redisson.api.RTopic;
import org.redisson.api.RateType;
import org.redisson.api.RedissonClient;
import org.springframework.cache.Cache;
import org.springframework.data.redis.cache.RedisCacheConfiguration;
import org.springframework.data.redis.cache.RedisCacheManager;
import org.springframework.data.redis.cache.RedisCacheWriter;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.data.redis.core.RedisTemplate;
import org.springframework.data.redis.serializer.RedisSerializer;
import org.springframework.session.data.redis.RedisIndexedSessionRepository;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.params.ScanParams;
import redis.clients.jedis.resps.ScanResult;

/**
 * What applications do with Redis through their libraries. The leader is killed, and all uses begin
 * at once, during the election.
 */
@Tag("full")
@Tag("libraries")
@ExtendWith(SharedCluster.class)
final class ApplicationsIT {
  /** The clients use this replica. */
  private static final int REPLICA = 1;

  private static final int LEADER = 2;
  private static final int TIMEOUT_SECONDS = 180;

  private Processes processes;
  private final List<Program> programs = new ArrayList<>();

  @AfterEach
  void stop() {
    programs.forEach(Program::close);
  }

  /** Each use is a test of its own, and has keys of its own. */
  @TestFactory
  Stream<DynamicTest> librariesWorkWhileTheLeaderIsKilled(Processes shared, @TempDir Path directory)
      throws IOException, InterruptedException {
    processes = shared;
    Map<String, Executable> uses = usesInJava();
    // A library that still has to load its code would miss the election.
    uses.forEach((name, use) -> assertDoesNotThrow(use, name + " before the fault"));
    uses.put("clientsForNodeWorkUnchanged", loadClientsForNode(directory));
    SharedCluster.empty(processes);
    processes.makeLeader(LEADER);

    processes.process(LEADER).kill();

    Map<String, Executable> outcomes = runAtOnce(uses);
    return outcomes.keySet().stream().map(name -> dynamicTest(name, outcomes.get(name)));
  }

  private Map<String, Executable> usesInJava() {
    Map<String, Executable> uses = new LinkedHashMap<>();
    uses.put("scanFindsEveryKeyAtDifferentReplicas", this::scanFindsEveryKeyAtDifferentReplicas);
    uses.put("redissonCoordinatesThreads", this::redissonCoordinatesThreads);
    uses.put("redissonLimitsRatesAndCaches", this::redissonLimitsRatesAndCaches);
    uses.put("redissonPassesMessages", this::redissonPassesMessages);
    uses.put("springCacheForgetsWhatIsEvicted", this::springCacheForgetsWhatIsEvicted);
    uses.put("springSessionFindsTheSessionsOfAUser", this::springSessionFindsTheSessionsOfAUser);
    uses.put("bucket4jLimitsARate", this::bucket4jLimitsARate);
    return uses;
  }

  /** Waits until all uses have ended. Each outcome throws what its use has thrown. */
  private static Map<String, Executable> runAtOnce(Map<String, Executable> uses)
      throws InterruptedException {
    Map<String, Executable> outcomes = new ConcurrentSkipListMap<>();
    ExecutorService threads = Executors.newCachedThreadPool();
    uses.forEach((name, use) -> threads.execute(() -> outcomes.put(name, outcomeOf(use))));
    threads.shutdown();
    try {
      assertTrue(
          threads.awaitTermination(TIMEOUT_SECONDS, TimeUnit.SECONDS),
          () -> "only these have ended: " + outcomes.keySet());
    } finally {
      threads.shutdownNow();
    }
    return outcomes;
  }

  private static Executable outcomeOf(Executable use) {
    try {
      use.execute();
      return () -> {};
    } catch (Throwable failure) {
      return throwing(failure);
    }
  }

  private static Executable throwing(Throwable failure) {
    return () -> {
      throw failure;
    };
  }

  /**
   * The program uses node-redis, ioredis, redlock, rate-limiter-flexible and connect-redis when its
   * input ends. If npm is not installed, only this use is skipped.
   */
  private Executable loadClientsForNode(Path directory) throws IOException {
    Path file;
    try {
      file = Programs.withNodePackages("node").resolve("clients.mjs");
    } catch (TestAbortedException missing) {
      return throwing(missing);
    }
    Program node =
        Programs.launch(directory, "node", file.toString(), "" + processes.clientPort(REPLICA));
    programs.add(node);
    Await.until(
        "node has loaded its libraries",
        () -> !node.lines().isEmpty() || !node.process().isAlive(),
        node::lastLines);
    return () -> assertEquals("loaded\nall clients work\n", Programs.finish(node));
  }

  /** Each call goes to another replica, and the leader is away. */
  private void scanFindsEveryKeyAtDifferentReplicas() {
    Set<String> expected = new TreeSet<>();
    try (Jedis jedis = processes.connect(REPLICA)) {
      for (int i = 0; i < 500; i++) {
        expected.add("scan:" + i);
        jedis.set("scan:" + i, "x");
      }
    }
    List<Integer> replicas = processes.others(LEADER);
    Set<String> found = new TreeSet<>();
    String cursor = "0";
    int calls = 0;
    do {
      int replica = replicas.get(calls++ % replicas.size());
      try (Jedis jedis = processes.connect(replica)) {
        ScanResult<String> page = jedis.scan(cursor, new ScanParams().match("scan:*").count(20));
        found.addAll(page.getResult());
        cursor = page.getCursor();
        jedis.set("other:" + calls, "x");
        jedis.del("other:" + (calls - 1));
      }
    } while (!cursor.equals("0"));

    assertEquals(expected, found);
    assertTrue(calls > 20, "only " + calls + " calls");
  }

  // ---------------------------------------------------------------- Redisson

  private interface Use<T> {
    void by(T client) throws Exception;
  }

  private void redisson(Use<RedissonClient> use) throws Exception {
    RedissonClient client = LibraryClients.redisson(processes.clientPort(REPLICA));
    try {
      use.by(client);
    } finally {
      client.shutdown();
    }
  }

  private void redissonCoordinatesThreads() throws Exception {
    redisson(client -> {
      RReadWriteLock lock = client.getReadWriteLock("rw");
      assertTrue(lock.readLock().tryLock(1, 60, TimeUnit.SECONDS));
      assertTrue(lock.readLock().tryLock(1, 60, TimeUnit.SECONDS));
      boolean[] written = {true};
      Thread writer = new Thread(() -> written[0] = lock.writeLock().tryLock());
      writer.start();
      writer.join();
      assertFalse(written[0]);
      lock.readLock().unlock();
      lock.readLock().unlock();
      assertTrue(lock.writeLock().tryLock());

      RSemaphore semaphore = client.getSemaphore("semaphore");
      assertTrue(semaphore.trySetPermits(2));
      assertTrue(semaphore.tryAcquire(2));
      assertFalse(semaphore.tryAcquire());
      semaphore.release();
      assertEquals(1, semaphore.availablePermits());

      RCountDownLatch latch = client.getCountDownLatch("latch");
      assertTrue(latch.trySetCount(1));
      new Thread(latch::countDown).start();
      assertTrue(latch.await(20, TimeUnit.SECONDS));
    });
  }

  private void redissonLimitsRatesAndCaches() throws Exception {
    redisson(client -> {
      RRateLimiter limiter = client.getRateLimiter("limiter");
      assertTrue(limiter.trySetRate(RateType.OVERALL, 3, Duration.ofHours(1)));
      assertTrue(limiter.tryAcquire(3));
      assertFalse(limiter.tryAcquire());

      RMapCache<String, String> cache = client.getMapCache("cache");
      cache.put("a", "1", 1, TimeUnit.HOURS);
      assertNull(cache.putIfAbsent("b", "2"));
      assertEquals(Map.of("a", "1", "b", "2"), cache.getAll(Set.of("a", "b", "c")));
      assertEquals("1", cache.remove("a"));
      assertEquals(1, cache.size());
    });
  }

  private void redissonPassesMessages() throws Exception {
    redisson(client -> {
      var received = new java.util.concurrent.LinkedBlockingQueue<String>();
      RTopic topic = client.getTopic("topic");
      topic.addListener(String.class, (channel, message) -> received.add(message));
      assertEquals(1, topic.publish("hello"));
      assertEquals("hello", received.poll(20, TimeUnit.SECONDS));
    });
  }

  // ---------------------------------------------------------------- Spring

  private void spring(Use<LettuceConnectionFactory> use) throws Exception {
    LettuceConnectionFactory factory = LibraryClients.spring(processes.clientPort(REPLICA));
    try {
      use.by(factory);
    } finally {
      factory.destroy();
    }
  }

  private void springCacheForgetsWhatIsEvicted() throws Exception {
    spring(factory -> {
      RedisCacheManager manager =
          RedisCacheManager.builder(
                  RedisCacheWriter.create(
                      factory, writer -> writer.immediateWrites().enableLocking()))
              .cacheDefaults(
                  RedisCacheConfiguration.defaultCacheConfig().entryTtl(Duration.ofHours(1)))
              .build();
      manager.afterPropertiesSet();
      Cache cache = java.util.Objects.requireNonNull(manager.getCache("books"));
      cache.put("1", "Paxos Made Simple");
      assertEquals("Paxos Made Simple", cache.get("1", String.class));
      assertEquals("loaded", cache.get("2", () -> "loaded"));
      cache.evict("1");
      assertNull(cache.get("1"));
      cache.clear();
      assertNull(cache.get("2"));
    });
  }

  private void springSessionFindsTheSessionsOfAUser() throws Exception {
    spring(factory -> {
      RedisTemplate<String, Object> template = new RedisTemplate<>();
      template.setConnectionFactory(factory);
      template.setKeySerializer(RedisSerializer.string());
      template.setHashKeySerializer(RedisSerializer.string());
      template.afterPropertiesSet();
      var sessions = new RedisIndexedSessionRepository(template);
      sessions.afterPropertiesSet();

      var session = sessions.createSession();
      session.setAttribute("cart", "3 books");
      String index = RedisIndexedSessionRepository.PRINCIPAL_NAME_INDEX_NAME;
      session.setAttribute(index, "ann");
      sessions.save(session);

      var found = sessions.findByPrincipalName("ann");
      assertEquals(List.of(session.getId()), List.copyOf(found.keySet()));
      var again = java.util.Objects.requireNonNull(sessions.findById(session.getId()));
      assertEquals("3 books", again.getAttribute("cart"));
      sessions.deleteById(session.getId());
      assertNull(sessions.findById(session.getId()));
      sessions.destroy();
    });
  }

  // ---------------------------------------------------------------- Bucket4j

  private void bucket4jLimitsARate() {
    try (RedisClient client =
        RedisClient.create("redis://127.0.0.1:" + processes.clientPort(REPLICA))) {
      var buckets =
          Bucket4jLettuce.casBasedBuilder(client)
              .expirationAfterWrite(
                  ExpirationAfterWriteStrategy.basedOnTimeForRefillingBucketUpToMax(
                      Duration.ofMinutes(1)))
              .build();
      BucketConfiguration three =
          BucketConfiguration.builder()
              .addLimit(limit -> limit.capacity(3).refillIntervally(3, Duration.ofHours(1)))
              .build();
      Bucket bucket =
          buckets
              .builder()
              .build("api".getBytes(java.nio.charset.StandardCharsets.UTF_8), () -> three);
      assertTrue(bucket.tryConsume(2));
      assertTrue(bucket.tryConsume(1));
      assertFalse(bucket.tryConsume(1));
    }
  }
}
