package synod.client;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Function;
import synod.client.core.Claim;
import synod.client.core.LockTerms;
import synod.client.core.Locks;
import synod.client.core.Outcome;
import synod.client.core.Ownership;
import synod.client.host.ClientFuture;

/**
 * A lock on its way to the application, which may give up at the moment when the lock arrives. So
 * until it has received the lock, it can cancel this future, and the lock is released. {@link Lock}
 * says what counts as receiving.
 */
final class LockFuture<T> extends ClientFuture<T> {
  /**
   * After a cancellation, the application has so long to use a lock that it may have got unseen.
   */
  private static final long TIME_TO_USE = TimeUnit.SECONDS.toNanos(1);

  private final Context context;
  private final BiFunction<Locks, Claim.Listener, Claim> newClaim;
  private final Function<HeldLock, T> withLock;

  /** The result without the lock. A future that waits without a deadline has none. */
  private final Optional<T> withoutLock;

  /** Timeouts depend on this. As stages of the future, they would count as receiving the lock. */
  private final CompletableFuture<Boolean> end = new CompletableFuture<>();

  /** These two are used only inside a step. */
  private Optional<Claim> claim = Optional.empty();

  private boolean isStopped;

  /** Guards the fields below. The application can hold the monitor of the future. */
  private final Object guard = new Object();

  private Optional<HeldLock> granted = Optional.empty();

  /** A future of the JDK may have passed the lock on, so only {@link #cancel} takes it back. */
  private boolean isCombined;

  /** Whether such a future was waiting for this one when its request ended. */
  private Optional<Boolean> endedWithCombiner = Optional.empty();

  /** During the completion: the other requests for which such futures were waiting before it. */
  private volatile List<LockFuture<?>> rivals = List.of();

  private final List<CompletableFuture<?>> stages = new ArrayList<>();
  private int waitingThreads;

  /** The application has stopped waiting, and may never come back. */
  private boolean wasLeft;

  private LockFuture(
      Context context,
      BiFunction<Locks, Claim.Listener, Claim> newClaim,
      Function<HeldLock, T> withLock,
      Optional<T> withoutLock) {
    super(context.host);
    this.context = context;
    this.newClaim = newClaim;
    this.withLock = withLock;
    this.withoutLock = withoutLock;
    context.pendingLocks.add(this);
    claim();
  }

  static LockFuture<HeldLock> acquire(Context context, LockTerms lock) {
    return new LockFuture<>(
        context, (locks, listener) -> locks.acquire(lock, listener), it -> it, Optional.empty());
  }

  static LockFuture<HeldLock> acquireAny(Context context, String prefix, List<LockTerms> any) {
    return new LockFuture<>(
        context,
        (locks, listener) -> locks.acquireAny(prefix, any, listener),
        it -> it,
        Optional.empty());
  }

  static LockFuture<Optional<HeldLock>> tryAcquire(Context context, List<LockTerms> any) {
    return new LockFuture<>(
        context,
        (locks, listener) -> locks.tryAcquireAny(any, listener),
        Optional::of,
        Optional.of(Optional.empty()));
  }

  /** Ends a waiting claim at a deadline. The client's thread decides between that and the grant. */
  static LockFuture<Optional<HeldLock>> within(
      Context context, Duration timeout, BiFunction<Locks, Claim.Listener, Claim> newClaim) {
    long nanos = TimeUnit.NANOSECONDS.convert(timeout);
    return new LockFuture<>(
        context,
        newClaim.andThen(claim -> claim.endingAfter(nanos)),
        Optional::of,
        Optional.of(Optional.empty()));
  }

  // ---------------------------------------------------------------- the claim

  private void claim() {
    context.host.post(
        core -> {
          if (!isStopped) {
            claim = Optional.of(newClaim.apply(core.locks(), new Answers()));
          }
        });
  }

  /** Comes before the future ends, since a continuation could delay it afterwards. */
  private void stopClaim() {
    endWait();
    context.host.post(
        core -> {
          isStopped = true;
          claim.ifPresent(Claim::giveUp);
        });
  }

  private void endWait() {
    synchronized (guard) {
      endedWithCombiner = Optional.of(hasCombiner());
    }
    context.pendingLocks.remove(this);
    end.complete(true);
  }

  private final class Answers implements Claim.Listener {
    @Override
    public void ended(Optional<Ownership> lock) {
      deliver(() -> arrive(lock.map(owned -> new HeldLock(context, owned))));
    }

    @Override
    public void failed(Outcome outcome) {
      SynodException cause = SynodException.of(outcome);
      Throwable failure = withoutLock.isPresent() ? new CompletionException(cause) : cause;
      deliver(() -> completeExceptionally(failure));
    }
  }

  /** The lock may have ended on its way. */
  private void arrive(Optional<HeldLock> lock) {
    if (lock.isPresent() && lock.get().remaining() > 0) {
      handOver(lock.get());
    } else {
      lock.ifPresent(HeldLock::close);
      withoutLock.ifPresentOrElse(this::complete, this::claim);
    }
  }

  /** A stage that has ended early will not get the lock. */
  private void handOver(HeldLock lock) {
    endWait();
    boolean combined = hasCombiner();
    if (combined) {
      rivals = context.pendingLocks.stream().filter(LockFuture::hasCombiner).toList();
    }
    synchronized (guard) {
      if (stages.stream().anyMatch(stage -> !stage.isDone())) {
        lock.markReceived();
      }
      granted = Optional.of(lock);
      isCombined = combined;

      wasLeft |= !stages.isEmpty();
    }
    if (!super.complete(withLock.apply(lock))) {
      lock.close();
    }
    collectIfWinner();
    rivals = List.of();
    withdrawLaterIfLeft();
  }

  /** Unlike an allOf, an anyOf that has taken this lock no longer waits for the other requests. */
  private void collectIfWinner() {
    if (!rivals.stream().allMatch(LockFuture::hasCombiner)) {
      collect();
    }
  }

  /** Whether a future such as that of {@link CompletableFuture#allOf} waits for this one. */
  private boolean hasCombiner() {
    synchronized (guard) {
      return endedWithCombiner.orElseGet(
          () -> getNumberOfDependents() > waitingThreads + stages.size());
    }
  }

  // ---------------------------------------------------------------- giving up

  @Override
  public boolean cancel(boolean mayInterrupt) {
    stopClaim();
    return super.cancel(mayInterrupt) || withdraw(Optional.empty());
  }

  @Override
  public boolean complete(T result) {
    stopClaim();
    return super.complete(result);
  }

  @Override
  public boolean completeExceptionally(Throwable failure) {
    stopClaim();
    return super.completeExceptionally(failure);
  }

  @Override
  @SuppressWarnings("FutureReturnValueIgnored") // it only passes the timeout on
  public CompletableFuture<T> orTimeout(long timeout, TimeUnit unit) {
    end.copy().orTimeout(timeout, unit).exceptionally(this::completeExceptionally);
    return this;
  }

  @Override
  @SuppressWarnings("FutureReturnValueIgnored") // it only passes the timeout on
  public CompletableFuture<T> completeOnTimeout(T result, long timeout, TimeUnit unit) {
    end.copy().orTimeout(timeout, unit).exceptionally(timedOut -> complete(result));
    return this;
  }

  private void withdrawLaterIfLeft() {
    Optional<HeldLock> lock;
    synchronized (guard) {
      lock = granted.filter(any -> wasLeft && !isCombined);
    }
    if (lock.isPresent()) {
      Runnable task = () -> context.host.workers().execute(() -> withdraw(withoutLock));
      context.host.post(core -> core.after(lock.get().timeToLive(), task));
    }
  }

  /**
   * Releases a lock that was not received. The future gets this result instead, or counts as
   * cancelled.
   */
  private boolean withdraw(Optional<T> result) {
    collectIfWinner();
    synchronized (guard) {
      if (isCompletedExceptionally() || granted.filter(this::takeBack).isEmpty()) {
        return false;
      }
      result.ifPresentOrElse(
          this::obtrudeValue,
          () -> obtrudeException(new CancellationException("the lock was not collected")));
    }

    return true;
  }

  private boolean takeBack(HeldLock lock) {
    if (!isCombined) {
      return lock.withdraw();
    }
    context.host.post(core -> core.after(TIME_TO_USE, lock::withdraw));
    return !lock.isReceived();
  }

  // ---------------------------------------------------------------- receiving

  @Override
  public boolean await(long nanos) throws InterruptedException {
    synchronized (guard) {
      waitingThreads++;
    }
    boolean isDone = false;
    try {
      isDone = super.await(nanos);
      return isDone;
    } finally {
      synchronized (guard) {
        waitingThreads--;
        wasLeft |= !isDone;
      }
      if (isDone) {
        collect();
      } else {
        withdrawLaterIfLeft();
      }
    }
  }

  private void collect() {
    synchronized (guard) {
      granted.ifPresent(HeldLock::markReceived);
    }
  }

  /** Overrides the method of Java 19, which would read the result unnoticed. */
  public T resultNow() {
    if (isDone()) {
      collect();
      if (!isCompletedExceptionally()) {
        return join();
      }
    }
    throw new IllegalStateException("the future has no result");
  }

  @Override
  public T getNow(T valueIfAbsent) {
    return isDone() ? join() : valueIfAbsent;
  }

  @Override
  public <U> CompletableFuture<U> newIncompleteFuture() {
    CompletableFuture<U> stage = super.newIncompleteFuture();
    synchronized (guard) {
      stages.add(stage);
      collect();
    }
    return stage;
  }
}
