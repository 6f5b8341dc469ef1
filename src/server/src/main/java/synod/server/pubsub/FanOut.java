package synod.server.pubsub;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.WeakHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import synod.commands.usage.Trait;
import synod.commands.usage.Usage.Kind;
import synod.heap.Account;
import synod.heap.Accounts;
import synod.server.call.Call;
import synod.server.call.Connection;
import synod.server.call.Hold;
import synod.transport.ClientScheduler;
import synod.transport.EventLoop;

/**
 * Hands messages to their subscribers in time slices. A slot may have thousands of messages, and
 * each of them thousands of subscribers.
 *
 * <p>A subscription, and any request of a subscriber, is held until the messages before it have
 * been handed over. So a client gets the messages that were applied between its {@code SUBSCRIBE}
 * and its {@code UNSUBSCRIBE}, and its rights are checked only when the request runs.
 */
public final class FanOut implements Hold {
  private static final Logger LOG = LoggerFactory.getLogger(FanOut.class);

  private final ClientScheduler scheduler;
  private final ClientScheduler.Job job;
  private final EventLoop loop;
  private final Accounts accounts;
  private Deque<Step> steps = new ArrayDeque<>();

  /** The number of steps that have left the queue. */
  private long done;

  /** The collector frees the marks of closed connections, even if the queue is never empty. */
  private final Map<Connection, Mark> marks = new WeakHashMap<>();

  private record Step(long bytes, Runnable action) {}

  private record Mark(long setAt, long step) {}

  public FanOut(ClientScheduler scheduler, EventLoop loop, Accounts accounts) {
    this.scheduler = scheduler;
    this.job = scheduler.newSharedJob(this::runSlice);
    this.loop = loop;
    this.accounts = accounts;
  }

  /**
   * Queues the delivery of a message of this size. Without memory for it, the queue is emptied at
   * once: the subscribers' own queues can free memory, because they may close a connection.
   */
  void deliver(long bytes, Runnable delivery) {
    boolean fits = accounts.hasCapacity(Account.MESSAGES, bytes);
    add(new Step(bytes + MessageQueue.OVERHEAD, delivery));
    while (!fits && !steps.isEmpty()) {
      runNext();
    }
  }

  @Override
  public boolean admits(Call call) {
    if (steps.isEmpty()) {
      return true;
    }
    Connection connection = call.connection();
    boolean changesSubscriptions = call.has(Trait.SUBSCRIBES);
    boolean mayStart = !(changesSubscriptions || connection.isSubscriber()) || hasPassed(call);
    if (mayStart && !changesSubscriptions && call.kind() != Kind.LOCAL) {
      marks.remove(connection); // the requests behind it follow the messages that it publishes
    }
    return mayStart;
  }

  /** One mark serves all requests that had arrived, or a pipeline would wait for each of them. */
  private boolean hasPassed(Call call) {
    Connection connection = call.connection();
    Mark mark = marks.get(connection);
    if (mark != null && call.arrivedAt() - mark.setAt() <= 0) {
      return done >= mark.step();
    }
    add(new Step(0, connection::wake));
    marks.put(connection, new Mark(loop.now(), done + steps.size()));
    return false;
  }

  private void add(Step step) {
    accounts.add(Account.MESSAGES, step.bytes());
    steps.add(step);
    if (steps.size() == 1) {
      loop.post(job::request);
    }
  }

  private void runSlice() {
    while (!steps.isEmpty()) {
      runNext();
      if (scheduler.isSliceOver() && !steps.isEmpty()) {
        job.requestLater();
        return;
      }
    }
    steps = new ArrayDeque<>(); // an emptied queue keeps its size
  }

  private void runNext() {
    Step step = steps.remove();
    done++;
    if (steps.isEmpty() && !marks.isEmpty()) {
      marks.clear();
    }
    accounts.add(Account.MESSAGES, -step.bytes());
    try {
      step.action().run();
    } catch (RuntimeException fault) {
      LOG.error("an internal error while clients get their messages, please report it", fault);
    }
  }
}
