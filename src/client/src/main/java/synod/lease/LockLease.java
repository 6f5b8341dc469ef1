package synod.lease;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import synod.client.HeldLock;
import synod.client.Lock;
import synod.client.SynodClient;
import synod.client.UnknownOutcomeException;

/**
 * A lease that is a lock in a Synod cluster, with the contract of the leases of Akka and Pekko.
 *
 * <p>Both name an owner by its address, which a restarted process has again. Here, each acquisition
 * has an owner of its own, so a process that has lost its lease cannot release that of the next
 * one.
 */
@SuppressWarnings("FutureReturnValueIgnored") // an old lock is released in the background
public final class LockLease {
  /** A loss is told again after 10 ms, after 20 ms more and so on, for 41 s in all. */
  private static final int REPEATS = 12;

  private static final Duration FIRST_REPEAT = Duration.ofMillis(10);

  private final Toolkit toolkit;
  private final String name;
  private final Lock lock;
  private final BiConsumer<Duration, Runnable> timer;
  private final AtomicLong calls = new AtomicLong();
  private Optional<HeldLock> held = Optional.empty();
  private final List<CompletableFuture<Boolean>> unanswered = new ArrayList<>();

  /** The end of the last operation. They follow one another. */
  private CompletionStage<?> last = CompletableFuture.completedFuture(false);

  /** A lease ends {@code timeToLive} after its last renewal. */
  public record Terms(String name, String owner, Duration timeToLive, Duration renewedEach) {}

  /** {@code timer} runs a task after some time. */
  public LockLease(
      Toolkit toolkit, Terms terms, SynodClient client, BiConsumer<Duration, Runnable> timer) {
    this.toolkit = toolkit;
    this.name = terms.name();
    this.timer = timer;
    this.lock =
        client
            .election(name, terms.timeToLive())
            .lock(terms.owner())
            .renewedEach(terms.renewedEach());
  }

  /**
   * Acquires the lease if it is free, and answers true only while it is held.
   *
   * @param onLost is never called before the answer. The toolkit passes both on to an actor, where
   *     the loss may still arrive first and is then forgotten. So it is told again until this lease
   *     is acquired or released, or {@link #REPEATS} times
   */
  public synchronized CompletionStage<Boolean> acquire(Consumer<Optional<Throwable>> onLost) {
    calls.incrementAndGet();
    unanswered.removeIf(CompletableFuture::isDone);
    CompletableFuture<Boolean> answer = new CompletableFuture<>();
    unanswered.add(answer);
    last =
        inTurn(() -> take(answer))
            .handle((lease, failure) -> {
              if (lease == null) {
                answer.completeExceptionally(leaseException(failure));
              } else {
                answer(answer, lease, onLost);
              }
              return true;
            });
    return answer;
  }

  /** Begins an operation when all others have ended. */
  private <T> CompletionStage<T> inTurn(Supplier<CompletionStage<T>> operation) {
    return last.handle((result, failure) -> true).thenCompose(ended -> operation.get());
  }

  private synchronized CompletionStage<Optional<HeldLock>> take(CompletableFuture<Boolean> answer) {
    if (isHeld() || answer.isDone()) {
      return CompletableFuture.completedFuture(held);
    }
    // Its time may have been counted in vain: then it would be in the way of the next one.
    held.ifPresent(HeldLock::release);
    held = Optional.empty();
    return lock.tryAcquire().thenApply(next -> hold(next, answer));
  }

  private synchronized Optional<HeldLock> hold(
      Optional<HeldLock> next, CompletableFuture<Boolean> answer) {
    if (answer.isCancelled()) {
      next.ifPresent(HeldLock::release);
    } else {
      held = next;
    }
    return held;
  }

  private void answer(
      CompletableFuture<Boolean> answer,
      Optional<HeldLock> lease,
      Consumer<Optional<Throwable>> onLost) {
    boolean isHeld = lease.filter(HeldLock::isHeld).isPresent();
    if (answer.complete(isHeld) && isHeld) {
      lease.get().onLost(() -> tellLoss(onLost, calls.get(), 0));
    }
  }

  private void tellLoss(Consumer<Optional<Throwable>> onLost, long callsBefore, int repeats) {
    if (repeats == 0 || (repeats <= REPEATS && calls.get() == callsBefore)) {
      timer.accept(
          FIRST_REPEAT.multipliedBy(1L << repeats),
          () -> tellLoss(onLost, callsBefore, repeats + 1));
      onLost.accept(Optional.of(toolkit.failure().apply(name + " was not renewed in time")));
    }
  }

  private RuntimeException leaseException(Throwable failure) {
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
    String message = "lease " + name + ": " + cause;
    return cause instanceof UnknownOutcomeException
        ? toolkit.timeout().apply(message)
        : toolkit.failure().apply(message);
  }

  /** Gives up the acquisitions under way, and answers whether this owner still had the lease. */
  public CompletionStage<Boolean> release() {
    List<CompletableFuture<Boolean>> givenUp;
    CompletionStage<Boolean> released;
    synchronized (this) {
      calls.incrementAndGet();
      givenUp = List.copyOf(unanswered);
      unanswered.clear();
      released = inTurn(this::releaseHeld);
      last = released;
    }
    // Now, and not when the replicas have answered: an actor could take that for a later answer.
    givenUp.forEach(answer -> answer.complete(false));
    return released;
  }

  private synchronized CompletionStage<Boolean> releaseHeld() {
    Optional<HeldLock> former = held;
    held = Optional.empty();
    return former.isPresent()
        ? former.get().release().exceptionally(this::fail)
        : CompletableFuture.completedFuture(false);
  }

  private boolean fail(Throwable failure) {
    throw leaseException(failure);
  }

  public synchronized boolean isHeld() {
    return held.filter(HeldLock::isHeld).isPresent();
  }

  /** The fencing token, if the lease is held. */
  public synchronized OptionalLong token() {
    return held.filter(HeldLock::isHeld).stream().mapToLong(HeldLock::token).findFirst();
  }
}
