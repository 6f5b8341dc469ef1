package synod.client;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import synod.client.core.Request;

/**
 * Holds back any number of processes from the moment it is set until it is removed. It has no
 * owner: any client can remove it, and it stays set if the client that has set it dies.
 */
public final class Barrier {
  private static final String VALUE = "barrier";

  /** Any time will do, since the same transaction removes it. */
  private static final long LOCK_MS = 60_000;

  private final Context context;
  private final String name;

  Barrier(Context context, String name) {
    this.context = context;
    this.name = name;
  }

  /** Sets the barrier. If it is set already, nothing changes for its waiters. */
  public CompletableFuture<Void> set() {
    // The key is a lock without an expiry, because a cache would evict an ordinary key.
    return context.ask(
        (core, listener) ->
            core.submit(
                Request.command(
                    Request.transaction(
                        Request.words("SYNOD", "LOCK", name, VALUE, "PX", LOCK_MS),
                        Request.words("GETEX", name, "PERSIST")),
                    outcome -> listener.accept(outcome.ofAllCommands()))),
        _ -> null);
  }

  /** Removes the barrier, and so ends all waits for it. Returns whether it was set. */
  public CompletableFuture<Boolean> remove() {
    return context.command(Request.words("DEL", name), count -> count.equals(1L));
  }

  /**
   * Waits until the barrier is not set. A removal ends the wait even if the barrier is set again at
   * once, or while this client is cut off.
   *
   * <p>The wait continues during an outage. It fails only if the client is closed, or for a mistake
   * such as a missing permission. To give up, cancel the future.
   */
  public CompletableFuture<Void> await() {
    return await(Long.MAX_VALUE, _ -> null);
  }

  /**
   * Waits like {@link #await()}, but only until the timeout. Even with a shorter timeout, it waits
   * up to a second for the store to answer whether the barrier is set.
   *
   * @return false if the time is over
   */
  public CompletableFuture<Boolean> await(Duration timeout) {
    return await(TimeUnit.NANOSECONDS.convert(timeout), Boolean.class::cast);
  }

  private <T> CompletableFuture<T> await(long nanos, Function<Object, T> conversion) {
    return WaitFuture.of(
        context,
        (core, listener) -> core.recipes().awaitRemoval(name, listener).endingAfter(nanos)::giveUp,
        conversion);
  }
}
