package synod.client;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import synod.client.core.LockTerms;
import synod.client.host.ClientFuture;

/**
 * Campaigns until it is closed, and runs a task while it leads: see {@link Election#whileLeading}.
 */
public final class Candidate implements AutoCloseable {
  /** A task that ends at once must not keep the store busy. */
  private static final long DELAY_AFTER_TASK = TimeUnit.SECONDS.toNanos(1);

  private static final long DELAY_AFTER_REFUSAL = TimeUnit.SECONDS.toNanos(5);

  private final Context context;
  private final LockTerms terms;
  private final LeaderTask task;
  private final ClientFuture<Boolean> stopped;

  /** Completes when the task has ended for good, and the resignation is on its way. */
  private final ClientFuture<Boolean> ended;

  /**
   * Guards changes of the two fields below. The application can hold the monitor of the candidate.
   */
  private final Object guard = new Object();

  private LockFuture<HeldLock> campaign;
  private volatile Optional<Run> run = Optional.empty();

  /** It campaigns before it returns, so candidates keep the order of their creation. */
  Candidate(Context context, LockTerms terms, LeaderTask task) {
    this.context = context;
    this.terms = terms;
    this.task = task;
    this.stopped = new ClientFuture<>(context.host);
    this.ended = new ClientFuture<>(context.host);
    this.campaign = LockFuture.acquire(context, terms);
    context.add(this);
    context.host.startWorker(this::campaignUntilStopped);
  }

  /** Whether the task is running and this candidate certainly still leads. Sends nothing. */
  public boolean isLeader() {
    return run.filter(one -> one.leadership.isHeld()).isPresent();
  }

  /**
   * Interrupts the task, waits for its end, and then resigns, so that a successor leads at once. If
   * the task does not end within the client's timeout, the leadership is left to expire. If the
   * task itself calls this method, the candidate resigns when the task has returned.
   */
  @Override
  public void close() {
    close(List.of(this), context);
  }

  static void close(List<Candidate> candidates, Context context) {
    candidates.forEach(Candidate::stop);
    List<Candidate> others = candidates.stream().filter(one -> !one.isCalledByTask()).toList();
    if (!context.awaitAll(others.stream().map(one -> one.ended).toList(), context.timeout())) {
      others.forEach(Candidate::abandon);
    }
  }

  private void stop() {
    synchronized (guard) {
      if (stopped.complete(true)) {
        campaign.cancel(false);
        run.ifPresent(one -> one.thread.interrupt());
      }
    }
  }

  boolean isCalledByTask() {
    return run.filter(one -> one.thread.equals(Thread.currentThread())).isPresent();
  }

  private void abandon() {
    Optional<Run> stuck = run;
    if (stuck.isPresent()) {
      stuck.get().leadership.abandon();
      warn("does not stop its task, so its leadership is left to expire", null);
    }
  }

  // ---------------------------------------------------------------- the thread of the task

  private void campaignUntilStopped() {
    try {
      do {
        stopped.awaitUninterruptibly(leadOnce());
      } while (campaignAgain());
    } finally {
      context.remove(this);
      ended.complete(true);
    }
  }

  private boolean campaignAgain() {
    synchronized (guard) {
      if (!stopped.isDone()) {
        campaign = LockFuture.acquire(context, terms);
      }
      return !stopped.isDone();
    }
  }

  /** Returns the delay before the next campaign. */
  private long leadOnce() {
    HeldLock leadership;
    try {
      leadership = campaign.join();
    } catch (CancellationException closed) {
      return 0;
    } catch (CompletionException refusal) {
      warn("cannot campaign, and retries: " + refusal.getCause(), null);
      return DELAY_AFTER_REFUSAL;
    }
    return new Run(leadership).lead();
  }

  /** One term of leadership, on the thread of the task. */
  private final class Run {
    private final Thread thread = Thread.currentThread();
    private final HeldLock leadership;

    /** Completes when the task has ended, and the store has had time to confirm the release. */
    private final ClientFuture<Boolean> released = new ClientFuture<>(context.host);

    /** The thread that has released the leadership while it was still held. */
    private volatile @Nullable Thread resignedBy;

    Run(HeldLock leadership) {
      this.leadership = leadership;
    }

    /** Returns the delay before the next campaign. */
    long lead() {
      if (begin()) {
        runTask();
      }
      long delay = leadership.isHeld() || resignedBy != null ? DELAY_AFTER_TASK : 0;
      // The process may exit as soon as close() returns.
      leadership.unlock().awaitUninterruptibly(delay);
      released.complete(true);
      return delay;
    }

    private boolean begin() {
      synchronized (guard) {
        if (stopped.isDone()) {
          return false;
        }
        run = Optional.of(this);
      }
      leadership.onLost(this::interrupt);
      leadership.releaseThrough(this::resign);
      return true;
    }

    /** A late notice must not hit the next run. */
    private void interrupt() {
      synchronized (guard) {
        run.filter(this::equals).ifPresent(same -> thread.interrupt());
      }
    }

    /** The lock stays in the store until the task has ended, so no successor runs beside it. */
    private CompletableFuture<Boolean> resign() {
      boolean wasHeld = leadership.isHeld();
      if (wasHeld) {
        resignedBy = Thread.currentThread();
      }
      leadership.stopRenewing();
      interrupt();
      ClientFuture<Boolean> result = new ClientFuture<>(context.host);
      if (thread.equals(Thread.currentThread())) {
        result.complete(wasHeld);
      } else {
        context.host.startWorker(() -> {
          released.awaitUninterruptibly(Math.min(context.timeout(), terms.timeToLive()));
          result.complete(wasHeld);
        });
      }
      return result;
    }

    private void runTask() {
      try {
        task.run(leadership);
      } catch (Throwable failure) {
        boolean failsByItself =
            leadership.isHeld()
                || (thread.equals(resignedBy) && !(failure instanceof InterruptedException));
        if (failsByItself && !stopped.isDone()) {
          Thread.interrupted(); // an interrupt would close a logger's file channel
          warn("resigns and campaigns again, since its task has failed", failure);
        }
      } finally {
        synchronized (guard) {
          run = Optional.empty();
          Thread.interrupted();
        }
      }
    }
  }

  private void warn(String text, @Nullable Throwable cause) {
    String subject = "The candidate " + terms.candidate() + " of the election " + terms.name();
    context.host.machine().warn(subject + " " + text, cause);
  }
}
