package synod.client;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * A lock that one owner has at a time. Each successful {@link #acquire} is an owner of its own, so
 * the lock is not reentrant.
 */
@SuppressWarnings("FutureReturnValueIgnored") // the callback handles every outcome
public final class Lock {
  private static final long RETRY_MS = 100;

  /** A busy replica is no silent one. */
  private static final Duration MIN_PATIENCE = Duration.ofSeconds(1);

  private final SynodClient client;
  private final RequestSender sender;
  private final ScheduledExecutorService timer;
  private final Settings settings;

  /**
   * The settings of a lock.
   *
   * @param owner the beginning of the owner's name
   * @param interval between two renewals
   * @param clockDrift see {@link ClientSettings}
   */
  record Settings(
      String name, String owner, Duration timeToLive, Duration interval, double clockDrift) {
    Settings {
      if (timeToLive.toMillis() < 100) {
        throw new IllegalArgumentException("a lock must last 100 ms or more, not " + timeToLive);
      }
    }

    private Settings withInterval(Duration next) {
      if (next.isNegative() || next.isZero() || next.compareTo(timeToLive.dividedBy(2)) > 0) {
        throw new IllegalArgumentException(
            "a lock that lasts " + timeToLive + " cannot be renewed each " + next);
      }
      return new Settings(name, owner, timeToLive, next, clockDrift);
    }

    /**
     * How long a replica may be silent. Then another one can still renew the lock before it ends,
     * if it is renewed each third of its time.
     */
    Duration patience() {
      Duration third = timeToLive.dividedBy(3);
      return third.compareTo(MIN_PATIENCE) > 0 ? third : MIN_PATIENCE;
    }

    /** How long the lock lasts by any clock. */
    long certainNanos() {
      return (long) (timeToLive.toNanos() * (1 - clockDrift));
    }
  }

  Lock(
      SynodClient client, RequestSender sender, ScheduledExecutorService timer, Settings settings) {
    this.client = client;
    this.sender = sender;
    this.timer = timer;
    this.settings = settings;
  }

  /**
   * The same lock, but that its owner renews it at another interval than a third of its time to
   * live.
   */
  public Lock renewedEach(Duration interval) {
    return new Lock(client, sender, timer, settings.withInterval(interval));
  }

  String name() {
    return settings.name();
  }

  Duration timeToLive() {
    return settings.timeToLive();
  }

  /**
   * Takes the lock if it is free. To give up, cancel the future: then the lock is released if it
   * was taken. The result is empty also if the answer came so late that the lock had ended.
   */
  public CompletableFuture<Optional<HeldLock>> tryAcquire() {
    return client.outcome(attempt());
  }

  /**
   * Waits for the lock. The waiters of all clients get it in the order of their requests. To give
   * up, cancel the future.
   *
   * <p>A cluster below level 10 has no queues. There all waiters ask when the lock becomes free,
   * and any of them gets it.
   */
  public CompletableFuture<HeldLock> acquire() {
    LockFuture<HeldLock> result = client.awaitedLock();
    if (!waitsInQueue(result)) {
      waitWithoutQueue(result);
    }
    return result;
  }

  // ---------------------------------------------------------------- with a queue

  /** Returns false, and does nothing, if the store was found without queues a moment ago. */
  private boolean waitsInQueue(LockFuture<HeldLock> result) {
    boolean mayHaveQueues = client.mayHaveQueues();
    if (mayHaveQueues) {
      new QueuedWaiter(client, this, result).begin();
    }
    return mayHaveQueues;
  }

  /** Asks for the lock, and else for a place in its queue. */
  PendingRequest join(String owner) {
    long ms = settings.timeToLive().toMillis();
    return sender.urgent(settings.patience(), "SYNOD", "LOCK", name(), owner, "PX", ms, "WAIT");
  }

  /** Runs the task when a request that was sent at this time has to be renewed. */
  Future<?> atRenewal(long sentAt, Runnable task) {
    long delay = sentAt + settings.interval().toNanos() - client.elapsedTime();
    return timer.schedule(task, delay, TimeUnit.NANOSECONDS);
  }

  /** Removes an owner from the queue, or frees the lock if it has that. */
  void giveUp(String owner) {
    undo(owner, client.elapsedTime() + settings.timeToLive().toNanos());
  }

  /** The store has refused {@link #join}. It has no queues if it answers the same without them. */
  void waitAfterRefusal(LockFuture<HeldLock> result) {
    waitWithoutQueue(result).thenRun(client::hasNoQueues);
  }

  // ---------------------------------------------------------------- without a queue

  /** Returns the first answer. */
  private CompletableFuture<?> waitWithoutQueue(LockFuture<HeldLock> result) {
    LockWaiter.Target target =
        new LockWaiter.Target() {
          @Override
          public CompletableFuture<LockWaiter.Answer> ask() {
            return attempt();
          }

          @Override
          public Watch watch(WatchListener listener) {
            return client.watchKey(name(), 0, listener);
          }

          @Override
          public boolean movesToQueue() {
            return waitsInQueue(result);
          }
        };
    return new LockWaiter(client, result, target).begin();
  }

  CompletableFuture<LockWaiter.Answer> attempt() {
    String owner = newOwner();
    long ms = settings.timeToLive().toMillis();
    PendingRequest request =
        sender.urgent(settings.patience(), "SYNOD", "LOCK", name(), owner, "PX", ms);
    request.reply.whenComplete(
        (reply, failure) -> {
          if (failure instanceof UnknownOutcomeException) {
            undo(owner, request.firstSent + settings.timeToLive().toNanos());
          }
        });
    return request.reply.thenApply(reply -> answer(owner, request.firstSent, reply));
  }

  private LockWaiter.Answer answer(String owner, long sentAt, Object reply) {
    if (reply instanceof Long token) {
      return new LockWaiter.Answer(Optional.of(held(owner, token, sentAt)), 0);
    }
    return new LockWaiter.Answer(Optional.empty(), (Long) ((List<?>) reply).get(1));
  }

  // ---------------------------------------------------------------- owners

  String newOwner() {
    return settings.owner() + "#" + UUID.randomUUID();
  }

  /**
   * The owner has the lock for its time to live after {@code sentAt}, and renews it from now on.
   */
  HeldLock held(String owner, long token, long sentAt) {
    HeldLock held = new HeldLock(client, sender, timer, new HeldLock.Grant(settings, owner, token));
    held.begin(sentAt);
    return held;
  }

  /**
   * Frees a lock that nobody knows to have. The session gives up the request for it when it
   * receives this one, so the lock cannot be taken after that.
   */
  private void undo(String owner, long until) {
    sender
        .urgent(settings.patience(), "SYNOD", "UNLOCK", name(), owner)
        .reply
        .whenComplete(
            (reply, failure) -> {
              if (failure != null && client.elapsedTime() < until) {
                timer.schedule(() -> undo(owner, until), RETRY_MS, TimeUnit.MILLISECONDS);
              }
            });
  }
}
