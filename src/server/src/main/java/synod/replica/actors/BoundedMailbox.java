package synod.replica.actors;

import akka.actor.ActorRef;
import akka.actor.ActorSystem;
import akka.dispatch.Envelope;
import akka.dispatch.MailboxType;
import akka.dispatch.MessageQueue;
import akka.dispatch.ProducesMessageQueue;
import com.typesafe.config.Config;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import scala.Option;
import synod.paxos.Batch;
import synod.paxos.Message;
import synod.replica.hosting.ControlMessage;
import synod.replica.hosting.Payload;
import synod.replica.remote.Sealed;

/**
 * The mailbox of the roles and of the gateway, bounded in bytes. Beyond the bound it drops messages
 * of other replicas, which send them again (rule 8). A replica whose disk hangs therefore does not
 * fill its memory with slots that the others choose.
 *
 * <ol>
 *   <li>It never drops a {@link ControlMessage}: ticks and client requests are bounded by their
 *       sender. Nor does it drop messages between roles of this replica, except {@link
 *       Message.Journaled} and {@link Message.Proposed}. These carry batches, which the journal or
 *       the peers still hold.
 *   <li>A mailbox that is at most half full takes one message of any size, so a steady flow of
 *       small ones cannot keep a large slot out. Nor does that one keep the small ones out.
 *   <li>A trace records dropped messages, except those of an election, which carry no identity.
 * </ol>
 */
public final class BoundedMailbox
    implements MailboxType, ProducesMessageQueue<BoundedMailbox.ByteBoundedQueue> {
  /** Memory for a message beside its payload: the object, its envelopes, its node in the queue. */
  static final int MESSAGE_OVERHEAD = 200;

  private final long bound;

  /** Called by Akka, by reflection. */
  public BoundedMailbox(ActorSystem.Settings settings, Config config) {
    this.bound = config.getBytes("bound");
  }

  @Override
  public MessageQueue create(Option<ActorRef> owner, Option<ActorSystem> system) {
    return new ByteBoundedQueue(bound);
  }

  /** A queue that counts the bytes of its messages. */
  static class ByteBoundedQueue implements MessageQueue {
    private final Queue<Envelope> queue = new ConcurrentLinkedQueue<>();
    private final AtomicLong bytes = new AtomicLong();

    /** The part of {@link #bytes} in large messages. */
    private final AtomicLong largeBytes = new AtomicLong();

    private final long bound;

    ByteBoundedQueue(long bound) {
      this.bound = bound;
    }

    @Override
    public void enqueue(ActorRef receiver, Envelope handle) {
      long size = size(handle.message());
      long before = bytes.getAndAdd(size) - (isLarge(size) ? 0 : largeBytes.get());
      if (before > bound / 2 && before + size > bound && mayDrop(handle.message())) {
        bytes.addAndGet(-size);
        recordDrop(handle.message());
      } else {
        countLarge(size, 1);
        queue.add(handle);
      }
    }

    private boolean isLarge(long size) {
      return size > bound / 2 && Batch.isLarge(size);
    }

    private void countLarge(long size, int sign) {
      if (isLarge(size)) {
        largeBytes.addAndGet(sign * size);
      }
    }

    private static void recordDrop(Object dropped) {
      if (dropped instanceof ControlMessage.Traced<?> traced) {
        traced.trace().dropped(traced);
      }
    }

    /** The next message, which stays in the queue. */
    @Nullable Envelope peek() {
      return queue.peek();
    }

    @Override
    public @Nullable Envelope dequeue() {
      return take();
    }

    private @Nullable Envelope take() {
      Envelope next = queue.poll();
      if (next != null) {
        long size = size(next.message());
        bytes.addAndGet(-size);
        countLarge(size, -1);
      }
      return next;
    }

    @Override
    public int numberOfMessages() {
      return queue.size();
    }

    @Override
    public boolean hasMessages() {
      return !queue.isEmpty();
    }

    /**
     * Refuses the client requests that are still in the queue. Akka calls it when the actor has
     * stopped.
     */
    @Override
    public void cleanUp(ActorRef owner, MessageQueue deadLetters) {
      for (Envelope next = take(); next != null; next = take()) {
        if (next.message() instanceof ControlMessage.Requests requests) {
          requests.gathered().refuseAll();
        }
      }
    }

    private static long size(Object message) {
      Object content = message instanceof Sealed<?> sealed ? sealed.envelope() : untraced(message);
      return content instanceof synod.paxos.Envelope<?> envelope
          ? MESSAGE_OVERHEAD + Payload.of(envelope.message())
          : 0;
    }

    private static boolean mayDrop(Object message) {
      boolean local =
          untraced(message) instanceof synod.paxos.Envelope<?> envelope
              && envelope.message() instanceof Message.Local
              && !(envelope.message() instanceof Message.Journaled)
              && !(envelope.message() instanceof Message.Proposed);
      return !local && !(untraced(message) instanceof ControlMessage<?>);
    }
  }

  static Object untraced(Object message) {
    return message instanceof ControlMessage.Traced<?> traced ? traced.envelope() : message;
  }
}
