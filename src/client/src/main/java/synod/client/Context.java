package synod.client;

import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import synod.client.core.ClientCore;
import synod.client.core.Outcome;
import synod.client.core.Ownership;
import synod.client.core.Request;
import synod.client.host.ClientFuture;
import synod.client.host.Host;
import synod.client.host.Machine;

/** The state that all objects of one {@link SynodClient} share, and the order in which it ends. */
final class Context {
  private static final long ON_LOST_TIMEOUT = TimeUnit.SECONDS.toNanos(1);
  private static final long EXIT_TIMEOUT = TimeUnit.SECONDS.toNanos(1);

  final Host host;
  final Listeners listeners;
  final UncollectedLocks uncollected;
  final Map<FencedLock.Holder, FencedLock.Hold> holds = new ConcurrentHashMap<>();

  private final ClientSettings settings;
  private final Set<Candidate> candidates = new LinkedHashSet<>();

  /** The ends of the {@code onLost} tasks that are queued or running. No caller locks this set. */
  private final Set<ClientFuture<Boolean>> lossTasks =
      Collections.synchronizedSet(new LinkedHashSet<>());

  private final ClientFuture<Boolean> closed;
  private boolean isClosed;

  Context(ClientSettings settings, Machine machine) {
    this.settings = settings;
    this.host = new Host(settings.ofCore(), machine);
    this.listeners = new Listeners(host, settings.executor());
    this.uncollected = new UncollectedLocks(host);
    this.closed = new ClientFuture<>(host);
    host.wake();
    machine.atExit(this::finishRequests);
  }

  long timeout() {
    return settings.timeout().toNanos();
  }

  // ---------------------------------------------------------------- requests

  <T> ClientFuture<T> query(List<byte[]> words, Function<Object, T> conversion) {
    return ask((core, listener) -> core.submit(Request.query(words, listener)), conversion);
  }

  <T> ClientFuture<T> command(List<byte[]> words, Function<Object, T> conversion) {
    return ask((core, listener) -> core.submit(Request.command(words, listener)), conversion);
  }

  <T> ClientFuture<T> ask(
      BiConsumer<ClientCore, Consumer<Outcome>> request, Function<Object, T> conversion) {
    ClientFuture<T> future = new ClientFuture<>(host);
    Consumer<Outcome> listener =
        outcome -> future.deliver(() -> complete(future, outcome, conversion));
    host.post(core -> request.accept(core, listener));
    return future;
  }

  /** A continuation gets the failure inside a {@link CompletionException}. */
  private static <T> void complete(
      ClientFuture<T> future, Outcome outcome, Function<Object, T> conversion) {
    try {
      if (!(outcome instanceof Outcome.Done done)) {
        throw SynodException.of(outcome);
      }
      future.complete(conversion.apply(done.reply()));
    } catch (RuntimeException failure) {
      future.completeExceptionally(new CompletionException(failure));
    }
  }

  // ---------------------------------------------------------------- the end

  synchronized void add(Candidate candidate) {
    if (isClosed) {
      throw SynodException.of(Outcome.closed());
    }
    candidates.add(candidate);
  }

  synchronized void remove(Candidate candidate) {
    candidates.remove(candidate);
  }

  /** No other callback can delay the task, not even one of the same lock. */
  void reportLoss(Runnable task) {
    ClientFuture<Boolean> end = new ClientFuture<>(host);
    lossTasks.add(end);
    host.workers().execute(() -> runLossTask(task, end));
  }

  private void runLossTask(Runnable task, ClientFuture<Boolean> end) {
    try {
      task.run();
    } finally {
      lossTasks.remove(end);
      end.complete(true);
    }
  }

  /**
   * The client's threads are daemons. Without this wait, a program that releases a lock and returns
   * from {@code main} could exit before the request has left. The client stays open, since other
   * shutdown hooks may use it.
   */
  private void finishRequests() {
    ClientFuture<Boolean> finished = new ClientFuture<>(host);
    host.post(core -> core.afterOpenRequests(() -> finished.complete(true)));
    finished.awaitUninterruptibly(EXIT_TIMEOUT);
  }

  /** See {@link SynodClient#close}. */
  void close() {
    boolean isFirst;
    synchronized (this) {
      isFirst = !isClosed;
      isClosed = true;
    }
    // The task of a leader has to return before it can resign.
    boolean isCalledByTask = candidates().stream().anyMatch(Candidate::isCalledByTask);
    if (isFirst) {
      Executor closer = isCalledByTask ? host::startWorker : Runnable::run;
      closer.execute(this::shutDown);
    }
    if (!isCalledByTask) {
      closed.join();
    }
  }

  private void shutDown() {
    host.post(core -> core.recipes().close());
    Candidate.close(candidates(), this);
    // A thread inside a FencedLock cannot be told to stop, so its lock is never released for it.
    holds.values().forEach(hold -> hold.lock().abandon());
    LostLocks lost = loseLocks();
    uncollected.close();
    // A lock whose owner has not stopped must not pass to the next one early.
    if (awaitAll(lost.tasks(), ON_LOST_TIMEOUT) && settings.releasesOnClose()) {
      host.post(core -> lost.locks().forEach(lock -> lock.release(outcome -> {})));
    }
    host.post(core -> core.close(() -> closed.deliver(() -> closed.complete(true))));
    closed.join();
    host.machine().close();
  }

  private record LostLocks(List<Ownership> locks, List<ClientFuture<Boolean>> tasks) {}

  private LostLocks loseLocks() {
    ClientFuture<LostLocks> lost = new ClientFuture<>(host);
    host.post(core -> lost.complete(new LostLocks(core.locks().close(), List.copyOf(lossTasks))));
    return lost.join();
  }

  private synchronized List<Candidate> candidates() {
    return List.copyOf(candidates);
  }

  /** Returns whether all are done within one timeout. */
  boolean awaitAll(List<ClientFuture<Boolean>> futures, long timeout) {
    long begin = host.now().monotonic();
    return futures.stream()
        .allMatch(one -> one.awaitUninterruptibly(timeout - (host.now().monotonic() - begin)));
  }
}
