package synod.server.pubsub;

import java.util.ArrayDeque;
import java.util.Deque;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import synod.heap.Account;
import synod.heap.Accounts;
import synod.transport.ClientScheduler;
import synod.transport.EventLoop;

/**
 * Hands messages to their subscribers in time slices. A slot may have thousands of messages, and
 * each of them thousands of subscribers.
 *
 * <p>A change of subscriptions takes its place in the same queue. So a client gets exactly the
 * messages that were applied between its {@code SUBSCRIBE} and its {@code UNSUBSCRIBE}.
 */
public final class FanOut {
  private static final Logger LOG = LoggerFactory.getLogger(FanOut.class);

  private final ClientScheduler scheduler;
  private final ClientScheduler.Job job;
  private final EventLoop loop;
  private final Accounts accounts;
  private Deque<Step> steps = new ArrayDeque<>();

  private record Step(long bytes, Runnable action) {}

  public FanOut(ClientScheduler scheduler, EventLoop loop, Accounts accounts) {
    this.scheduler = scheduler;
    this.job = scheduler.newSharedJob(this::runSlice);
    this.loop = loop;
    this.accounts = accounts;
  }

  /**
   * Queues the delivery of a message of so many bytes. Without memory for it, the queue is emptied
   * at once: the subscribers' own queues can free memory, because they may close a connection.
   */
  void deliver(long bytes, Runnable delivery) {
    boolean fits = accounts.hasCapacity(Account.MESSAGES, bytes);
    add(new Step(bytes + MessageQueue.OVERHEAD, delivery));
    while (!fits && !steps.isEmpty()) {
      runNext();
    }
  }

  boolean isIdle() {
    return steps.isEmpty();
  }

  /** Runs the action when the messages so far have reached their subscribers' queues. */
  void afterMessages(Runnable action) {
    if (steps.isEmpty()) {
      action.run();
    } else {
      add(new Step(0, action));
    }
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
    accounts.add(Account.MESSAGES, -step.bytes());
    try {
      step.action().run();
    } catch (RuntimeException fault) {
      LOG.error("an internal error while clients get their messages, please report it", fault);
    }
  }
}
