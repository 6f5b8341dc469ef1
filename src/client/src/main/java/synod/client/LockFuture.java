package synod.client;

import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

/**
 * A lock on its way to the application. That may give up at the moment when the lock arrives. So
 * until it has looked at the result, it can cancel this future, and the lock is released.
 */
@SuppressWarnings("FutureReturnValueIgnored") // the lock is released in the background
final class LockFuture<T> extends CompletableFuture<T> {
  /** The step that completes {@link #end}. */
  private static final int OWN_STEPS = 1;

  private final Function<T, Optional<HeldLock>> lock;
  private final CompletableFuture<Void> end = new CompletableFuture<>();
  private boolean isTaken;
  private boolean isGivenUp;
  private volatile boolean isImpatient;
  private volatile Optional<Waiter> waiter = Optional.empty();

  /** Asks the store until it has the lock. */
  interface Waiter {
    /** The future has ended, with or without the lock. This may be told twice. */
    void end();

    /** The machine has slept, or its clock was set forward. */
    default void timeHasLeapt() {}
  }

  LockFuture(Function<T, Optional<HeldLock>> lock) {
    this.lock = lock;
    whenComplete((result, failure) -> end.complete(null));
    onEnd(() -> waiter.ifPresent(Waiter::end));
    isTaken = false;
  }

  /** Runs a task of the client when this future ends. That is no look at the result. */
  void onEnd(Runnable task) {
    end.thenRun(task);
  }

  /** Replaces the waiter that gets the lock for this future. */
  void setWaiter(Waiter next) {
    waiter = Optional.of(next);
    if (end.isDone()) {
      next.end();
    }
  }

  /** See {@link Waiter#timeHasLeapt}. */
  void doubt() {
    waiter.ifPresent(Waiter::timeHasLeapt);
  }

  /** Whether the application has waited for it with a time limit, and in vain. */
  boolean isImpatient() {
    return isImpatient;
  }

  /** {@link CompletableFuture#anyOf} adds a step that nothing else here notices. */
  @Override
  public boolean complete(T result) {
    synchronized (this) {
      isTaken |= getNumberOfDependents() > OWN_STEPS;
    }
    return super.complete(result);
  }

  @Override
  public boolean cancel(boolean mayInterrupt) {
    return super.cancel(mayInterrupt)
        || (!isCompletedExceptionally()
            && lock.apply(super.join()).isPresent()
            && giveUp(() -> obtrudeException(new CancellationException())));
  }

  /** Gives the application this result instead, if it has not looked at the lock yet. */
  void withdraw(T result) {
    giveUp(() -> obtrudeValue(result));
  }

  private boolean giveUp(Runnable change) {
    Optional<HeldLock> arrived;
    synchronized (this) {
      if (isTaken || isGivenUp) {
        return false;
      }
      isGivenUp = true;
      arrived = lock.apply(super.join());
      change.run();
    }
    arrived.ifPresent(HeldLock::release);
    return true;
  }

  private synchronized T taken(T result) {
    isTaken = true;
    return isGivenUp ? super.join() : result;
  }

  @Override
  public T get() throws InterruptedException, ExecutionException {
    return taken(super.get());
  }

  @Override
  public T get(long timeout, TimeUnit unit)
      throws InterruptedException, ExecutionException, TimeoutException {
    try {
      return taken(super.get(timeout, unit));
    } catch (TimeoutException e) {
      isImpatient = true;
      throw e;
    }
  }

  @Override
  public T join() {
    return taken(super.join());
  }

  @Override
  public T getNow(T valueIfAbsent) {
    return isDone() ? taken(super.getNow(valueIfAbsent)) : valueIfAbsent;
  }

  /** The application adds a step, which gets the result. */
  @Override
  public <U> CompletableFuture<U> newIncompleteFuture() {
    synchronized (this) {
      isTaken = true;
    }
    return new CompletableFuture<>();
  }
}
