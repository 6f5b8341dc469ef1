package synod.client;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiFunction;
import java.util.function.Function;
import synod.client.core.Claim;
import synod.client.core.ClientCore;
import synod.client.core.LockTerms;
import synod.client.core.Locks;
import synod.client.core.Outcome;
import synod.client.core.Ownership;
import synod.client.host.ClientFuture;

/**
 * A lock on its way to the application, which may give up at the moment when the lock arrives.
 *
 * <p>{@link CompletableFuture#anyOf} reads the result of a future without calling any of its
 * methods. So a lock that has once been the result is never taken back. Instead, it becomes the
 * result only when a thread or another future asks for it.
 *
 * <pre>
 *   WAITING --> GRANTED --> RECEIVED
 *      |         |   |         ^
 *      v         |   v         |
 *    ENDED <-----+  PASSED_ON -+
 * </pre>
 */
final class LockFuture<T> extends ClientFuture<T> {
  private enum Phase {
    /** The claim asks the store. */
    WAITING,
    /** The client holds the lock, and the application cannot have seen it. Cancelling frees it. */
    GRANTED,
    /** A combined future was waiting for the lock, so the application may have it. */
    PASSED_ON,
    /** The application has read the result, or a stage of this future gets it. */
    RECEIVED,
    /** The result is not a lock. */
    ENDED
  }

  private final Context context;
  private final BiFunction<Locks, Claim.Listener, Claim> newClaim;
  private final Function<HeldLock, T> withLock;

  /** The result without the lock. A future that waits without a deadline has none. */
  private final Optional<T> withoutLock;

  /** Wakes the waiting threads, which thus are no dependents of this future. */
  private final CompletableFuture<Boolean> done = new CompletableFuture<>();

  /** Used only inside a step. Each task stops a claim or a timeout. */
  private final List<Runnable> stops = new ArrayList<>();

  /** Guards changes of the fields below. The application can hold the monitor of the future. */
  private final Object guard = new Object();

  private volatile Phase phase = Phase.WAITING;
  private Optional<HeldLock> granted = Optional.empty();
  private final List<ClientFuture<?>> stages = new ArrayList<>();

  /** The stages that the JDK counted as dependents at the grant. */
  private volatile int linkedStages;

  /** The application has stopped waiting, and may never come back. */
  private boolean wasLeft;

  private boolean hasWarned;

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
    claim();
  }

  static LockFuture<HeldLock> acquire(Context context, LockTerms lock) {
    return new LockFuture<>(
        context, (locks, listener) -> locks.acquire(lock, listener), it -> it, Optional.empty());
  }

  static LockFuture<Optional<HeldLock>> tryAcquire(Context context, LockTerms lock) {
    return new LockFuture<>(
        context,
        (locks, listener) -> locks.tryAcquire(lock, listener),
        Optional::of,
        Optional.of(Optional.empty()));
  }

  /** Ends a waiting claim at a deadline. The client's thread decides between that and the grant. */
  static LockFuture<Optional<HeldLock>> within(Context context, LockTerms lock, Duration timeout) {
    long nanos = TimeUnit.NANOSECONDS.convert(timeout);
    return new LockFuture<>(
        context,
        (locks, listener) -> locks.acquire(lock, listener).endingAfter(nanos),
        Optional::of,
        Optional.of(Optional.empty()));
  }

  // ---------------------------------------------------------------- the claim

  private void claim() {
    whileWaiting(core -> newClaim.apply(core.locks(), new Answers())::giveUp);
  }

  /** Starts something in a step. The function returns the task that stops it. */
  private void whileWaiting(Function<ClientCore, Runnable> start) {
    context.host.post(core -> {
      if (phase == Phase.WAITING) {
        stops.add(start.apply(core));
      }
    });
  }

  private void stopWaiting() {
    context.host.post(core -> {
      stops.forEach(Runnable::run);
      stops.clear();
    });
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
      grant(lock.get());
    } else {
      lock.ifPresent(HeldLock::close);
      withoutLock.ifPresentOrElse(this::complete, this::claim);
    }
  }

  private void grant(HeldLock lock) {
    if (!enterGranted(lock)) {
      lock.close();
      return;
    }
    stopWaiting();
    if (hasOpenStage()) {
      handOver(Phase.RECEIVED);
    } else if (hasCombinedFuture()) {
      passOn();
    } else {
      done.complete(true);
      context.uncollected.add(this);
      releaseLaterIfLeft();
    }
  }

  private boolean enterGranted(HeldLock lock) {
    synchronized (guard) {
      if (phase != Phase.WAITING) {
        return false;
      }
      granted = Optional.of(lock);
      long linked = stages.stream().filter(ClientFuture::isLinked).count();
      linkedStages = (int) Math.min(linked, getNumberOfDependents());
      wasLeft |= !stages.isEmpty();
      phase = Phase.GRANTED;
      return true;
    }
  }

  // ---------------------------------------------------------------- receiving

  /** Takes no lock, like {@link #hasCombinedFuture}. */
  boolean isUncollected() {
    return phase == Phase.GRANTED;
  }

  /**
   * Whether a future such as that of {@code anyOf} waits for this one. The JDK only estimates the
   * number. An error can delay the lock or keep it, but cannot give it two owners.
   */
  boolean hasCombinedFuture() {
    return getNumberOfDependents() > linkedStages;
  }

  private boolean hasOpenStage() {
    synchronized (guard) {
      return stages.stream().anyMatch(stage -> !stage.isDone());
    }
  }

  /** Gives a granted lock to the combined futures. */
  void passOn() {
    handOver(Phase.PASSED_ON);
  }

  /** Makes a granted lock the result. */
  private void handOver(Phase next) {
    HeldLock lock;
    synchronized (guard) {
      if (phase == Phase.PASSED_ON) {
        phase = next;
      }
      if (phase != Phase.GRANTED) {
        return;
      }
      phase = next;
      lock = granted.orElseThrow();
    }
    wakeThreadsOnCompletion();
    if (!super.complete(withLock.apply(lock))) {
      lock.close();
    }
  }

  /**
   * The JDK runs the newest dependent first, so no continuation delays the threads. Unlike a stage
   * of this future, {@code allOf} does not count as receiving the lock.
   */
  @SuppressWarnings("FutureReturnValueIgnored") // the stage cannot fail by itself
  private void wakeThreadsOnCompletion() {
    if (!done.isDone()) {
      allOf(this).whenComplete((none, failure) -> done.complete(true));
    }
  }

  @Override
  protected CompletableFuture<?> signal() {
    return done;
  }

  @Override
  public boolean isDone() {
    return done.isDone() || super.isDone();
  }

  @Override
  public boolean await(long nanos) throws InterruptedException {
    boolean isDone = false;
    try {
      isDone = super.await(nanos);
      return isDone;
    } finally {
      if (isDone) {
        handOver(Phase.RECEIVED);
      } else {
        leave();
      }
    }
  }

  /** The inherited method reads the result directly, so it would never see a granted lock. */
  @Override
  public State state() {
    return isDone() && !isCompletedExceptionally() ? State.SUCCESS : super.state();
  }

  @Override
  public T resultNow() {
    if (state() == State.SUCCESS) {
      return join();
    }
    throw new IllegalStateException("the future has no result");
  }

  @Override
  public T getNow(T valueIfAbsent) {
    return isDone() ? join() : valueIfAbsent;
  }

  @Override
  public <U> ClientFuture<U> newIncompleteFuture() {
    ClientFuture<U> stage = super.newIncompleteFuture();
    synchronized (guard) {
      if (phase == Phase.WAITING) {
        stages.add(stage);
        return stage;
      }
    }
    handOver(Phase.RECEIVED);
    return stage;
  }

  // ---------------------------------------------------------------- giving up

  @Override
  public boolean cancel(boolean mayInterrupt) {
    if (end(Phase.WAITING) || end(Phase.GRANTED)) {
      return super.cancel(mayInterrupt);
    }
    warnIfKeptInDoubt();
    return false;
  }

  @Override
  public boolean complete(T result) {
    return end(Phase.WAITING) && super.complete(result);
  }

  @Override
  public boolean completeExceptionally(Throwable failure) {
    Objects.requireNonNull(failure);
    return end(Phase.WAITING) && super.completeExceptionally(failure);
  }

  @Override
  public CompletableFuture<T> orTimeout(long timeout, TimeUnit unit) {
    return after(unit.toNanos(timeout), () -> completeExceptionally(new TimeoutException()));
  }

  @Override
  public CompletableFuture<T> completeOnTimeout(T result, long timeout, TimeUnit unit) {
    return after(unit.toNanos(timeout), () -> complete(result));
  }

  private CompletableFuture<T> after(long nanos, Runnable timeOut) {
    whileWaiting(core -> core.after(nanos, () -> context.host.workers().execute(timeOut)));
    return this;
  }

  /**
   * Gives up the claim or the lock, if the request is in this phase. That comes before the
   * completion, since a continuation could delay it afterwards.
   *
   * @return whether the request has ended, so that the caller may complete the future
   */
  private boolean end(Phase expected) {
    Optional<HeldLock> lock;
    synchronized (guard) {
      if (phase != expected) {
        return phase == Phase.ENDED;
      }
      phase = Phase.ENDED;
      lock = granted;
    }
    lock.ifPresentOrElse(HeldLock::close, this::stopWaiting);
    wakeThreadsOnCompletion();
    return true;
  }

  private void leave() {
    synchronized (guard) {
      wasLeft = true;
    }
    releaseLaterIfLeft();
  }

  private void releaseLaterIfLeft() {
    Optional<HeldLock> lock;
    synchronized (guard) {
      lock = granted.filter(any -> wasLeft && isUncollected());
    }
    if (lock.isPresent()) {
      Runnable task = () -> context.host.workers().execute(this::releaseIfUncollected);
      context.host.post(core -> core.after(lock.get().timeToLive(), task));
    }
  }

  private void releaseIfUncollected() {
    if (end(Phase.GRANTED)) {
      withoutLock.ifPresentOrElse(
          this::complete,
          () -> completeExceptionally(new CancellationException("the lock was not collected")));
    }
  }

  private void warnIfKeptInDoubt() {
    Optional<HeldLock> kept;
    synchronized (guard) {
      kept = granted.filter(lock -> phase == Phase.PASSED_ON && !hasWarned && lock.isIdle());
      hasWarned |= kept.isPresent();
    }
    if (kept.isPresent()) {
      String text =
          "cancel() keeps the lock "
              + kept.get().name()
              + ", since a combined future such as anyOf or allOf may have passed it on. Release"
              + " it through this request's result, or wait with tryAcquire(timeout) instead";
      context.host.startWorker(() -> context.host.machine().warn(text, null));
    }
  }
}
