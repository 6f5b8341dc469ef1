package synod.waiting;

import java.util.Comparator;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import synod.commands.Reply;
import synod.store.log.Outcome;
import synod.store.log.ReplyCodec;

/**
 * Limits how many attempts of blocked clients are in flight to the log. The others wait here, in
 * the order in which their clients arrived. So a repeated attempt does not lose its place.
 *
 * <p>A slot gives out only a few large elements. If all attempts were sent at once, the last ones
 * would pass their deadline, and the store does not keep a large answer for a client that has given
 * up. Three rules size the window:
 *
 * <ol>
 *   <li>It holds about {@link #MAX_BYTES} of elements at most, by their mean size in the key.
 *   <li>The mean is only an estimate, so the window exceeds {@link #FIRST_SIZE} only while replies
 *       are small.
 *   <li>It shrinks while large replies are slow. If a full window took the log longer than {@link
 *       Deliveries#LATEST_REPLY_MS}, each pop would come too late, and be repeated for ever.
 * </ol>
 */
final class AttemptWindow {
  static final int FIRST_SIZE = 128;
  static final int MAX_BYTES = 32 << 20;
  private static final int SMALL_REPLY = 16 << 10;
  private static final long SLOW_MS = Deliveries.LATEST_REPLY_MS / 4;

  private final Queue<Waiter> queued =
      new PriorityQueue<>(Comparator.comparingLong(waiter -> waiter.arrival));
  private int size = FIRST_SIZE;
  private int inFlight;

  /** Whether a new attempt can be sent at once. */
  boolean isOpen() {
    return inFlight < size && queued.isEmpty();
  }

  /** Whether an attempt that can wait may be sent. A quarter stays free for the others. */
  boolean hasSpareCapacity() {
    return inFlight < size - size / 4 && queued.isEmpty();
  }

  void add(Waiter waiter) {
    waiter.isQueued = true;
    queued.add(waiter);
  }

  /** Removes the attempt of the client that has waited longest, if the window allows to send it. */
  Optional<Waiter> next() {
    if (inFlight >= size || queued.isEmpty()) {
      return Optional.empty();
    }
    Waiter oldest = queued.remove();
    oldest.isQueued = false;
    return Optional.of(oldest);
  }

  /** Counts an attempt that is expected to bring an element of so many bytes. */
  void sent(long bytes) {
    inFlight++;
    size = (int) Math.min(size, 1 + MAX_BYTES / Math.max(1, bytes));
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
