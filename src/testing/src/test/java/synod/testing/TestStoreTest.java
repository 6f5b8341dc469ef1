package synod.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.Timeout.ThreadMode;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.params.SetParams;
import synod.client.ClientSettings;
import synod.client.HeldLock;
import synod.client.SynodClient;
import synod.client.SynodException;
import synod.client.Value;

/** What users rely on in their tests. */
@Timeout(180)
@ExtendWith(SynodExtension.class)
class TestStoreTest {
  private static final int TIMEOUT_SECONDS = 60;

  /** A start that waits for one of these outlasts its test. */
  private static final String LONG_TIMERS =
      "liveness { suspect = 10 m, leader-timeout = 10 m }, ring.ping-interval = 60 s";

  /** The default timeout of Jedis, two seconds, is too short for a busy machine. */
  private static Jedis connect(int port) {
    return new Jedis("127.0.0.1", port, TIMEOUT_SECONDS * 1_000);
  }

  private static Optional<String> text(SynodClient synod, String key) {
    return synod.get(key).join().map(Value::text);
  }

  @Test
  void eachReplicaServesTheSameData(TestStore store, SynodClient synod) {
    synod.put("greeting", "hello").join();

    assertEquals(3, store.addresses().size());
    for (int replica = 1; replica <= 3; replica++) {
      try (Jedis jedis = connect(store.port(replica))) {
        assertEquals("hello", jedis.get("greeting"));
      }
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 9})
  @Timeout(value = 55, threadMode = ThreadMode.SEPARATE_THREAD)
  void aStoreStartsWithoutWaitingForAPingOrASuspectTimeout(int replicas) {
    try (TestStore store = new TestStore(replicas, LONG_TIMERS)) {
      assertEquals(OptionalInt.of(1), store.leader());
    }
  }

  @Test
  @Timeout(value = 55, threadMode = ThreadMode.SEPARATE_THREAD)
  void theStartMovesNeitherTheClockNorTheTimeOfTheKeysAhead() {
    long hour = Duration.ofHours(1).toMillis();
    long tolerance = 1000;
    try (TestStore store = new TestStore(3, LONG_TIMERS);
        Jedis jedis = connect(store.port(1))) {
      jedis.set("session", "anna", SetParams.setParams().px(hour));
      long now = store.clock().millis();

      assertTrue(now <= System.currentTimeMillis());
      assertTrue(jedis.pexpireTime("session") <= now + hour + tolerance);
    }
  }

  @Test
  void aKeyEndsWhenTheClockHasPassedItsTime(TestStore store, SynodClient synod) {
    try (Jedis jedis = connect(store.port(2))) {
      jedis.set("session", "anna", SetParams.setParams().ex(3600));
      Instant before = store.clock().instant();

      store.advance(Duration.ofMinutes(59));
      assertEquals(Optional.of("anna"), text(synod, "session"));

      store.advance(Duration.ofMinutes(1));
      assertEquals(Optional.empty(), text(synod, "session"));
      assertFalse(store.clock().instant().isBefore(before.plusSeconds(3600)));

      jedis.set("session", "bob");
      jedis.expireAt("session", store.clock().instant().getEpochSecond() + 60);
      store.advance(Duration.ofSeconds(50));
      assertEquals(Optional.of("bob"), text(synod, "session"));
      store.advance(Duration.ofSeconds(12));
      assertEquals(Optional.empty(), text(synod, "session"));
    }
  }

  @Test
  void readingsFromBeforeAJumpDoNotSetTheTimeOfDayBack() {
    Logger elector = (Logger) LoggerFactory.getLogger("synod.elector");
    ListAppender<ILoggingEvent> log = new ListAppender<>();
    log.start();
    elector.addAppender(log);
    try (TestStore store = TestStore.start(5);
        Jedis jedis = connect(store.port(1))) {
      double twoPings = 0.3;
      jedis.blpop(twoPings, "nothing");
      store.advance(Duration.ofHours(1));
      jedis.blpop(twoPings, "nothing");
    } finally {
      elector.detachAppender(log);
    }

    assertTrue(elector.isWarnEnabled());
    assertFalse(log.list.toString().contains("wall clock"), log.list::toString);
  }

  @Test
  void aLockPassesOnWhenItsTimeIsOver(TestStore store, SynodClient first, SynodClient second)
      throws Exception {
    HeldLock held = first.lock("report", Duration.ofMinutes(10)).acquire().join();
    CompletableFuture<Void> lost = new CompletableFuture<>();
    held.onLost(() -> lost.complete(null));
    CompletableFuture<HeldLock> next = second.lock("report", Duration.ofMinutes(10)).acquire();

    store.advance(Duration.ofMinutes(10));

    assertFalse(held.isHeld());
    lost.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    assertTrue(next.get(TIMEOUT_SECONDS, TimeUnit.SECONDS).token() > held.token());
  }

  /** The store is stopped, since a renewal after the leap would still find the lock. */
  @Test
  void anOwnerGivesUpBeforeAClockThatChronySlewsCanEndItsLock() {
    try (TestStore store = TestStore.start(1)) {
      HeldLock held = store.client().lock("report", Duration.ofMinutes(120)).acquire().join();
      store.stop(1);
      assertTrue(held.isHeld());

      store.advance(Duration.ofMinutes(110));

      assertFalse(held.isHeld());
    }
  }

  @Test
  void timeThatIsAdvancedWhileTheStoreIsStoppedEndsALock() {
    try (TestStore store = TestStore.start(1)) {
      try (Jedis jedis = connect(store.port(1))) {
        jedis.eval("return redis.call('synod', 'lock', KEYS[1], 'ann', 'ex', 600)", 1, "report");
      }
      store.stop(1);
      store.advance(Duration.ofHours(1));
      store.restart(1);

      try (Jedis jedis = connect(store.port(1))) {
        assertFalse(jedis.exists("report"));
      }
    }
  }

  @Test
  void clientsGoOnWhenTheLeaderStops(TestStore store, SynodClient synod) {
    synod.put("before", "1").join();
    int leader = store.leader().orElseThrow();

    store.stop(leader);
    synod.put("after", "2").join();
    assertEquals(Optional.of("1"), text(synod, "before"));

    store.restart(leader);
    try (Jedis jedis = connect(store.port(leader))) {
      assertEquals("2", jedis.get("after"));
    }
  }

  @Test
  @Tag("full")
  void nothingIsAnsweredWithoutAMajority(TestStore store, SynodClient patient) {
    patient.put("key", "1").join();
    store.stop(1);
    store.stop(2);
    store.advance(Duration.ofHours(1));
    ClientSettings settings =
        ClientSettings.of(store.addresses()).withTimeout(Duration.ofMillis(300));

    try (SynodClient synod = SynodClient.connect(settings, store.clock())) {
      CompletionException failure =
          assertThrows(CompletionException.class, () -> synod.get("key").join());
      assertTrue(failure.getCause() instanceof SynodException, failure::toString);
      assertEquals(OptionalInt.empty(), store.leader());
    }

    store.restart(1);
    assertEquals(Optional.of("1"), text(patient, "key"));
  }
}
