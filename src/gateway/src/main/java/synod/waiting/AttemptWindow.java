package synod.waiting;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import synod.commands.Reply;
import synod.store.log.Outcome;
import synod.store.log.ReplyCodec;

/**
 * Limits how many attempts of blocked clients are in flight to the log. The others wait here, in
 * their order.
 *
 * <p>A slot gives out only a few large elements. If all attempts were sent at once, the last ones
 * would pass their deadline, and the store does not keep a large answer for a client that has given
 * up. The size of an element is unknown in advance, so the window grows while replies are small. It
 * shrinks while large ones are slow: if a full window took the log longer than {@link
 * Deliveries#LATEST_REPLY_MS}, each pop would come too late, and be repeated for ever.
 */
final class AttemptWindow {
  static final int FIRST_SIZE = 128;
  private static final int SMALL_REPLY = 16 << 10;
  private static final long SLOW_MS = Deliveries.LATEST_REPLY_MS / 4;

  private final Deque<Waiter> queued = new ArrayDeque<>();
  private int size = FIRST_SIZE;
  private int inFlight;

  /** Whether a new attempt can be sent at once. */
  boolean isOpen() {
    return inFlight < size && queued.isEmpty();
  }

  void add(Waiter waiter) {
    waiter.isQueued = true;
    queued.add(waiter);
  }

  /** Removes the oldest attempt, if the window allows to send it. */
  Optional<Waiter> next() {
    if (inFlight >= size || queued.isEmpty()) {
      return Optional.empty();
    }
    Waiter oldest = queued.remove();
    oldest.isQueued = false;
    return Optional.of(oldest);
  }

  void sent() {
    inFlight++;
  }

  /**
   * Adjusts the window after an attempt. A large reply, a timeout or a refusal leaves it at {@link
   * #FIRST_SIZE} at most.
   *
   * @param ms how long the attempt was in flight
   * @param isFruitless the attempt got no element, so its reply says nothing about the size of
   *     elements
   */
  void answered(long ms, Outcome outcome, Reply reply, boolean isFruitless) {
    inFlight--;
    if (ReplyCodec.size(reply) > SMALL_REPLY) {
      size = Math.min(FIRST_SIZE, ms > SLOW_MS ? Math.max(1, size - 1) : size + 1);
    } else if (inFlight == 0) {
      size = FIRST_SIZE;
    } else if (!(outcome instanceof Outcome.Done)) {
      size = Math.min(FIRST_SIZE, size);
    } else if (!isFruitless && !queued.isEmpty()) {
      size++;
    }
  }
}
