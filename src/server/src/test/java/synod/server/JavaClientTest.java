package synod.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import synod.client.Access;
import synod.client.ClientSettings;
import synod.client.ErrorCode;
import synod.client.HeldLock;
import synod.client.Lock;
import synod.client.NotDoneException;
import synod.client.Semaphore;
import synod.client.SynodClient;
import synod.client.SynodException;
import synod.client.Value;
import synod.client.Watch;
import synod.client.WatchListener;

/** The Java client at one server. */
final class JavaClientTest extends ServerFixture {
  private static final Duration TIME_TO_LIVE = Duration.ofSeconds(20);

  private SynodClient client = SynodClient.connect("127.0.0.1:1");

  @BeforeEach
  void connect() {
    client.close();
    client = SynodClient.connect("127.0.0.1:" + server.port());
  }

  @AfterEach
  void disconnect() {
    client.close();
  }

  @Test
  void storesValues() {
    client.put("a", "one").join();
    Value value = client.get("a").join().orElseThrow();

    assertEquals("one", value.text());
    assertEquals(Optional.empty(), client.compareAndSet("a", value.version() - 1, "x").join());
    long next = client.compareAndSet("a", value.version(), "two").join().orElseThrow();
    assertTrue(next > value.version());
    assertTrue(client.delete("a").join());
    assertFalse(client.delete("a").join());
    assertEquals(Optional.empty(), client.get("a").join());
  }

  @Test
  void repliesComeToTheirRequests() {
    List<CompletableFuture<Long>> sums =
        IntStream.range(0, 10_000).mapToObj(i -> client.increment("n", 1)).toList();
    for (int i = 0; i < sums.size(); i++) {
      assertEquals(i + 1, sums.get(i).join());
    }
  }

  @Test
  void anErrorOfTheStoreIsNotDone() {
    client.put("a", "text").join();
    CompletableFuture<Long> sum = client.increment("a", 1);

    Throwable cause = assertThrows(CompletionException.class, sum::join).getCause();
    NotDoneException failure = assertInstanceOf(NotDoneException.class, cause);
    assertEquals(ErrorCode.ERR, failure.code());
    assertTrue(failure.toString().contains("not an integer"), failure::toString);
  }

  @Test
  void aLockHasOneOwner() {
    Lock lock = client.lock("l", TIME_TO_LIVE);
    HeldLock first = lock.tryAcquire().join().orElseThrow();
    assertTrue(first.isHeld());
    assertEquals(Optional.empty(), lock.tryAcquire().join());

    CompletableFuture<HeldLock> second = lock.acquire();
    assertTrue(first.release().join());
    assertTrue(second.join().token() > first.token());
    assertFalse(first.isHeld());
  }

  @Test
  void whoGivesUpWaitingGetsNoLock() {
    Lock lock = client.lock("l", TIME_TO_LIVE);
    HeldLock first = lock.acquire().join();
    CompletableFuture<HeldLock> second = lock.acquire();
    CompletableFuture<HeldLock> third = lock.acquire();
    second.cancel(false);
    assertTrue(first.release().join());

    assertTrue(third.join().isHeld());
  }

  @Test
  void aLockThatAnotherTookIsLost() throws InterruptedException {
    BlockingQueue<String> events = new LinkedBlockingQueue<>();
    HeldLock held = client.lock("l", Duration.ofMillis(300)).acquire().join();
    held.onLost(() -> events.add("lost"));
    client.put("l", "another").join();

    assertEquals("lost", events.poll(20, TimeUnit.SECONDS));
    assertFalse(held.isHeld());
  }

  /** By its own clock: nobody tells a client that is cut off. */
  @Test
  void withoutAServerALockIsLostInTime() throws InterruptedException {
    BlockingQueue<String> events = new LinkedBlockingQueue<>();
    HeldLock held = client.lock("l", Duration.ofMillis(500)).acquire().join();
    held.onLost(() -> events.add("lost"));
    server.close();

    assertEquals("lost", events.poll(20, TimeUnit.SECONDS));
    assertFalse(held.isHeld());
  }

  @Test
  void aSemaphoreHasSoManyOwners() {
    Semaphore semaphore = client.semaphore("s", 2, TIME_TO_LIVE);
    HeldLock first = semaphore.tryAcquire().join().orElseThrow();
    HeldLock second = semaphore.acquire().join();
    assertEquals(Optional.empty(), semaphore.tryAcquire().join());

    List<CompletableFuture<HeldLock>> others =
        List.of(semaphore.acquire(), semaphore.acquire(), semaphore.acquire());
    assertTrue(second.release().join());
    HeldLock third =
        (HeldLock) CompletableFuture.anyOf(others.toArray(CompletableFuture[]::new)).join();
    assertTrue(third.isHeld());
    assertTrue(first.isHeld());
    assertEquals(1, others.stream().filter(CompletableFuture::isDone).count());
  }

  @Test
  void anElectionHasOneLeader() throws InterruptedException {
    BlockingQueue<Optional<String>> seen = new LinkedBlockingQueue<>();
    try (Watch watch = client.election("e", TIME_TO_LIVE).observe(seen::add)) {
      client.put("before", "1").join();
      HeldLock anna = client.election("e", TIME_TO_LIVE).campaign("anna").join();
      CompletableFuture<HeldLock> bert = client.election("e", TIME_TO_LIVE).campaign("bert");
      assertEquals(Optional.of("anna"), client.election("e", TIME_TO_LIVE).leader().join());
      assertTrue(anna.release().join());
      bert.join();

      assertEquals(Optional.of("anna"), seen.poll(20, TimeUnit.SECONDS));
      assertEquals(Optional.empty(), seen.poll(20, TimeUnit.SECONDS));
      assertEquals(Optional.of("bert"), seen.poll(20, TimeUnit.SECONDS));
      assertTrue(watch.version() > 0);
    }
  }

  @Test
  void aWatchCanBeginInThePast() throws InterruptedException {
    client.put("w/1", "a").join();
    long version = client.get("w/1").join().orElseThrow().version();
    client.put("w/2", "b").join();
    client.delete("w/1").join();
    client.put("other", "c").join();
    BlockingQueue<String> seen = new LinkedBlockingQueue<>();
    client.watch("w/", version, new Recorder(seen));

    assertEquals("w/1=a", seen.poll(20, TimeUnit.SECONDS));
    assertEquals("w/2=b", seen.poll(20, TimeUnit.SECONDS));
    assertEquals("w/1 deleted", seen.poll(20, TimeUnit.SECONDS));
  }

  /** They share one watch at the server. */
  @Test
  void twoWatchesOfTheSameKeysAreIndependent() throws InterruptedException {
    BlockingQueue<String> first = new LinkedBlockingQueue<>();
    BlockingQueue<String> second = new LinkedBlockingQueue<>();
    client.put("w/1", "a").join();
    long version = client.get("w/1").join().orElseThrow().version();
    client.watch("w/", new Recorder(first));
    client.put("w/1", "b").join();
    Watch past = client.watch("w/", version, new Recorder(second));

    assertEquals("w/1=b", first.poll(20, TimeUnit.SECONDS));
    assertEquals("w/1=a", second.poll(20, TimeUnit.SECONDS));
    assertEquals("w/1=b", second.poll(20, TimeUnit.SECONDS));
    past.close();
    client.put("w/1", "c").join();
    assertEquals("w/1=c", first.poll(20, TimeUnit.SECONDS));
    assertEquals(0, second.size());
  }

  @Test
  void aWatchThatIsRefusedFails() throws IOException, InterruptedException {
    try (RawClient admin = new RawClient(server)) {
      admin.call("ACL", "SETUSER", "guest", "on", ">secret", "~*", "+@all", "-synod|watch").reply();
    }
    BlockingQueue<String> seen = new LinkedBlockingQueue<>();
    ClientSettings settings =
        ClientSettings.of(List.of("127.0.0.1:" + server.port()))
            .withAccess(Access.OPEN.withLogin("guest", "secret"));
    try (SynodClient guest = SynodClient.connect(settings)) {
      guest.watch("w/", new Recorder(seen));

      String failure = seen.poll(20, TimeUnit.SECONDS);
      assertTrue(failure != null && failure.startsWith("NOPERM"), failure);
    }
  }

  /** Not only after the timeout of 30 s. */
  @Test
  @Tag("full")
  void tellsSoonThatNoReplicaCanBeReached() {
    server.close();
    try (SynodClient lost = SynodClient.connect("127.0.0.1:" + server.port())) {
      long begun = System.nanoTime();
      String failure =
          assertThrows(CompletionException.class, () -> lost.get("a").join()).toString();

      assertTrue(failure.contains("no replica can be reached within 5000 ms"), failure);
      assertTrue(System.nanoTime() - begun < TimeUnit.SECONDS.toNanos(25));
    }
  }

  @Test
  void tellsThatAHostIsUnknown() {
    ClientSettings settings = ClientSettings.of(List.of("no..host:7001"));
    try (SynodClient lost = SynodClient.connect(settings.withTimeout(Duration.ofMillis(500)))) {
      String failure =
          assertThrows(CompletionException.class, () -> lost.get("a").join()).toString();

      assertTrue(failure.endsWith("no..host:7001: there is no host of this name"), failure);
    }
  }

  private record Recorder(BlockingQueue<String> seen) implements WatchListener {
    @Override
    public void changed(String key, long version, Optional<Value> value) {
      seen.add(key + "=" + value.map(Value::text).orElse("?"));
    }

    @Override
    public void deleted(String key, long version) {
      seen.add(key + " deleted");
    }

    @Override
    public void failed(SynodException reason) {
      seen.add(reason.getMessage());
    }
  }

  @Test
  void closingEndsWhatIsOpen() {
    HeldLock first = client.lock("l", TIME_TO_LIVE).acquire().join();
    CompletableFuture<HeldLock> second = client.lock("l", TIME_TO_LIVE).acquire();
    assertTrue(first.isHeld());
    client.close();

    assertThrows(CompletionException.class, second::join);
    assertThrows(CompletionException.class, () -> client.get("a").join());
  }
}
