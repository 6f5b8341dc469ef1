package synod.server.tracking;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.server.tracking.CacheDialogue.ask;
import static synod.server.tracking.CacheDialogue.message;

import io.lettuce.core.TrackingArgs;
import io.lettuce.core.support.caching.CacheAccessor;
import io.lettuce.core.support.caching.ClientSideCaching;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.csc.Cache;
import redis.clients.jedis.csc.DefaultCache;
import synod.server.RawClient;
import synod.testing.TestStore;

/** Caches at one of three replicas, while a client writes through another one. */
@Tag("full")
final class ClientCachesTest {
  private static final String HOST = "127.0.0.1";
  private static final int TIMEOUT_MS = 60_000;

  private final TestStore store = TestStore.start();
  private final Jedis writer = new Jedis(HOST, store.port(2), TIMEOUT_MS);

  @AfterEach
  void stop() {
    writer.close();
    store.close();
  }

  @Test
  void jedisReadsFromItsCacheUntilTheKeyChanges() {
    Cache cache =
        new DefaultCache(100) {
          @Override
          public boolean compatibilityMode() {
            return true;
          }
        };
    var config = DefaultJedisClientConfig.builder().resp3().timeoutMillis(TIMEOUT_MS).build();
    try (var jedis =
        RedisClient.builder()
            .hostAndPort(HOST, store.port(1))
            .clientConfig(config)
            .cache(cache)
            .build()) {
      writer.set("k", "old");
      assertEquals(List.of("old", "old"), List.of(jedis.get("k"), jedis.get("k")));
      assertEquals(1, cache.getStats().getHitCount());
      writer.set("k", "new");
      jedis.dbSize(); // its reply follows the message
      assertEquals("new", jedis.get("k"));
      jedis.set("k", "own");
      assertEquals("own", jedis.get("k"));
      writer.flushAll();
      jedis.dbSize();
      assertNull(jedis.get("k"));
    }
  }

  @Test
  @SuppressWarnings("deprecation") // applications still make these calls
  void lettuceReadsFromItsCacheUntilTheKeyChanges() {
    Map<String, String> cache = new ConcurrentHashMap<>();
    try (var lettuce =
        io.lettuce.core.RedisClient.create("redis://" + HOST + ":" + store.port(1))) {
      var connection = lettuce.connect();
      var front =
          ClientSideCaching.enable(
              CacheAccessor.forMap(cache), connection, TrackingArgs.Builder.enabled());
      writer.set("k", "old");
      assertEquals("old", front.get("k"));
      assertEquals(Map.of("k", "old"), cache);
      writer.set("k", "new");
      connection.sync().dbsize(); // its reply follows the message
      assertEquals("new", front.get("k"));
      writer.flushAll();
      connection.sync().dbsize();
      assertEquals(Map.of(), cache);
    }
  }

  @Test
  void aReplicaWithoutAMajorityEndsTheCacheAlsoDuringAWrite() throws IOException {
    try (RawClient cache = new RawClient(store.port(1))) {
      ask(cache, "HELLO 3; CLIENT TRACKING ON; GET k");
      store.stop(2);
      store.stop(3);
      assertEquals(CacheDialogue.ALL, ask(cache, "SET k v"));
      assertEquals(message("k"), cache.reply());
    }
  }

  /**
   * Each round has one write, so no later message can make up for one that came too early. The
   * writer uses the same replica, so that it often shares a slot with the reads.
   */
  @ParameterizedTest
  @ValueSource(strings = {"ON", "ON BCAST", "ON NOLOOP"})
  void readsThatRaceWithAWriteLeaveNoOldValue(String mode) throws IOException {
    List<String> reads =
        List.of(
            "GET k\r\n",
            "MULTI\r\nGET k\r\nEXEC\r\n",
            "EVAL \"return redis.call('get', KEYS[1])\" 1 k\r\n");
    try (RawClient cache = new RawClient(store.port(1));
        RawClient other = new RawClient(store.port(1))) {
      ask(cache, "HELLO 3; SET k 0; CLIENT TRACKING " + mode);
      for (int round = 1; round <= 120; round++) {
        cache.send(reads.get(round % 3).repeat(1 + round % 16));
        ask(other, "INCR k");
        List<String> seen = new ArrayList<>();
        for (String next = ask(cache, "DBSIZE"); !next.equals(":1"); next = cache.reply()) {
          seen.add(next.replaceAll("^\\[(\\d+)]$", "$1"));
        }
        int old = seen.lastIndexOf(Integer.toString(round - 1));
        assertTrue(old < 0 || old < seen.indexOf(message("k")), round + ": " + seen);
      }
    }
  }
}
