package synod.gateway;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Limits how many messages with commands may be in flight. There is no limit until a message is
 * lost or refused. Then the limit is one, plus one for each answered message (slow start: Jacobson,
 * Congestion Avoidance and Control, 1988, section 1).
 *
 * <p>Commands take effect in order, so a message that overtakes a repeated one is wasted. Without
 * the limit, a leader with a short queue, or a network that reorders messages, would receive all
 * commands again and again and accept only a few each time. So would slots that defer commands with
 * large answers.
 */
final class CongestionWindow {
  /** Once the window has grown to this size, it no longer limits sending. */
  private static final int UNLIMITED = 64;

  /** The number of the last command in each message that is in flight. */
  private final Deque<Long> inFlight = new ArrayDeque<>();

  private int size = UNLIMITED;

  void restart() {
    inFlight.clear();
    size = 1;
  }

  /**
   * Stops sending until the {@link #restart}, or until command number {@code last} is answered
   * after all. The leader has refused a message, so later ones would be wasted.
   */
  void closeUntil(long last) {
    restart();
    sent(last);
  }

  boolean maySend() {
    return size == UNLIMITED || inFlight.size() < size;
  }

  /** Counts a message whose last command has this number. */
  void sent(long last) {
    if (size < UNLIMITED) {
      inFlight.add(last);
    }
  }

  /** Records that all commands below this number are answered. */
  void answeredBelow(long number) {
    while (size < UNLIMITED && !inFlight.isEmpty() && inFlight.element() < number) {
      inFlight.remove();
      size++;
    }
  }
}
