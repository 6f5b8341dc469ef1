package synod.client;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * A distributed semaphore. Each permit is a {@link Lock}, with the same rules for ownership and
 * cancellation. The waiters of all clients get permits in the order of their requests.
 *
 * <p>Valid holders have different fencing tokens. So the protected resource remembers the highest
 * token for each {@link HeldLock#key}, and refuses a lower one with that key.
 */
public final class Semaphore {
  private final Lock permit;

  Semaphore(Lock permit) {
    this.permit = permit;
  }

  /** Takes a permit if one is free. To give up, cancel the future. */
  public CompletableFuture<Optional<HeldLock>> tryAcquire() {
    return permit.tryAcquire();
  }

  /** Waits for a permit until the timeout, like {@link Lock#tryAcquire(Duration)}. */
  public CompletableFuture<Optional<HeldLock>> tryAcquire(Duration timeout) {
    return permit.tryAcquire(timeout);
  }

  /** Waits for a permit, like {@link Lock#acquire}. To give up, cancel the future. */
  public CompletableFuture<HeldLock> acquire() {
    return permit.acquire();
  }
}
