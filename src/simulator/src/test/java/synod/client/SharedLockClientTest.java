package synod.client;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import synod.commands.LockMode;

/** The semaphore {@code s} has two permits, and {@code rw} is a read-write lock. */
final class SharedLockClientTest extends ClientFixture {
  private final List<Long> tokens = new ArrayList<>();

  private Semaphore semaphore() {
    return client.semaphore("s", 2, TIME_TO_LIVE);
  }

  private CompletableFuture<HeldLock> askForPermit() {
    CompletableFuture<HeldLock> request = semaphore().acquire();
    pass(100);
    return request;
  }

  /** Two holders, and then so many waiters. */
  private List<CompletableFuture<HeldLock>> holdersAnd(int waiters) {
    return Stream.generate(this::askForPermit).limit(2 + waiters).toList();
  }

  private static List<Boolean> areDone(List<CompletableFuture<HeldLock>> requests) {
    return requests.stream().map(CompletableFuture::isDone).toList();
  }

  // ---------------------------------------------------------------- semaphores

  @Test
  void aReleaseWakesTheFirstWaiterWithoutARequestOfAnyWaiter() {
    var requests = holdersAnd(3);
    pass(200);
    int attempts = sent("SYNOD ACQUIRE").size();

    requests.get(1).join().close();
    pass(50);

    assertEquals(List.of(true, true, true, false, false), areDone(requests));
    assertEquals(attempts, sent("SYNOD ACQUIRE").size());
    assertTrue(requests.get(2).join().token() > requests.get(1).join().token());
  }

  @Test
  void holdersAndWaitersOutlastTheirTimeToLiveAndTheLeader() {
    var requests = holdersAnd(2);
    world.leader().orElseThrow().kill("by the test");
    pass(3 * TIME_TO_LIVE.toMillis());

    assertTrue(requests.get(0).join().release().join());
    pass(100);

    assertEquals(List.of(true, true, true, false), areDone(requests));
    assertTrue(requests.get(1).join().isHeld() && requests.get(2).join().isHeld());
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2, 3, 4, 6, 8, 50})
  void aWaiterThatGivesUpAroundTheHandOverPassesThePermitOn(int msAfterTheRelease) {
    var requests = holdersAnd(2);

    write("del", "s/2");
    pass(msAfterTheRelease);
    assertTrue(requests.get(2).cancel(false));
    pass(100);

    assertTrue(requests.get(3).getNow(null).isHeld());
    assertEquals(0, store().lockWaiters());
  }

  @Test
  void aResourceThatComparesTheTokensOfEachPermitRefusesOnlyAFormerOwner() {
    var requests = holdersAnd(1);
    write("del", "s/1");
    pass(100);
    Map<String, Long> highest = new TreeMap<>();

    List<Boolean> accepted =
        requests.reversed().stream()
            .map(CompletableFuture::join)
            .map(permit -> highest.merge(permit.key(), permit.token(), Math::max) == permit.token())
            .toList();

    assertEquals(List.of(true, true, false), accepted);
  }

  @Test
  void aTryGetsNoPositionInTheQueue() {
    holdersAnd(0);

    assertEquals(Optional.empty(), semaphore().tryAcquire().join());

    assertEquals(0, store().lockWaiters());
  }

  @ParameterizedTest
  @ValueSource(strings = {"s/next", "s/3", "s/01", "s/"})
  void aCopyOfTheNameOfAWaiterIsNoPermit(String key) {
    var requests = holdersAnd(1);
    List<String> words = List.of(sent("SYNOD ACQUIRE").getLast().split(" "));

    write("set", key, words.get(words.indexOf("s") + 1));
    pass(100);

    assertFalse(requests.get(2).isDone());
  }

  @Test
  void aSemaphoreHasAsManyPermitsAsTheStoreAllows() {
    int most = LockMode.MAX_PERMITS;

    assertDoesNotThrow(() -> client.semaphore("s", most, TIME_TO_LIVE));
    assertThrows(IllegalArgumentException.class, () -> client.semaphore("s", 0, TIME_TO_LIVE));
    assertThrows(
        IllegalArgumentException.class, () -> client.semaphore("s", most + 1, TIME_TO_LIVE));
  }

  @Test
  void aRefusedRequestFailsAndTakesNoPermit() {
    refuse(request -> request.contains("ACQUIRE"), "NOPERM no permissions for 'synod|acquire'");

    assertTrue(askForPermit().isCompletedExceptionally());
    assertEquals(List.of(), keys());
  }

  // ---------------------------------------------------------------- read-write locks

  private FencedReadWriteLock readWrite() {
    return client.readWriteLock("rw", TIME_TO_LIVE);
  }

  /** A thread that holds the lock for a second. */
  private void use(String name, FencedLock lock) {
    local.start(() -> {
      lock.lock();
      events.add("+" + name);
      tokens.add(lock.token());
      assertDoesNotThrow(() -> local.block(1_000));
      events.add("-" + name);
      lock.unlock();
    });
    pass(100);
  }

  @Test
  void readersShareTheLockAndNobodyPassesAWaitingWriter() {
    use("r1", readWrite().readLock());
    use("r2", readWrite().readLock());
    use("w", readWrite().writeLock());
    use("r3", readWrite().readLock());
    pass(4_000);

    assertEquals(List.of("+r1", "+r2", "-r1", "-r2", "+w", "-w", "+r3", "-r3"), events);
    assertEquals(tokens.stream().sorted().distinct().toList(), tokens);
    assertEquals(List.of(), keys());
  }

  @Test
  void aReaderEntersAgainWhileAWriterWaits() {
    FencedLock read = readWrite().readLock();
    read.lock();
    use("w", readWrite().writeLock());

    assertTrue(readWrite().readLock().tryLock());
    read.unlock();
    pass(100);
    assertEquals(List.of(), events);
    read.unlock();
    pass(100);

    assertEquals(List.of("+w"), events);
  }

  @Test
  void aWriterBecomesAReaderWhileAnotherWriterWaits() {
    FencedReadWriteLock lock = readWrite();
    lock.writeLock().lock();
    use("w", lock.writeLock());

    assertTrue(lock.readLock().tryLock());
    assertTrue(lock.writeLock().tryLock());
    assertTrue(lock.readLock().token() > lock.writeLock().token());
    lock.writeLock().unlock();
    lock.writeLock().unlock();
    pass(2 * TIME_TO_LIVE.toMillis());

    assertTrue(lock.readLock().isHeldByCurrentThread());
    assertEquals(List.of(), events);
  }

  @Test
  void aNameIsOneKindOfLockAtATime() {
    FencedLock plain = client.fencedLock("rw", TIME_TO_LIVE);
    plain.lock();

    var refusal = assertThrows(NotDoneException.class, readWrite().writeLock()::lock);
    assertEquals(ErrorCode.WRONGTYPE, refusal.code());

    plain.unlock();
    readWrite().writeLock().lock();
    assertThrows(NotDoneException.class, plain::tryLock);
  }

  @Test
  void aReaderDoesNotWaitForItself() throws InterruptedException {
    FencedReadWriteLock lock = readWrite();
    lock.readLock().lock();

    assertFalse(lock.writeLock().tryLock());
    assertFalse(lock.writeLock().tryLock(1, TimeUnit.HOURS));
    assertThrows(IllegalMonitorStateException.class, lock.writeLock()::lock);
    assertThrows(IllegalMonitorStateException.class, lock.writeLock()::lockInterruptibly);

    assertEquals(List.of(), sent("WRITE"));
  }
}
