package synod.server.settings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.server.RawClient.frame;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import synod.server.SimulatedFixture;
import synod.server.TestClient;
import synod.tools.sim.script.Knob;

/** Caches as clients and operators see them. */
class CacheCommandsTest extends SimulatedFixture {
  private static final String PAGE = "x".repeat(1000);

  private TestClient client;

  @BeforeEach
  void connectClient() {
    client = connect();
  }

  private String say(String request) {
    return client.send(request + "\r\n").reply();
  }

  private void assertSays(String part, String request) {
    String reply = say(request);
    assertTrue(reply.contains(part), reply);
  }

  @ParameterizedTest
  @CsvSource({"2mb, 2097152", "2m, 2000000", "2MiB, 2097152", "1.5mb, 1572864", "5000, 5000"})
  void listsACacheUntilItIsRemoved(String size, long bytes) {
    assertEquals(":1", say("SYNOD CACHE ADD 3 PREFIX page:"));
    assertEquals(":0", say("SYNOD CACHE ADD 3 SIZE " + size + " PREFIX page:"));

    assertEquals(
        "[[database, :3, prefix, page:, named, :1, policy, hybrid, size, :"
            + bytes
            + ", memory, :0, keys, :0, evicted, :0, counting, :0]]",
        say("SYNOD CACHES"));
    assertEquals(":0", say("SYNOD CACHE REMOVE 3"));
    assertEquals(":1", say("SYNOD CACHE REMOVE 3 PREFIX page:"));
    assertEquals("[]", say("SYNOD CACHES"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "ADD 16",
        "ADD one",
        "ADD 0 page:",
        "ADD 0 PREFIX \"\"",
        "ADD 0 PREFIX page:*",
        "ADD 0 PREFIX a PREFIX b",
        "ADD 0 SIZE 0",
        "ADD 0 SIZE -1",
        "ADD 0 SIZE 10%",
        "ADD 0 SIZE 999999999999999999gb",
        "ADD 0 POLICY lru",
        "ADD 0 POLICY noeviction SIZE 1mb",
        "REMOVE 0 POLICY hybrid",
        "REMOVE 0 SIZE 1mb",
        "CLEAR 0"
      })
  void aMistakeNamesNoCache(String arguments) {
    assertTrue(say("SYNOD CACHE " + arguments).startsWith("-ERR "));
    assertEquals("[]", say("SYNOD CACHES"));
  }

  @Test
  void onlyADatabaseThatIsACacheReportsAPolicy() {
    say("SYNOD CACHE ADD 1");
    say("SYNOD CACHE ADD 0 PREFIX page:");

    assertSays("maxmemory_policy:noeviction", "INFO memory");
    assertSays("noeviction", "CONFIG GET maxmemory-policy");
    say("SELECT 1");
    assertSays("maxmemory_policy:volatile-lfu", "INFO memory");
    assertSays("volatile-lfu", "CONFIG GET maxmemory-policy");
  }

  @Test
  void aCacheKeepsItsPolicyUntilItGetsAnother() {
    say("SYNOD CACHE ADD 0 POLICY Volatile-LRU");
    say("SYNOD CACHE ADD 0 SIZE 1mb");
    assertSays("maxmemory_policy:volatile-lru", "INFO memory");

    assertEquals(":0", say("SYNOD CACHE ADD 0 POLICY hybrid"));

    assertSays("policy, hybrid", "SYNOD CACHES");
    assertSays("must be one of the following", "CONFIG SET maxmemory-policy hybrid");
  }

  @Test
  void configSetChangesThePolicyOfTheWholeStore() {
    assertEquals("+OK", say("CONFIG SET slowlog-max-len 5 maxmemory-policy Volatile-TTL"));
    assertSays("must be one of the following", "CONFIG SET maxmemory-policy lru timeout 7");
    assertSays("-ERR", "CONFIG SET maxmemory-policy allkeys-lru timeout never");

    say("SELECT 9");
    assertEquals(
        "[maxmemory-policy, volatile-ttl, slowlog-max-len, 5, timeout, 0]",
        say("CONFIG GET maxmemory-policy slowlog-max-len timeout"));
    assertSays(
        "line.0, maxmemory-policy is noeviction", "SYNOD CONFIGURE maxmemory-policy noeviction");
    assertSays("noeviction", "CONFIG GET maxmemory-policy");
  }

  @Test
  void onlyAnOperatorLetsKeysBeEvicted() {
    say("ACL SETUSER app on nopass ~* +@all -@operator");
    say("AUTH app any");

    assertSays("-NOPERM", "SYNOD CACHE ADD 0");
    assertSays("-NOPERM", "CONFIG SET maxmemory-policy allkeys-lru");
    assertEquals("+OK", say("CONFIG SET maxmemory-policy noeviction"));
  }

  /** The script needs 28 MB, and a full state leaves it 24 MiB. */
  @Test
  void aScriptThatOnlyReadsGetsItsHeapBesideAFullCache() {
    startAnew(worldSettings().with(Knob.HEAP, 140));
    client = connect();
    assertEquals("+OK", say("CONFIG SET maxmemory 20mb"));
    say("SYNOD CACHE ADD 0 PREFIX page:");
    for (int i = 0; i < 22; i++) {
      say("SETRANGE page:" + i + " 1000000 x");
    }
    String script = "return {#string.rep('x', ARGV[1] + 0), redis.call('exists', 'later')}";

    client.send(frame("EVAL_RO", script, "0", "28000000") + "SET later 1\r\n");

    assertEquals("[:28000000, :0]", client.reply());
    assertEquals("+OK", client.reply());
    assertTrue(client.call("EVAL_RO", script, "0", "60000000").reply().contains("raise -Xmx"));
  }

  @Test
  void everyViewKnowsOfAnEviction() {
    try (TestClient subscriber = connect()) {
      subscriber.call("SUBSCRIBE", "__keyevent@0__:evicted").reply();
      say("SYNOD CACHE ADD 0 SIZE 2000");
      say("SET first " + PAGE);
      say("SET second " + PAGE);

      assertEquals("[message, __keyevent@0__:evicted, first]", subscriber.reply());
    }
    assertSays("evicted_keys:1", "INFO stats");
    assertSays("used_memory_caches:13", "INFO memory");
    assertTrue(say("SYNOD METRICS").matches("(?s).*synod_evicted_keys_total\\S* 1\n.*"));
    assertSays("cache.evicted, 1, cache.evictable, no", "SYNOD EXPLAIN KEY first");
    assertSays("cache.evictable, yes", "SYNOD EXPLAIN KEY second");
  }

  @Test
  void readsReachTheCacheUnlessTheClientTouchesNothing() {
    say("SYNOD CACHE ADD 0");
    say("MSET read 1 untouched 1 seen 1");

    say("CLIENT NO-TOUCH ON");
    say("GET untouched");
    say("CLIENT NO-TOUCH OFF");
    TestClient pipelining = connect();
    pipelining.send("CLIENT NO-TOUCH ON\r\nGET untouched\r\nCLIENT NO-TOUCH OFF\r\n");
    for (int replies = 0; replies < 3; replies++) {
      pipelining.reply();
    }
    say("EXISTS seen");
    say("GET read");
    await("the read is counted", () -> !say("OBJECT FREQ read").equals(":5"));

    assertEquals(":6", say("OBJECT FREQ read"));
    assertEquals(":5", say("OBJECT FREQ untouched"));
    assertEquals(":5", say("OBJECT FREQ seen"));
  }
}
