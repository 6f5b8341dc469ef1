package synod.client;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Asks for a lock until it gets one. Between two questions it waits until it is told that a lock
 * has become free; it does not poll. It serves where a {@link QueuedWaiter} cannot: for any one of
 * the permits of a semaphore, and in a store without queues.
 */
@SuppressWarnings("FutureReturnValueIgnored") // the callback handles every outcome
final class LockWaiter implements LockFuture.Waiter, WatchListener {
  private final LockFuture<HeldLock> result;
  private final CompletableFuture<Answer> firstAnswer = new CompletableFuture<>();
  private final SynodClient client;
  private final Target target;

  /** Only who has asked in vain watches the lock. */
  private Optional<Watch> watch = Optional.empty();

  private boolean isAsking;
  private boolean mustAskAgain;
  private boolean hasLock;
  private boolean hasMoved;

  /** How many questions it has asked. */
  private long asked;

  /** A lock, or how long its present owner has it at least. */
  record Answer(Optional<HeldLock> lock, long waitMs) {}

  /** What is asked for. */
  interface Target {
    CompletableFuture<Answer> ask();

    Watch watch(WatchListener listener);

    /** Continues the wait in a queue, if there may be one by now. */
    default boolean movesToQueue() {
      return false;
    }
  }

  /** Does nothing before {@link #begin}. */
  LockWaiter(SynodClient client, LockFuture<HeldLock> result, Target target) {
    this.client = client;
    this.result = result;
    this.target = target;
  }

  /** Returns the first answer of the store. It never comes if the first question fails. */
  CompletableFuture<Answer> begin() {
    result.setWaiter(this);
    ask();
    return firstAnswer;
  }

  @Override
  public synchronized void end() {
    watch.ifPresent(Watch::close);
  }

  /** Begins the watch. The lock may have become free before that, or since the last question. */
  private synchronized boolean mustAskAtOnce() {
    if (watch.isPresent() || result.isDone()) {
      return mustAskAgain;
    }
    watch = Optional.of(target.watch(this));
    return true;
  }

  /** One question at a time. If a lock becomes free meanwhile, another one follows. */
  private synchronized void ask() {
    if (isAsking || hasLock || hasMoved || result.isDone()) {
      mustAskAgain = true;
      return;
    }
    if (asked > 0 && target.movesToQueue()) {
      hasMoved = true;
      end();
      return;
    }
    isAsking = true;
    mustAskAgain = false;
    asked++;
    target.ask().whenComplete(this::answered);
  }

  private void answered(@Nullable Answer answer, Throwable failure) {
    synchronized (this) {
      isAsking = false;
      hasLock = answer != null && answer.lock().isPresent();
    }
    if (answer == null) {
      client.callBack(() -> result.completeExceptionally(failure));
      return;
    }
    firstAnswer.complete(answer);
    if (answer.lock().isPresent()) {
      HeldLock held = answer.lock().get();
      client.callBack(() -> handOver(held));
    } else if (mustAskAtOnce()) {
      ask();
    } else {
      // The owner may have died; then the key expires, and this is only a second chance.
      long last = lastQuestion();
      client.later(() -> askAfter(last), answer.waitMs() + 100);
    }
  }

  private synchronized long lastQuestion() {
    return asked;
  }

  /** Asks, unless there was another question since: that one has a second chance of its own. */
  private synchronized void askAfter(long last) {
    if (asked == last) {
      ask();
    }
  }

  /** The lock may have ended on its way. Then it is asked for again. */
  private void handOver(HeldLock held) {
    if (!held.isHeld()) {
      held.release();
      askAnew();
    } else if (!result.complete(held)) {
      held.release();
    }
  }

  private synchronized void askAnew() {
    hasLock = false;
    ask();
  }

  @Override
  public void changed(String key, long version, Optional<Value> value) {}

  @Override
  public void deleted(String key, long version) {
    ask();
  }

  @Override
  public void allDeleted(long version) {
    ask();
  }

  @Override
  public void lost(long version) {
    ask();
  }

  /** It still asks again whenever the time of the present owner is over. */
  @Override
  public void failed(SynodException reason) {}
}
