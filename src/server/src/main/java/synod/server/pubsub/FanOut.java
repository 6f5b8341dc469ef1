package synod.server.pubsub;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import synod.commands.Topic;
import synod.commands.usage.Trait;
import synod.commands.usage.Usage.Kind;
import synod.heap.Account;
import synod.heap.Accounts;
import synod.server.call.Call;
import synod.server.call.Connection;
import synod.server.call.Hold;
import synod.server.call.WaitReason;
import synod.server.pubsub.MessageQueue.Message;
import synod.transport.ClientScheduler;
import synod.transport.EventLoop;

/**
 * Hands messages to their subscribers in time slices. A slot may have thousands of messages, and
 * each of them thousands of subscribers.
 *
 * <pre>
 *   arrived --(match the topics)--> matched --(in rounds)--> the queues of the subscribers
 * </pre>
 *
 * <ol>
 *   <li>A message takes memory here once, but in the queue of each of its subscribers. So after a
 *       <em>round</em> of messages, the next one waits until the subscribers have written theirs. A
 *       subscriber whose client does not read is not awaited.
 *   <li>If matched messages pile up, {@link BacklogReports} slows their publishers.
 *   <li>A change of subscriptions, and a subscriber's {@code PING}, {@code QUIT} or {@code RESET},
 *       is held until the earlier messages of its topics have been handed over. So a client gets
 *       the messages that were applied between its {@code SUBSCRIBE} and its {@code UNSUBSCRIBE},
 *       and its rights are checked only when the request runs. A client for which no message waits
 *       is not held, and skips the earlier messages of its new topics.
 * </ol>
 */
public final class FanOut implements Hold {
  private static final Logger LOG = LoggerFactory.getLogger(FanOut.class);

  /** With 2,000 subscribers, a round then has 250 short messages: one write to each socket. */
  private static final long MAX_ROUND_BYTES = 4 << 20;

  private final ClientScheduler scheduler;
  private final ClientScheduler.Job job;
  private final EventLoop loop;
  private final Accounts accounts;
  private final BacklogReports reports;
  private final Topics topics = new Topics();
  private Deque<Arrived> arrived = new ArrayDeque<>();
  private Deque<Matched> matched = new ArrayDeque<>();
  private long queuedBytes;

  /** The number of the next message that is matched. */
  private long nextNumber;

  /** The number of matched messages for each topic that has any. */
  private final Map<Topic, Integer> pending = new HashMap<>();

  /** The subscribers whose messages wait only for a time slice. */
  private int writers;

  /** The memory that the subscribers' queues have taken since there was no such subscriber. */
  private long roundBytes;

  /** The collector frees the marks of closed connections, even if the queue is never empty. */
  private final Map<Connection, Mark> marks = new WeakHashMap<>();

  private sealed interface Arrived {
    long slot();
  }

  private sealed interface Matched {
    long slot();
  }

  private record Unmatched(long slot, long bytes, Supplier<Delivery> match) implements Arrived {}

  private record Ready(long slot, long number, Delivery delivery) implements Matched {}

  /** Travels through both queues behind the messages that a request may have to wait for. */
  private record Marker(long slot, Connection connection, Mark mark) implements Arrived, Matched {}

  private static final class Mark {
    private final long setAt;
    private boolean isMatched;
    private boolean isHandedOver;

    Mark(long setAt) {
      this.setAt = setAt;
    }
  }

  public FanOut(
      ClientScheduler scheduler, EventLoop loop, Accounts accounts, BacklogReports reports) {
    this.scheduler = scheduler;
    this.job = scheduler.newSharedJob(this::runSlice);
    this.loop = loop;
    this.accounts = accounts;
    this.reports = reports;
  }

  Topics topics() {
    return topics;
  }

  Publishers publishers() {
    return reports.publishers();
  }

  /**
   * Queues a message of this size. Some messages have no publisher that could be slowed, such as
   * those of a replica that catches up. If they fill the memory, the oldest are dropped, and their
   * subscribers are disconnected.
   */
  void deliver(long bytes, Supplier<Delivery> match) {
    count(bytes + MessageQueue.OVERHEAD);
    add(new Unmatched(reports.slot(), bytes + MessageQueue.OVERHEAD, match));
    while (queuedBytes > accounts.size() - accounts.size() / 4 && size() > 1) {
      if (arrived.size() > 1) {
        matchNext(); // it frees the memory of a message without subscribers
      } else {
        Set<Subscriptions> missed = new LinkedHashSet<>();
        handOverNext((client, message) -> missed.add(client));
        missed.forEach(client -> client.drop("more messages wait than the replica's memory holds"));
      }
    }
  }

  /** Hands a message over at once, ahead of those that wait. */
  void deliverNow(Delivery delivery) {
    handOver(delivery, nextNumber, Subscriptions::deliver);
  }

  /** Adds 1 or -1 to the subscribers whose messages wait only for a time slice. */
  void countWriters(int more) {
    writers += more;
    if (writers == 0) {
      roundBytes = 0;
      if (!matched.isEmpty()) {
        job.requestLater();
      }
    }
  }

  // ---------------------------------------------------------------- requests

  @Override
  public WaitReason reasonToWait(Call call) {
    return admits(call) ? WaitReason.NONE : WaitReason.SHORT_HOLD;
  }

  private boolean admits(Call call) {
    if (size() == 0) {
      return true;
    }
    Connection connection = call.connection();
    // All commands below SYNOD are for subscribers, but none of them promises earlier messages.
    boolean followsMessages = call.has(Trait.FOR_SUBSCRIBERS) && !call.is(0, "synod");
    if (followsMessages && (call.has(Trait.SUBSCRIBES) || connection.isSubscriber())) {
      Mark mark = markOf(call);
      if (mark.isMatched && !connection.subscriptions().hasAnyOf(pending.keySet())) {
        connection.subscriptions().skipMessagesBelow(nextNumber);
        return true;
      }
      return mark.isHandedOver;
    }
    if (call.kind() != Kind.LOCAL) {
      marks.remove(connection); // the requests behind it follow the messages that it publishes
    }
    return true;
  }

  /** One mark serves all requests that had arrived, or a pipeline would wait for each of them. */
  private Mark markOf(Call call) {
    Mark mark = marks.get(call.connection());
    if (mark == null || call.arrivedAt() - mark.setAt > 0) {
      mark = new Mark(loop.now());
      marks.put(call.connection(), mark);
      add(new Marker(reports.slot(), call.connection(), mark));
    }
    return mark;
  }

  // ---------------------------------------------------------------- the queues

  private int size() {
    return arrived.size() + matched.size();
  }

  private void count(long bytes) {
    accounts.add(Account.MESSAGES, bytes);
    queuedBytes += bytes;
  }

  private void add(Arrived next) {
    arrived.add(next);
    if (arrived.size() == 1) {
      loop.post(job::request);
    }
  }

  private void runSlice() {
    for (boolean hasTime = true; hasTime && hasWork(); hasTime = !scheduler.isSliceOver()) {
      if (arrived.isEmpty()) {
        handOverNext(Subscriptions::deliver);
      } else {
        matchNext();
      }
    }
    if (hasWork()) {
      job.requestLater();
    } else if (size() == 0) {
      arrived = new ArrayDeque<>(); // an emptied queue keeps its size
      matched = new ArrayDeque<>();
      marks.clear();
    }
    reports.progressed(oldestSlot());
  }

  private boolean hasWork() {
    long round = Math.min(MAX_ROUND_BYTES, accounts.own(Account.MESSAGES) / 2);
    return !arrived.isEmpty() || (!matched.isEmpty() && (writers == 0 || roundBytes < round));
  }

  private OptionalLong oldestSlot() {
    if (!matched.isEmpty()) {
      return OptionalLong.of(matched.element().slot());
    }
    return arrived.isEmpty() ? OptionalLong.empty() : OptionalLong.of(arrived.element().slot());
  }

  private void matchNext() {
    Arrived next = arrived.remove();
    if (next instanceof Marker marker) {
      matched.add(marker);
      marker.mark().isMatched = true;
      marker.connection().wake();
    } else if (next instanceof Unmatched message) {
      count(-message.bytes());
      guard(() -> keep(message.slot(), message.match().get()));
    }
  }

  private void keep(long slot, Delivery delivery) {
    if (!delivery.parts().isEmpty()) {
      matched.add(new Ready(slot, nextNumber++, delivery));
      count(delivery, 1);
    }
  }

  private void count(Delivery delivery, int sign) {
    count(sign * delivery.bytes());
    reports.count(delivery, sign);
    for (Delivery.Part part : delivery.parts()) {
      pending.merge(
          part.topic(), sign, (before, more) -> before + more == 0 ? null : before + more);
    }
  }

  private void handOverNext(BiConsumer<Subscriptions, Message> receiver) {
    Matched next = matched.remove();
    if (next instanceof Marker marker) {
      marker.mark().isHandedOver = true;
      marker.connection().wake();
    } else if (next instanceof Ready message) {
      count(message.delivery(), -1);
      long before = accounts.used(Account.MESSAGES);
      guard(() -> handOver(message.delivery(), message.number(), receiver));
      roundBytes += Math.max(0, accounts.used(Account.MESSAGES) - before);
    }
  }

  private void handOver(
      Delivery delivery, long number, BiConsumer<Subscriptions, Message> receiver) {
    for (Delivery.Part part : delivery.parts()) {
      for (Subscriptions client : topics.of(part.topic())) {
        if (!client.skips(number) && delivery.mayKnow().test(client)) {
          receiver.accept(client, part.message());
        }
      }
    }
  }

  private static void guard(Runnable step) {
    try {
      step.run();
    } catch (RuntimeException fault) {
      LOG.error("an internal error while clients get their messages, please report it", fault);
    }
  }
}
