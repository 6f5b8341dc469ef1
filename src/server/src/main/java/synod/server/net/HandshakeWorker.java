package synod.server.net;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import synod.transport.EventLoop;

/**
 * Runs the costly steps of clients' TLS handshakes on one thread, in the order of a {@link
 * HandshakeQueue}. That thread takes the next step by itself, and need not wait for a pass of the
 * event loop after each.
 */
public final class HandshakeWorker {
  /** At most one of these methods is called. */
  interface Step {
    /** Computes on the worker's thread. Returns what the event loop does with the result. */
    Runnable run();

    /** Tells the event loop that the step has waited for too long. */
    void expire();
  }

  private final EventLoop loop;
  private final Executor thread;

  @GuardedBy("this")
  private final HandshakeQueue<Step> queue = new HandshakeQueue<>();

  /** {@code loop} is that of the connections. */
  public HandshakeWorker(EventLoop loop, Executor thread) {
    this.loop = loop;
    this.thread = thread;
  }

  EventLoop loop() {
    return loop;
  }

  synchronized void submitNew(Step step) {
    queue.addNew(step, loop.now());
    thread.execute(this::runNext);
  }

  synchronized void submitBegun(Step step) {
    queue.addBegun(step);
    thread.execute(this::runNext);
  }

  /** Returns false if the step has started or expired. */
  synchronized boolean abandon(Step step) {
    return queue.abandon(step);
  }

  private void runNext() {
    List<Step> expired;
    Optional<Step> next;
    synchronized (this) {
      long now = loop.now();
      expired = queue.expire(now);
      next = queue.next(now);
    }
    expired.forEach(step -> loop.post(step::expire));
    next.map(Step::run).ifPresent(rest -> loop.post(() -> end(rest)));
  }

  private void end(Runnable rest) {
    synchronized (this) {
      if (queue.ended()) {
        thread.execute(this::runNext);
      }
    }
    rest.run();
  }
}
