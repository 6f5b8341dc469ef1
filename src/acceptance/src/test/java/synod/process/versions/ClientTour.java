package synod.process.versions;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.Closeable;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.LinkedBlockingQueue;
import synod.client.Election;
import synod.client.ErrorCode;
import synod.client.HeldLock;
import synod.client.Lock;
import synod.client.NotDoneException;
import synod.client.Semaphore;
import synod.client.SynodClient;
import synod.client.Value;
import synod.client.WatchListener;

/**
 * An application that uses each feature of the Java client in each {@link #run}. Its session, one
 * lock and one watch last for its whole life. It runs on the client of the last release too, so it
 * must use nothing newer, and no other class of the tests.
 */
public final class ClientTour implements Runnable, Closeable {
  private static final Duration TIME_TO_LIVE = Duration.ofMinutes(2);
  private static final long TIMEOUT_SECONDS = 60;

  private final SynodClient client;
  private final String prefix;
  private final HeldLock kept;
  private final BlockingQueue<String> changes = new LinkedBlockingQueue<>();
  private long tours;
  private long lastToken;

  /** {@code addresses} are separated by commas. All keys begin with {@code prefix}. */
  public ClientTour(String addresses, String prefix) {
    this.client = SynodClient.connect(addresses.split(",", -1));
    this.prefix = prefix;
    this.kept = await(client.lock(prefix + "kept", TIME_TO_LIVE).acquire());
    client.watch(prefix + "watched/", kept.token(), new Listener());
  }

  private static <T> T await(CompletableFuture<T> future) {
    return future.orTimeout(TIMEOUT_SECONDS, SECONDS).join();
  }

  @Override
  public void run() {
    assertEquals(++tours, await(client.increment(prefix + "tours", 1)));
    useValues();
    useTheWatch();
    useLocks();
    useASemaphore();
    useAnElection();
    assertTrue(kept.isHeld());
    assertEquals(Optional.empty(), await(client.lock(prefix + "kept", TIME_TO_LIVE).tryAcquire()));
  }

  private void useValues() {
    String key = prefix + "value";
    long version = await(client.compareAndSet(key, 0, "first")).orElseThrow();
    assertEquals(version, await(client.get(key)).orElseThrow().version());
    await(client.put(key, "second"));
    assertEquals(Optional.empty(), await(client.compareAndSet(key, version, "third")));
    assertEquals(Optional.of("second"), await(client.get(key)).map(Value::text));

    Throwable refusal =
        assertThrows(CompletionException.class, () -> await(client.increment(key, 1))).getCause();
    assertEquals(ErrorCode.ERR, assertInstanceOf(NotDoneException.class, refusal).code());
    assertTrue(await(client.delete(key)));
  }

  private void useTheWatch() {
    String key = prefix + "watched/" + tours;
    await(client.put(key, "value"));
    await(client.delete(key));
    assertEquals(key + " is value", nextChange());
    assertEquals(key + " is gone", nextChange());
  }

  private String nextChange() {
    try {
      return Optional.ofNullable(changes.poll(TIMEOUT_SECONDS, SECONDS)).orElse("no change");
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  private void useLocks() {
    HeldLock first = await(lock().acquire());
    CompletableFuture<HeldLock> waiting = lock().acquire();
    assertEquals(Optional.empty(), await(lock().tryAcquire()));
    assertFalse(waiting.isDone());

    assertTrue(await(first.release()));

    HeldLock second = await(waiting);
    assertTrue(lastToken < first.token() && first.token() < second.token());
    lastToken = second.token();
    assertTrue(await(second.release()));
  }

  private Lock lock() {
    return client.lock(prefix + "lock", TIME_TO_LIVE);
  }

  private void useASemaphore() {
    Semaphore semaphore = client.semaphore(prefix + "semaphore", 2, TIME_TO_LIVE);
    HeldLock first = await(semaphore.acquire());
    HeldLock second = await(semaphore.acquire());
    assertEquals(Optional.empty(), await(semaphore.tryAcquire()));
    assertTrue(await(first.release()) && await(second.release()));
  }

  private void useAnElection() {
    Election election = client.election(prefix + "election", TIME_TO_LIVE);
    HeldLock leadership = await(election.campaign("candidate"));
    assertEquals(Optional.of("candidate"), await(election.leader()));
    assertTrue(await(leadership.release()));
    assertEquals(Optional.empty(), await(election.leader()));
  }

  @Override
  public void close() {
    client.close();
  }

  private final class Listener implements WatchListener {
    @Override
    public void changed(String key, long version, Optional<Value> value) {
      changes.add(key + " is " + value.map(Value::text).orElse("no string"));
    }

    @Override
    public void deleted(String key, long version) {
      changes.add(key + " is gone");
    }
  }
}
