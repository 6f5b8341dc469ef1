package synod.client;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;

/**
 * A number of permits, each of which has one owner at a time. A permit is a {@link Lock}, and all
 * that is said there holds for it too.
 */
@SuppressWarnings("FutureReturnValueIgnored") // the waiter completes the result
public final class Semaphore {
  private final SynodClient client;
  private final RequestSender sender;
  private final String prefix;
  private final List<Lock> permits;

  /**
   * Creates a semaphore.
   *
   * @param prefix of the names of its locks, and of nothing else
   */
  Semaphore(SynodClient client, RequestSender sender, String prefix, List<Lock> permits) {
    if (permits.isEmpty()) {
      throw new IllegalArgumentException("a semaphore has one permit or more");
    }
    this.client = client;
    this.sender = sender;
    this.prefix = prefix;
    this.permits = permits;
  }

  /** Takes a permit if one is free. To give up, cancel the future. */
  public CompletableFuture<Optional<HeldLock>> tryAcquire() {
    return client.outcome(attempt());
  }

  /**
   * Waits for a permit. It is told when one becomes free, and does not poll. Any of the waiters may
   * get that permit. To give up, cancel the future.
   */
  public CompletableFuture<HeldLock> acquire() {
    LockFuture<HeldLock> result = client.awaitedLock();
    LockWaiter.Target anyPermit =
        new LockWaiter.Target() {
          @Override
          public CompletableFuture<LockWaiter.Answer> ask() {
            return attempt();
          }

          @Override
          public Watch watch(WatchListener listener) {
            return client.watch(prefix, listener);
          }
        };
    new LockWaiter(client, result, anyPermit).begin();
    return result;
  }

  private CompletableFuture<LockWaiter.Answer> attempt() {
    List<Object> request = new ArrayList<>(List.of("MGET"));
    permits.forEach(permit -> request.add(permit.name()));
    return sender
        .query(request.toArray())
        .reply
        .thenCompose(owners -> attempt(free((List<?>) owners)));
  }

  /** In a random order, so that clients that were told at once do not want the same permit. */
  private Queue<Lock> free(List<?> owners) {
    List<Lock> free = new ArrayList<>();
    for (int i = 0; i < permits.size(); i++) {
      if (owners.get(i).equals(RespSocket.NIL)) {
        free.add(permits.get(i));
      }
    }
    Collections.shuffle(free);
    return new ArrayDeque<>(free);
  }

  /** Another client may be faster, so it tries one after the other. */
  private CompletableFuture<LockWaiter.Answer> attempt(Queue<Lock> free) {
    if (free.isEmpty()) {
      long waitMs = permits.get(0).timeToLive().toMillis();
      return CompletableFuture.completedFuture(new LockWaiter.Answer(Optional.empty(), waitMs));
    }
    return free.remove()
        .attempt()
        .thenCompose(
            answer ->
                answer.lock().isPresent()
                    ? CompletableFuture.completedFuture(answer)
                    : attempt(free));
  }
}
