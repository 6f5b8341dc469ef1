package synod.client;

import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import synod.client.core.Claim;
import synod.client.core.LockMode;
import synod.client.core.LockTerms;
import synod.client.host.ClientFuture;

/**
 * A distributed lock that is held by one thread at a time, across all processes. It is reentrant,
 * and fair: threads get it in the order of their requests. All objects of one client with the same
 * name are the same lock. The read lock of a {@link FencedReadWriteLock} admits several threads.
 *
 * <pre>{@code
 * lock.lock();
 * try {
 *   storage.write(report, lock.token());
 * } finally {
 *   lock.unlock();
 * }
 * }</pre>
 *
 * <p>Unlike a lock in memory, it can be lost: see {@link HeldLock}. Its thread then gets a {@link
 * LockLostException} from {@link #token}, from each reentry and from each {@link #unlock}. After
 * the last {@code unlock}, the thread can take the lock again. As with a {@code ReentrantLock}, a
 * thread that ends without {@code unlock} keeps the lock.
 *
 * <p>A thread keeps waiting during an outage. It gets a {@link SynodException} in the cases in
 * which {@link Lock#acquire} fails.
 */
public final class FencedLock implements java.util.concurrent.locks.Lock {

  private final Context context;
  private final LockTerms terms;

  record Holder(String lock, LockMode mode, Thread thread) {}

  record Hold(HeldLock lock, int count) {}

  FencedLock(Context context, LockTerms terms) {
    this.context = context;
    this.terms = terms;
  }

  @Override
  public void lock() {
    if (!reenter()) {
      refuseUpgrade();
      enter(result(LockFuture.acquire(context, request())));
    }
  }

  @Override
  public void lockInterruptibly() throws InterruptedException {
    refuseUpgrade();
    tryLock(Long.MAX_VALUE, TimeUnit.NANOSECONDS);
  }

  /**
   * Takes the lock if it is free. It waits for the answer of the store, but not for a release.
   *
   * @throws SynodException if the store refuses, or does not answer within the client's timeout
   */
  @Override
  public boolean tryLock() {
    return reenter() || (!isUpgrade() && enter(result(LockFuture.tryAcquire(context, request()))));
  }

  /**
   * Waits for the lock until the timeout. Even with a shorter timeout, the method waits up to a
   * second for the store to answer whether the lock is free.
   */
  @Override
  public boolean tryLock(long time, TimeUnit unit) throws InterruptedException {
    if (Thread.interrupted()) {
      throw new InterruptedException();
    }
    if (reenter()) {
      return true;
    }
    if (isUpgrade()) {
      return false;
    }
    long left = Math.max(0, unit.toNanos(time));
    if (left < Claim.FIRST_ANSWER) {
      long begin = context.host.now().monotonic();
      var attempt = LockFuture.tryAcquire(context, request());
      if (enter(within(Claim.FIRST_ANSWER, attempt).flatMap(lock -> lock))) {
        return true;
      }
      left -= context.host.now().monotonic() - begin;
    }
    return left > 0 && enter(within(left, LockFuture.acquire(context, request())));
  }

  /**
   * Decrements this thread's hold count. At zero, it releases the lock, and waits until the store
   * has confirmed that or the lock has expired.
   *
   * @throws LockLostException if the lock was lost. The hold count is still decremented
   * @throws IllegalMonitorStateException if this thread has not taken the lock
   */
  @Override
  public void unlock() {
    Hold hold = ownHold();
    long remaining = hold.lock().remaining();
    boolean wasHeld = remaining > 0;
    if (hold.count() > 1) {
      context.holds.put(holder(), new Hold(hold.lock(), hold.count() - 1));
    } else {
      context.holds.remove(holder());
      wasHeld &= !isDenied(hold.lock().unlock(), remaining);
    }
    if (!wasHeld) {
      throw new LockLostException(terms.name(), hold.lock().token());
    }
  }

  /** A denial that comes after the lock's time proves nothing: the request may have been late. */
  private static boolean isDenied(ClientFuture<Boolean> release, long remaining) {
    return release.awaitUninterruptibly(remaining)
        && !release.isCompletedExceptionally()
        && !release.join();
  }

  /**
   * The fencing token of this thread: see {@link HeldLock#token}. A reentry keeps it.
   *
   * @throws LockLostException if the lock was lost
   * @throws IllegalMonitorStateException if this thread has not taken the lock
   */
  public long token() {
    return grant().token();
  }

  HeldLock grant() {
    return requireHeld(ownHold());
  }

  /** Whether this thread certainly has the lock at this moment. Sends nothing. */
  public boolean isHeldByCurrentThread() {
    Hold hold = context.holds.get(holder());
    return hold != null && hold.lock().isHeld();
  }

  /** Not supported. */
  @Override
  public Condition newCondition() {
    throw new UnsupportedOperationException("a FencedLock has no conditions");
  }

  // ---------------------------------------------------------------- holds

  private Holder holder() {
    return holderIn(terms.mode());
  }

  private Holder holderIn(LockMode mode) {
    return new Holder(terms.name(), mode, Thread.currentThread());
  }

  /** A reader that has the write lock must not queue behind writers that wait for that one. */
  private LockTerms request() {
    Hold write = context.holds.get(holderIn(LockMode.WRITE));
    return write != null && terms.mode().equals(LockMode.READ)
        ? terms.in(new LockMode.Read(Optional.of(requireHeld(write).owner())))
        : terms;
  }

  /** Such a thread would wait for itself, and all later readers would wait behind it. */
  private boolean isUpgrade() {
    return terms.mode().equals(LockMode.WRITE)
        && !context.holds.containsKey(holder())
        && context.holds.containsKey(holderIn(LockMode.READ));
  }

  private void refuseUpgrade() {
    if (isUpgrade()) {
      throw new IllegalMonitorStateException(
          "this thread must release the read lock " + terms.name() + " before it can write");
    }
  }

  private Hold ownHold() {
    Hold hold = context.holds.get(holder());
    if (hold == null) {
      throw new IllegalMonitorStateException("this thread has not taken the lock " + terms.name());
    }
    return hold;
  }

  private HeldLock requireHeld(Hold hold) {
    if (!hold.lock().isHeld()) {
      throw new LockLostException(terms.name(), hold.lock().token());
    }
    return hold.lock();
  }

  private boolean reenter() {
    Hold hold = context.holds.get(holder());
    if (hold != null) {
      context.holds.put(holder(), new Hold(requireHeld(hold), hold.count() + 1));
    }
    return hold != null;
  }

  private boolean enter(Optional<HeldLock> lock) {
    lock.ifPresent(this::enter);
    return lock.isPresent();
  }

  private void enter(HeldLock lock) {
    context.holds.put(holder(), new Hold(lock, 1));
  }

  // ---------------------------------------------------------------- waiting

  /** Gives up the request after a timeout or an interrupt. */
  private static <T> Optional<T> within(long nanos, LockFuture<T> request)
      throws InterruptedException {
    boolean isDone = false;
    try {
      isDone = request.await(nanos);
    } finally {
      if (!isDone) {
        request.cancel(false);
      }
    }
    return isDone ? Optional.of(result(request)) : Optional.empty();
  }

  private static <T> T result(LockFuture<T> request) {
    try {
      return request.join();
    } catch (CompletionException e) {
      if (e.getCause() instanceof SynodException failure) {
        failure.fillInStackTrace();
        throw failure;
      }
      throw e;
    }
  }
}
