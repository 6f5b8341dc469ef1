package synod.paxos.proposer;

import java.util.ArrayDeque;
import synod.base.Bytes;

/** Commands that wait for a slot, in the order in which they came, within a bound in bytes. */
final class CommandQueue {
  private final ArrayDeque<Bytes> waiting = new ArrayDeque<>();
  private final int bound;
  private int bytes;
  private long added;

  CommandQueue(int bound) {
    this.bound = bound;
  }

  /**
   * Queues the commands if they fit, and returns whether they do. An empty queue takes one element
   * of any size. An element without commands is not queued, since the bound would not limit it.
   */
  boolean offer(Bytes commands) {
    if (commands.size() == 0) {
      return true;
    }
    if (!waiting.isEmpty() && commands.size() > bound - bytes) {
      return false;
    }
    waiting.add(commands);
    added++;
    bytes += commands.size();
    return true;
  }

  boolean isEmpty() {
    return waiting.isEmpty();
  }

  int bytes() {
    return bytes;
  }

  /** The number of elements that were ever queued. */
  long added() {
    return added;
  }

  /** The number of elements that have left the queue. They leave in the order of their arrival. */
  long removed() {
    return added - waiting.size();
  }

  void clear() {
    waiting.clear();
    bytes = 0;
  }

  /**
   * Removes and concatenates the oldest entries that fit in {@code limit} bytes, but at least one.
   */
  Bytes take(int limit) {
    Bytes head = waiting.remove();
    if (waiting.isEmpty()) {
      bytes = 0;
      return head;
    }
    int total = head.size();
    int count = 0;
    for (Bytes next : waiting) {
      if (next.size() > limit - total) {
        break;
      }
      total += next.size();
      count++;
    }
    bytes -= total;
    return count == 0 ? head : join(head, count, total);
  }

  private Bytes join(Bytes head, int more, int total) {
    byte[] joined = new byte[total];
    System.arraycopy(head.array(), 0, joined, 0, head.size());
    int at = head.size();
    for (int i = 0; i < more; i++) {
      Bytes next = waiting.remove();
      System.arraycopy(next.array(), 0, joined, at, next.size());
      at += next.size();
    }
    return Bytes.of(joined);
  }
}
