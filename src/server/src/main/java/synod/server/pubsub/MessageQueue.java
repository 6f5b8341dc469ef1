package synod.server.pubsub;

import java.util.ArrayDeque;
import java.util.Deque;
import synod.commands.Reply;
import synod.heap.Account;
import synod.heap.ClientMemory;
import synod.heap.SharedBytes;

/**
 * The messages for one client. The memory of each counts until it is written, and only once for all
 * clients.
 */
final class MessageQueue {
  /** The memory of a message besides its bytes. */
  static final int OVERHEAD = 256;

  /** A queue keeps its size when it is emptied, so one that has been longer is replaced. */
  private static final int SHORT = 256;

  private final ClientMemory memory;
  private final Deque<Message> taken = new ArrayDeque<>(1);
  private Deque<Message> waiting = new ArrayDeque<>(1);
  private boolean hasGrown;
  private long bytes;

  /** {@code version}: of the change that the message reports, or 0. */
  record Message(Reply reply, SharedBytes bytes, long version) {}

  MessageQueue(ClientMemory memory) {
    this.memory = memory;
  }

  long bytes() {
    return bytes;
  }

  /** While memory is plentiful, a message counts as on the wire, with an eighth of its overhead. */
  boolean isFull() {
    long discounted = memory.accounts().hasCapacity(Account.MESSAGES, 0) ? waiting.size() : 0;
    return bytes - discounted * (OVERHEAD - OVERHEAD / 8) > memory.accounts().ceiling();
  }

  boolean isEmpty() {
    return waiting.isEmpty();
  }

  Message first() {
    return waiting.element();
  }

  void add(Message message) {
    waiting.add(message);
    hasGrown |= waiting.size() > SHORT;
    bytes += message.bytes().size();
    memory.join(message.bytes());
  }

  Message last() {
    return waiting.getLast();
  }

  Message removeLast() {
    Message message = waiting.removeLast();
    bytes -= message.bytes().size();
    memory.leave(message.bytes());
    return message;
  }

  Reply take() {
    taken.add(waiting.remove());
    if (hasGrown && waiting.isEmpty()) {
      waiting = new ArrayDeque<>(1);
      hasGrown = false;
    }
    return taken.getLast().reply();
  }

  /** The messages that were taken are no longer in memory. */
  void written() {
    written(taken.size());
  }

  /** The same for the oldest of them. */
  void written(int count) {
    for (int left = Math.min(count, taken.size()); left > 0; left--) {
      Message message = taken.remove();
      bytes -= message.bytes().size();
      memory.leave(message.bytes());
    }
  }

  void clear() {
    for (written(); !isEmpty(); written()) {
      take();
    }
  }
}
