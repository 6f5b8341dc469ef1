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
 * up. The size of an element is unknown in advance, so the window grows while replies are small.
 */
final class AttemptWindow {
  static final int FIRST_SIZE = 128;
  private static final int SMALL_REPLY = 16 << 10;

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
   * Adjusts the window after an attempt. A timeout or a refusal resets it, as a large reply does.
   *
   * @param isFruitless the attempt got no element, so its reply says nothing about the size of
   *     elements
   */
  void answered(Outcome outcome, Reply reply, boolean isFruitless) {
    inFlight--;
    boolean isSmall = outcome instanceof Outcome.Done && ReplyCodec.size(reply) <= SMALL_REPLY;
    if (!isSmall || inFlight == 0) {
      size = FIRST_SIZE;
    } else if (!isFruitless && !queued.isEmpty()) {
      size++;
    }
  }
}
