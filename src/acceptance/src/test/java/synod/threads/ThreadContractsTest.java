package synod.threads;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import synod.client.HeldLock;
import synod.client.SynodClient;
import synod.testing.TestStore;

/**
 * Each blocking method of the Java client keeps its contract on each kind of thread, and runs no
 * other task meanwhile. {@link ReentrantLock} is the control. {@code ClientThreadsIT} repeats this
 * class on other JDKs and with other numbers of processors.
 */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class ThreadContractsTest {
  private static final Duration HOUR = Duration.ofHours(1);
  private static final int TASKS = 8;

  private final TestStore store = TestStore.start(1);
  private final SynodClient client = store.client();
  private final AtomicInteger names = new AtomicInteger();

  @AfterAll
  void stop() {
    store.close();
  }

  private String newName() {
    return "key" + names.incrementAndGet();
  }

  Stream<Caller> callers() {
    return Stream.of(Caller.values());
  }

  Stream<Arguments> locks() {
    return callers()
        .flatMap(caller ->
            Stream.of(
                Arguments.of(caller, Named.of("ReentrantLock", new ReentrantLock(true))),
                Arguments.of(caller, Named.of("FencedLock", client.fencedLock(newName(), HOUR)))));
  }

  private void run(Caller caller, Executable task) throws Exception {
    Set<Thread> busy = ConcurrentHashMap.newKeySet();
    caller.run(
        TASKS,
        () -> {
          assertTrue(busy.add(Thread.currentThread()), "a waiting thread runs another task");
          assertDoesNotThrow(task);
          busy.remove(Thread.currentThread());
        },
        client);
  }

  @ParameterizedTest
  @MethodSource("locks")
  void eachWayToLockIsExclusiveAndReentrant(Caller caller, Lock lock) throws Exception {
    AtomicInteger inside = new AtomicInteger();
    List<Executable> ways =
        List.of(
            lock::lock, lock::lockInterruptibly, () -> assertTrue(lock.tryLock(1, TimeUnit.HOURS)));
    run(
        caller,
        () -> {
          for (Executable take : ways) {
            take.execute();
            assertEquals(1, inside.incrementAndGet());
            take.execute();
            lock.unlock();
            client.get("work").join();
            assertEquals(0, inside.decrementAndGet());
            lock.unlock();
          }
        });
    assertTrue(lock.tryLock());
  }

  @ParameterizedTest
  @MethodSource("locks")
  void aTakenLockIsRefusedAndAWaitThatEndsLeavesNothing(Caller caller, Lock lock) throws Exception {
    lock.lock();
    run(
        caller,
        () -> {
          assertFalse(lock.tryLock());
          assertFalse(lock.tryLock(5, TimeUnit.MILLISECONDS));
          assertThrows(IllegalMonitorStateException.class, lock::unlock);
          CompletableFuture.delayedExecutor(5, TimeUnit.MILLISECONDS, Runnable::run)
              .execute(Thread.currentThread()::interrupt);
          assertThrows(InterruptedException.class, lock::lockInterruptibly);
          assertFalse(Thread.interrupted());
        });
    lock.unlock();
    assertTrue(lock.tryLock(1, TimeUnit.MINUTES));
  }

  @ParameterizedTest
  @MethodSource("locks")
  void lockAndUnlockKeepAnInterrupt(Caller caller, Lock lock) throws Exception {
    run(
        caller,
        () -> {
          Thread.currentThread().interrupt();
          lock.lock();
          lock.unlock();
          assertTrue(Thread.interrupted());
        });
  }

  @ParameterizedTest
  @MethodSource("callers")
  void eachWaitForAFutureReturnsItsResult(Caller caller) throws Exception {
    var permit = client.semaphore(newName(), 1, HOUR);
    run(
        caller,
        () -> {
          String key = newName();
          assertEquals(1, client.increment(key, 1).join());
          assertEquals(2, client.increment(key, 1).get());
          assertEquals(3, client.increment(key, 1).get(1, TimeUnit.HOURS));
          assertEquals(-4, client.increment(key, 1).thenApply(sum -> -sum).join());
          assertTrue(permit.acquire().join().release().join());
        });
  }

  @ParameterizedTest
  @MethodSource("callers")
  void eachWaitForAnEntryOrABarrierEnds(Caller caller) throws Exception {
    run(
        caller,
        () -> {
          String key = newName();
          try (var entry = client.ephemeral(key, "a", HOUR).get()) {
            entry.set("b").join();
            assertEquals("b", client.get(key).join().orElseThrow().text());
          }

          var barrier = client.barrier(key);
          barrier.set().join();
          assertFalse(barrier.await(Duration.ofMillis(5)).get());
          var wait = barrier.await();
          barrier.remove();
          wait.get(1, TimeUnit.HOURS);

          var one = client.doubleBarrier(key, 2, HOUR);
          var other = client.doubleBarrier(key, 2, HOUR);
          var left = other.enter().thenCompose(entered -> other.leave());
          one.enter().join();
          assertTrue(one.leave(HOUR).get());
          left.join();
        });
  }

  @Test
  void theListenersOfTheConnectionAndOfAMapMayWaitForTheClient() throws Exception {
    String key = newName();
    CountDownLatch calls = new CountDownLatch(2);
    Consumer<Boolean> listener =
        isGood -> {
          if (isGood && client.increment(key, 1).join() > 0) {
            calls.countDown();
          }
        };

    try (var _ = client.watchConnection(listener);
        var map = client.liveMap(key).join()) {
      map.onCurrentChange(listener);
      calls.await();
    }
  }

  @ParameterizedTest
  @MethodSource("callers")
  void aCandidateAndAClientClose(Caller caller) throws Exception {
    run(
        caller,
        () -> {
          String name = newName();
          try (SynodClient own = SynodClient.connect(store.addresses().get(0))) {
            CountDownLatch leads = new CountDownLatch(1);
            var candidate =
                own.election(name, HOUR)
                    .whileLeading(
                        "a",
                        leadership -> {
                          leads.countDown();
                          new CountDownLatch(1).await();
                        });
            leads.await();
            candidate.close();
            assertFalse(candidate.isLeader());
            assertTrue(client.lock(name, HOUR).acquire().join().isHeld());
          }
        });
  }

  @Test
  void aForkJoinPoolStartsASpareThreadForTheTaskThatEndsAWait() throws Exception {
    var lock = client.lock(newName(), HOUR);
    HeldLock first = lock.acquire().join();
    ForkJoinPool pool = new ForkJoinPool(1);
    var second =
        CompletableFuture.supplyAsync(
            () -> {
              pool.execute(first::close);
              return lock.acquire().join();
            },
            pool);

    assertTrue(second.get().isHeld());
    pool.shutdown();
  }
}
