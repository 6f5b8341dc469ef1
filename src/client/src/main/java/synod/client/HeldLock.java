package synod.client;

import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import synod.client.core.Ownership;
import synod.client.host.ClientFuture;

/**
 * An acquired lock. The client renews it until {@link #release}.
 *
 * <p>A lock can expire while the owner's machine is suspended. The client cannot tell a suspend
 * from a wall clock that was set forward. So after a clock jump, it asks the replicas at once
 * whether it still holds the lock. Without a reply, the lock is lost after a second, or when its
 * time to live has passed on the monotonic clock.
 *
 * <p>An owner that was paused can only know afterwards that it has lost the lock. So pass {@link
 * #token} to the resource that the lock protects, and let it refuse a token that is lower than one
 * it has seen. A {@link Semaphore} and a {@link FencedReadWriteLock} have rules of their own.
 */
public final class HeldLock implements AutoCloseable {
  private final Context context;
  private final Ownership ownership;
  private volatile boolean wasUsed;

  /** Takes effect before the client's thread has seen the end. */
  private volatile boolean hasEnded;

  private volatile Optional<Supplier<CompletableFuture<Boolean>>> resignation = Optional.empty();

  HeldLock(Context context, Ownership ownership) {
    this.context = context;
    this.ownership = ownership;
  }

  /**
   * The fencing token. It is greater than the tokens of all earlier owners. A restore from a backup
   * continues above the lost tokens if its clock is right, and if it can see how far an import or
   * {@code SYNOD FENCE} has raised them. Otherwise the operator must name the highest token.
   */
  public long token() {
    wasUsed = true;
    return ownership.token();
  }

  /**
   * The key that the store has granted: the name of a plain lock, or {@code name/1} for the first
   * permit of a semaphore. A resource compares only the {@linkplain #token tokens} of one permit.
   */
  public String key() {
    wasUsed = true;
    return ownership.name();
  }

  /**
   * Whether the lock is certainly held at this moment. Sends nothing and never blocks. The time to
   * live counts from when the client sent the last confirmed request.
   */
  public boolean isHeld() {
    wasUsed = true;
    return remaining() > 0;
  }

  /**
   * Runs a task once if the lock is lost before it is released; at once if it is lost already. The
   * lock also counts as lost when the client is closed. The task gets a thread of its own, so no
   * other callback delays it.
   */
  public void onLost(Runnable task) {
    Objects.requireNonNull(task);
    wasUsed = true;
    context.host.post(core -> ownership.onLost(() -> context.reportLoss(task)));
  }

  /**
   * Releases the lock. For the leadership of a task, see {@link Election#whileLeading}.
   *
   * @return whether this owner still had it
   */
  public CompletableFuture<Boolean> release() {
    wasUsed = true;
    return resignation.map(Supplier::get).orElseGet(this::unlock);
  }

  /** Releases the lock without waiting for the answer. */
  @Override
  @SuppressWarnings("FutureReturnValueIgnored") // without an answer, the lock expires
  public void close() {
    release();
  }

  /** From now on, {@link #release} calls this function instead of {@link #unlock}. */
  void releaseThrough(Supplier<CompletableFuture<Boolean>> function) {
    resignation = Optional.of(function);
  }

  /** Whether the lock is held, and the application has called none of its methods. */
  boolean isIdle() {
    return !wasUsed && remaining() > 0;
  }

  String name() {
    return ownership.name();
  }

  String owner() {
    return ownership.owner();
  }

  /** Stops the renewals without reporting a loss. */
  void stopRenewing() {
    hasEnded = true;
    context.host.post(core -> ownership.stop());
  }

  ClientFuture<Boolean> unlock() {
    hasEnded = true;
    return context.ask((core, listener) -> ownership.release(listener), reply -> reply.equals(1L));
  }

  /** Counts the lock as lost, and lets it expire. */
  void abandon() {
    hasEnded = true;
    context.host.post(core -> ownership.lose());
  }

  /** How long the lock is certainly still held, in nanoseconds. */
  long remaining() {
    return hasEnded ? 0 : ownership.remainingAt(context.host.now());
  }

  /** In nanoseconds. */
  long timeToLive() {
    return ownership.timeToLive();
  }
}
