package synod.client;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;
import synod.base.Level;

/** {@link Conditional} and {@code compareAndSet}. */
final class ConditionalWritesTest extends ClientFixture {
  private static final byte[] BINARY = {0, -1, '\r', '\n'};

  private boolean succeeds(Conditional transaction) {
    return client.call(transaction).join().succeeded();
  }

  private String refusalOf(Conditional transaction) {
    var failure = assertThrows(CompletionException.class, () -> client.call(transaction).join());
    return assertInstanceOf(NotDoneException.class, failure.getCause()).getMessage();
  }

  private long timeToLive() {
    return client.call("PTTL", "k").join().number();
  }

  @Test
  void theResultHasTheRepliesOfTheBranchThatRan() {
    Conditional create =
        new Conditional()
            .otherwise("GET", "k")
            .then("SET", "k", "v")
            .ifVersion("k", 0)
            .then("INCR", "n");

    assertEquals("[OK, 1]", client.call(create).join().replies().toString());
    Conditional.Result second = client.call(create).join();
    assertFalse(second.succeeded());
    assertEquals("[v]", second.replies().toString());
  }

  @Test
  void valuesAndExistenceAreConditions() {
    client.put("k", BINARY).join();
    client.put("text", "é").join();

    assertTrue(succeeds(new Conditional().ifValue("k", BINARY).ifValue("text", "é").ifExists("k")));
    assertFalse(succeeds(new Conditional().ifValue("text", "e")));
    assertFalse(succeeds(new Conditional().ifExists("missing")));
  }

  @Test
  void anOwnerWritesAcrossRenewalsButNotAfterItHasLostTheLock() {
    Conditional write = new Conditional().ifHeld(acquired()).then("INCR", "n");
    pass(2 * TIME_TO_LIVE.toMillis());
    assertTrue(succeeds(write));

    ask("SET", "l", "another-owner");

    assertFalse(succeeds(write));
    assertEquals("1", ask("GET", "n"));
  }

  @Test
  void eachPermitIsAConditionUntilItsRelease() {
    Semaphore semaphore = client.semaphore("s", 2, TIME_TO_LIVE);
    HeldLock first = semaphore.acquire().join();
    HeldLock second = semaphore.acquire().join();

    assertTrue(succeeds(new Conditional().ifHeld(first).ifHeld(second)));
    first.release().join();
    assertFalse(succeeds(new Conditional().ifHeld(first)));
    assertTrue(succeeds(new Conditional().ifHeld(second)));
  }

  @Test
  void aReadLockAndAWriteLockAreConditionsUntilTheirRelease() {
    FencedReadWriteLock both = client.readWriteLock("rw", TIME_TO_LIVE);
    for (FencedLock lock : List.of(both.readLock(), both.writeLock())) {
      assertThrows(IllegalMonitorStateException.class, () -> new Conditional().ifHeld(lock));
      lock.lock();
      Conditional guarded = new Conditional().ifHeld(lock);

      assertTrue(succeeds(guarded));
      lock.unlock();
      assertFalse(succeeds(guarded));
    }
  }

  @Test
  void anErrorInTheBranchIsNotDone() {
    client.put("k", "text").join();

    String error = refusalOf(new Conditional().then("INCR", "n").then("INCR", "k"));

    assertTrue(error.contains("not an integer"), error);
    assertEquals(":0", ask("EXISTS", "n"));
  }

  @Test
  void theLevelBeforeAsksToFinishTheUpgrade() {
    startAtLevel(Level.COORDINATION - 1);

    String error = refusalOf(new Conditional().then("INCR", "n"));

    assertTrue(error.contains("upgrade finish"), error);
  }

  @Test
  void compareAndSetWritesBytes() {
    long version = client.compareAndSet("k", 0, BINARY).join().orElseThrow();

    assertEquals(Optional.empty(), client.compareAndSet("k", 0, new byte[1]).join());
    Value stored = client.get("k").join().orElseThrow();
    assertArrayEquals(BINARY, stored.bytes());
    assertEquals(version, stored.version());
  }

  @Test
  void compareAndSetSetsKeepsAndRemovesATimeToLive() {
    TimeToLive minute = TimeToLive.of(Duration.ofMinutes(1));
    long version = client.compareAndSet("k", 0, "a", minute).join().orElseThrow();
    pass(10_000);

    version = client.compareAndSet("k", version, BINARY, TimeToLive.KEEP).join().orElseThrow();
    assertEquals(50_000, timeToLive(), 1_000);
    client.compareAndSet("k", version, "c").join().orElseThrow();
    assertEquals(-1, timeToLive());
  }

  @Test
  void aTimeToLiveIsPositiveHoweverShort() {
    TimeToLive instant = TimeToLive.of(Duration.ofNanos(1));

    assertTrue(client.compareAndSet("k", 0, "a", instant).join().isPresent());
    assertThrows(IllegalArgumentException.class, () -> TimeToLive.of(Duration.ZERO));
  }
}
