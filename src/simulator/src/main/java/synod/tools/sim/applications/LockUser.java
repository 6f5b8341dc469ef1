package synod.tools.sim.applications;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import synod.client.FencedLock;
import synod.client.FencedReadWriteLock;
import synod.client.HeldLock;
import synod.client.Lock;
import synod.client.LockLostException;
import synod.client.SynodException;

/** A thread that takes a lock or a permit in each way that the client offers, or gives up. */
@SuppressWarnings("FutureReturnValueIgnored") // the checks see every outcome
final class LockUser {
  private static final String LOCK = StoreHistory.LOCKS + "mutex";
  private static final String SEMAPHORE = StoreHistory.LOCKS + "permits";
  private static final String READ_WRITE = StoreHistory.LOCKS + "shared";
  private static final int PERMITS = 2;
  private static final long MAX_PAUSE_MS = 500;

  private final Application app;
  private final String name;

  /** An interrupt is meant for one wait. */
  private long waits;

  private LockUser(Application app, String name) {
    this.app = app;
    this.name = name;
  }

  static void startWithLock(Application app) {
    LockUser user = new LockUser(app, LOCK);
    Lock lock = app.client.lock(LOCK, app.timeToLive);
    app.repeat(MAX_PAUSE_MS, () -> user.round(lock::acquire, lock::tryAcquire));
  }

  static void startWithSemaphore(Application app) {
    LockUser user = new LockUser(app, SEMAPHORE);
    var permits = app.client.semaphore(SEMAPHORE, PERMITS, app.timeToLive);
    app.repeat(MAX_PAUSE_MS, () -> user.round(permits::acquire, permits::tryAcquire));
  }

  static void startWithFencedLock(Application app) {
    LockUser user = new LockUser(app, LOCK);
    app.repeat(MAX_PAUSE_MS, () -> user.fencedRound(app.client.fencedLock(LOCK, app.timeToLive)));
  }

  /** The checks of the store for the semaphore and the read-write lock. */
  static List<SharedLockCheck> checks() {
    return List.of(
        SharedLockCheck.ofSemaphore(SEMAPHORE, PERMITS),
        SharedLockCheck.ofReadWriteLock(READ_WRITE));
  }

  /** Enough threads to fill both queues. One of them takes permits as a client of 0.7.0 does. */
  static void startWithSharedLocks(Application app) {
    for (int i = 0; i < 2; i++) {
      startWithSemaphore(app);
      LockUser user = new LockUser(app, READ_WRITE);
      app.repeat(MAX_PAUSE_MS, user::readWriteRound);
    }
    LockUser old = new LockUser(app, SEMAPHORE);
    Lock permit = app.client.lock(SEMAPHORE + "/" + (1 + app.upTo(PERMITS)), app.timeToLive);
    app.repeat(MAX_PAUSE_MS, () -> old.round(false, permit::acquire, permit::tryAcquire));
  }

  /** Often about one round trip, so that the lock arrives at that moment. */
  private long timeLimitMs() {
    return app.upTo(app.oneIn(2) ? 10 : 1_000);
  }

  private void interruptLater() {
    Thread thread = Thread.currentThread();
    long wait = waits;
    app.after(
        timeLimitMs(),
        () -> {
          if (waits == wait) {
            thread.interrupt();
          }
        });
  }

  private void failed(Exception failure, boolean isWait) {
    app.check(!isWait || app.isClosed(), "L6", () -> "a wait for " + name + " fails: " + failure);
    app.check(!app.hasHarmlessFaults, "L4", () -> "a request fails: " + failure);
  }

  // ---------------------------------------------------------------- futures

  private void round(
      Supplier<CompletableFuture<HeldLock>> acquire,
      Supplier<CompletableFuture<Optional<HeldLock>>> tryAcquire)
      throws InterruptedException {
    round(!app.oneIn(3), acquire, tryAcquire);
  }

  private void round(
      boolean isWait,
      Supplier<CompletableFuture<HeldLock>> acquire,
      Supplier<CompletableFuture<Optional<HeldLock>>> tryAcquire)
      throws InterruptedException {
    try {
      if (isWait) {
        collect(acquire.get(), this::hold);
      } else {
        collect(tryAcquire.get(), lock -> lock.ifPresent(this::hold));
      }
    } catch (CancellationException | TimeoutException givenUp) {
      // The client has to free the lock (L3).
    } catch (ExecutionException failure) {
      if (!(failure.getCause() instanceof CancellationException)) {
        failed(failure, isWait);
      }
    } finally {
      waits++;
    }
  }

  private <T> void collect(CompletableFuture<T> request, Consumer<T> use)
      throws InterruptedException, ExecutionException, TimeoutException {
    if (app.oneIn(3)) {
      app.after(timeLimitMs(), () -> app.start(() -> request.cancel(false)));
    }
    switch (app.upTo(12)) {
      case 0 -> use.accept(request.get(timeLimitMs(), TimeUnit.MILLISECONDS));
      case 1 -> {
        interruptLater();
        use.accept(request.get());
      }
      case 2, 3, 4 -> request.thenAccept(use).get();
      case 5, 6 -> cancelBehindASlowContinuation(request);
      default -> use.accept(request.get());
    }
  }

  /** The lock may be granted, and wait in the queue of results. */
  private void cancelBehindASlowContinuation(CompletableFuture<?> request) {
    app.client.get(name).thenRun(() -> app.block(100));
    app.block(50);
    request.cancel(false);
  }

  private void hold(HeldLock lock) {
    waits++;
    Holding holding = new Holding(app, name, lock);
    lock.onLost(app::misbehave);
    lock.onLost(holding::lost);
    try {
      holding.work();
      app.misbehave();
    } catch (InterruptedException | Application.Mistake expected) {
      // The work ends early.
    }
    holding.end();
    if (app.oneIn(2)) {
      lock.close();
    } else {
      app.timed(lock.release());
    }
  }

  // ---------------------------------------------------------------- FencedLock

  private void fencedRound(FencedLock lock) throws InterruptedException {
    try {
      if (take(lock)) {
        holdAndUnlock(lock);
      }
    } catch (LockLostException lost) {
      app.check(!app.hasHarmlessFaults, "L4", lost::toString);
    }
    app.check(!lock.isHeldByCurrentThread(), "L3", () -> name + " is held after the last unlock");
  }

  private void readWriteRound() throws InterruptedException {
    FencedReadWriteLock lock = app.client.readWriteLock(READ_WRITE, app.timeToLive);
    switch (app.upTo(5)) {
      case 0 -> fencedRound(lock.writeLock());
      case 1 -> downgrade(lock);
      default -> fencedRound(lock.readLock());
    }
  }

  private void downgrade(FencedReadWriteLock lock) throws InterruptedException {
    boolean reads = false;
    try {
      try {
        if (take(lock.writeLock())) {
          try {
            reads = take(lock.readLock());
          } finally {
            lock.writeLock().unlock();
          }
        }
      } finally {
        if (reads) {
          holdAndUnlock(lock.readLock());
        }
      }
    } catch (LockLostException lost) {
      app.check(!app.hasHarmlessFaults, "L4", lost::toString);
    }
  }

  @SuppressWarnings("LockNotBeforeTry") // the caller unlocks
  private boolean take(FencedLock lock) throws InterruptedException {
    int way = app.upTo(4);
    if (app.oneIn(3)) {
      interruptLater();
    }
    try {
      return switch (way) {
        case 0 -> lock.tryLock();
        case 1 -> lock.tryLock(2 * timeLimitMs(), TimeUnit.MILLISECONDS);
        case 2 -> {
          lock.lockInterruptibly();
          yield true;
        }
        default -> {
          lock.lock();
          yield true;
        }
      };
    } catch (SynodException failure) {
      failed(failure, way > 1);
      return false;
    } finally {
      waits++;
    }
  }

  private void holdAndUnlock(FencedLock lock) throws InterruptedException {
    try {
      for (int steps = app.upTo(6); steps >= 0 && app.isWorking(); steps--) {
        app.check(
            app.store.isHeld(name, lock.token()),
            "L1",
            () -> name + " gives a token, and the store has " + app.store.value(name));
        app.machine.block(app.upTo(300));
      }
      if (app.oneIn(3)) {
        app.check(lock.tryLock(), "L4", () -> "a reentry fails");
        holdAndUnlock(lock);
      }
    } finally {
      lock.unlock();
    }
  }
}
