package synod.server.pubsub;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import synod.commands.usage.Trait;
import synod.commands.usage.Usage.Kind;
import synod.heap.Account;
import synod.heap.Accounts;
import synod.paxos.Message.Backlog;
import synod.paxos.Message.Backlog.Length;
import synod.server.call.Call;
import synod.server.call.Connection;
import synod.server.call.Hold;
import synod.server.pubsub.MessageQueue.Message;
import synod.transport.ClientScheduler;
import synod.transport.EventLoop;

/**
 * Hands messages to their subscribers in time slices. A slot may have thousands of messages, and
 * each of them thousands of subscribers.
 *
 * <ol>
 *   <li>A message takes memory here once, but in the queue of each of its subscribers. So after a
 *       <em>round</em> of messages, the next one waits until the subscribers have written theirs. A
 *       subscriber whose client does not read is not awaited.
 *   <li>While messages wait here, their {@link Publishers} are slowed.
 *   <li>A change of subscriptions, and a subscriber's {@code PING}, {@code QUIT} or {@code RESET},
 *       is held until the messages before it have been handed over. So a client gets the messages
 *       that were applied between its {@code SUBSCRIBE} and its {@code UNSUBSCRIBE}, and its rights
 *       are checked only when the request runs.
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
  private final Publishers publishers;
  private Deque<Step> steps = new ArrayDeque<>();
  private long queuedBytes;

  /** The number of steps that have left the queue. */
  private long done;

  /** The subscribers whose messages wait only for a time slice. */
  private int writers;

  /** The memory that the subscribers' queues have taken since there was no such subscriber. */
  private long roundBytes;

  /** The collector frees the marks of closed connections, even if the queue is never empty. */
  private final Map<Connection, Mark> marks = new WeakHashMap<>();

  /** Finds the receivers of a message at the time of its hand-over. */
  interface Delivery {
    void forEach(BiConsumer<Subscriptions, Message> receiver);
  }

  private record Step(long slot, long bytes, Delivery delivery) {}

  private record Mark(long setAt, long step) {}

  public FanOut(
      ClientScheduler scheduler, EventLoop loop, Accounts accounts, Publishers publishers) {
    this.scheduler = scheduler;
    this.job = scheduler.newSharedJob(this::runSlice);
    this.loop = loop;
    this.accounts = accounts;
    this.publishers = publishers;
  }

  Publishers publishers() {
    return publishers;
  }

  /**
   * Queues the delivery of a message of this size. Some messages have no publisher that could be
   * slowed, such as those of a replica that catches up. If they fill the memory, the oldest are
   * dropped, and their subscribers are disconnected.
   */
  void deliver(long bytes, Delivery delivery) {
    add(bytes + MessageQueue.OVERHEAD, delivery);
    while (queuedBytes > accounts.size() - accounts.size() / 4 && steps.size() > 1) {
      Set<Subscriptions> missed = new LinkedHashSet<>();
      runNext((client, message) -> missed.add(client));
      missed.forEach(client -> client.drop("more messages wait than the replica's memory holds"));
    }
  }

  /** Adds 1 or -1 to the subscribers whose messages wait only for a time slice. */
  void countWriters(int more) {
    writers += more;
    if (writers == 0) {
      roundBytes = 0;
      if (!steps.isEmpty()) {
        job.requestLater();
      }
    }
  }

  private boolean isRoundOver() {
    return writers > 0 && roundBytes >= roundLimit();
  }

  private long roundLimit() {
    return Math.min(MAX_ROUND_BYTES, accounts.own(Account.MESSAGES) / 2);
  }

  @Override
  public boolean admits(Call call) {
    if (steps.isEmpty()) {
      return true;
    }
    Connection connection = call.connection();
    if (call.has(Trait.SUBSCRIBES)
        || (call.has(Trait.FOR_SUBSCRIBERS) && connection.isSubscriber())) {
      return hasPassed(call);
    }
    if (call.kind() != Kind.LOCAL) {
      marks.remove(connection); // the requests behind it follow the messages that it publishes
    }
    return true;
  }

  /** One mark serves all requests that had arrived, or a pipeline would wait for each of them. */
  private boolean hasPassed(Call call) {
    Connection connection = call.connection();
    Mark mark = marks.get(connection);
    if (mark != null && call.arrivedAt() - mark.setAt() <= 0) {
      return done >= mark.step();
    }
    add(0, receiver -> connection.wake());
    marks.put(connection, new Mark(loop.now(), done + steps.size()));
    return false;
  }

  private void add(long bytes, Delivery delivery) {
    accounts.add(Account.MESSAGES, bytes);
    queuedBytes += bytes;
    steps.add(new Step(publishers.slot(), bytes, delivery));
    if (steps.size() == 1) {
      loop.post(job::request);
    }
  }

  private void runSlice() {
    boolean hasTime = true;
    while (hasTime && !steps.isEmpty() && !isRoundOver()) {
      runNext(Subscriptions::deliver);
      hasTime = !scheduler.isSliceOver();
    }
    if (steps.isEmpty()) {
      steps = new ArrayDeque<>(); // an emptied queue keeps its size
      publishers.progressed(new Backlog(publishers.slot(), Length.EMPTY));
      return;
    }
    if (!isRoundOver()) {
      job.requestLater();
    }
    Length length = queuedBytes > 2 * roundLimit() ? Length.LONG : Length.SHORT;
    publishers.progressed(new Backlog(steps.element().slot() - 1, length));
  }

  private void runNext(BiConsumer<Subscriptions, Message> receiver) {
    Step step = steps.remove();
    done++;
    if (steps.isEmpty() && !marks.isEmpty()) {
      marks.clear();
    }
    accounts.add(Account.MESSAGES, -step.bytes());
    queuedBytes -= step.bytes();
    long before = accounts.used(Account.MESSAGES);
    try {
      step.delivery().forEach(receiver);
    } catch (RuntimeException fault) {
      LOG.error("an internal error while clients get their messages, please report it", fault);
    }
    roundBytes += Math.max(0, accounts.used(Account.MESSAGES) - before);
  }
}
