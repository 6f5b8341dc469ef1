package synod.client;

import java.time.Clock;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A connection to a Synod cluster. Any number of threads may share it. All methods return at once;
 * {@link CompletableFuture#join} waits for the result.
 *
 * <p>Futures fail with a {@link NotDoneException} or an {@link UnknownOutcomeException}. Their
 * continuations run on one thread of the client, which they may occupy without harm to locks.
 */
@SuppressWarnings("FutureReturnValueIgnored") // the callback handles every outcome
public final class SynodClient implements AutoCloseable {
  private static final long CLOCKS_MS = 100;

  /** The level of a cluster rises while its clients stay connected. */
  private static final long UPGRADE_CHECK_MS = 10_000;

  private final ExecutorService callbacks;
  private final ScheduledExecutorService timer;

  /** The futures that wait for other clients. */
  private final Set<LockFuture<HeldLock>> waiting =
      Collections.synchronizedSet(new LinkedHashSet<>());

  private final Watches watches;
  private final RequestSender sender;
  private final double clockDrift;
  private final ElapsedTime elapsed;

  /** The locks of this client. */
  private final Set<HeldLock> held = new LinkedHashSet<>();

  private volatile boolean mayHaveQueues = true;

  SynodClient(ClientSettings settings, Machine machine) {
    this.callbacks = machine.callbacks();
    this.timer = machine.timer();
    this.watches = new Watches(callbacks);
    this.clockDrift = settings.clockDrift();
    this.elapsed = new ElapsedTime(machine, () -> timer.execute(this::doubt));
    this.sender = new RequestSender(settings, watches, machine, elapsed);
    lookAtClocks();
  }

  /** Soon after a sleep, the owner of a lock must know whether he still has it. */
  private void lookAtClocks() {
    elapsed.now();
    later(this::lookAtClocks, CLOCKS_MS);
  }

  private void doubt() {
    List<HeldLock> all;
    synchronized (held) {
      all = List.copyOf(held);
    }
    all.forEach(HeldLock::doubt);
    List.copyOf(waiting).forEach(LockFuture::doubt);
  }

  /**
   * Creates a client of these replicas, each as {@code host:port} or as a {@code redis://} URL. The
   * first request waits until one of them can be reached.
   */
  public static SynodClient connect(String... replicas) {
    return connect(ClientSettings.of(List.of(replicas)));
  }

  public static SynodClient connect(ClientSettings settings) {
    return connect(settings, Clock.systemUTC());
  }

  /**
   * The same with another wall clock, for tests. When it leaps forward, the client takes the
   * machine to have slept for that time, so a lock may have ended meanwhile.
   */
  public static SynodClient connect(ClientSettings settings, Clock clock) {
    return new SynodClient(settings, new ThisMachine(clock));
  }

  private <T> CompletableFuture<T> result(PendingRequest request, Function<Object, T> conversion) {
    return result(request.reply, conversion);
  }

  /** What the application gets: its continuations run on the thread for them. */
  <R, T> CompletableFuture<T> result(CompletableFuture<R> reply, Function<R, T> conversion) {
    return reply.thenApplyAsync(conversion, callbacks);
  }

  // ---------------------------------------------------------------- values

  /** Reads a value. The read is linearizable: it sees every write that was done before it. */
  public CompletableFuture<Optional<Value>> get(String key) {
    return result(sender.query("SYNOD", "VERSION", key), SynodClient::value);
  }

  private static Optional<Value> value(Object reply) {
    List<?> items = (List<?>) reply;
    return items.get(1) instanceof byte[] bytes
        ? Optional.of(new Value((Long) items.get(0), bytes))
        : Optional.empty();
  }

  public CompletableFuture<Void> put(String key, String value) {
    return result(sender.command("SET", key, value), ok -> null);
  }

  public CompletableFuture<Void> put(String key, byte[] value) {
    return result(sender.command("SET", key, value), ok -> null);
  }

  /** Returns whether the key existed. */
  public CompletableFuture<Boolean> delete(String key) {
    return result(sender.command("DEL", key), count -> count.equals(1L));
  }

  /**
   * Sets a key if its version is still this one.
   *
   * @param version 0 if the key must not exist
   * @return the new version, or empty if the key has another one
   */
  public CompletableFuture<Optional<Long>> compareAndSet(String key, long version, String value) {
    return result(
        sender.command("SYNOD", "CAS", key, version, value),
        reply -> reply instanceof Long next ? Optional.of(next) : Optional.empty());
  }

  /** Adds to the decimal number in a value and returns the sum. A missing key counts as 0. */
  public CompletableFuture<Long> increment(String key, long amount) {
    return result(sender.command("INCRBY", key, amount), sum -> (Long) sum);
  }

  // ---------------------------------------------------------------- changes

  /** Watches all keys with this prefix from now on. */
  public Watch watch(String prefix, WatchListener listener) {
    return watch(prefix, 0, listener);
  }

  /**
   * Watches all keys with this prefix.
   *
   * @param version every change with this version or a greater one is reported; 0 for now
   */
  public Watch watch(String prefix, long version, WatchListener listener) {
    return watch(new Watches.Entry(prefix, true, version, listener));
  }

  Watch watchKey(String key, long version, WatchListener listener) {
    return watch(new Watches.Entry(key, false, version, listener));
  }

  private Watch watch(Watches.Entry entry) {
    sender.begin(entry);
    return new Watch(sender, watches, entry);
  }

  // ---------------------------------------------------------------- coordination

  /**
   * A lock that ends by itself if its owner is gone.
   *
   * @param timeToLive how long it lasts after the owner has died. The client renews it three times
   *     as often
   */
  public Lock lock(String name, Duration timeToLive) {
    return lock(name, "", timeToLive);
  }

  /**
   * A semaphore, whose permits are the locks {@code name/1}, {@code name/2} and so on.
   *
   * @param permits how many owners there can be at a time; the same number in all clients
   * @param timeToLive how long a permit lasts after its owner has died
   */
  public Semaphore semaphore(String name, int permits, Duration timeToLive) {
    return new Semaphore(
        this,
        sender,
        name + "/",
        IntStream.rangeClosed(1, permits)
            .mapToObj(number -> lock(name + "/" + number, timeToLive))
            .toList());
  }

  /** An election with one leader at a time. */
  public Election election(String name, Duration timeToLive) {
    return new Election(this, name, candidate -> lock(name, candidate, timeToLive));
  }

  private Lock lock(String name, String owner, Duration timeToLive) {
    Lock.Settings settings =
        new Lock.Settings(name, owner, timeToLive, timeToLive.dividedBy(3), clockDrift);
    return new Lock(this, sender, timer, settings);
  }

  /** See {@link ElapsedTime}. */
  long elapsedTime() {
    return elapsed.now();
  }

  void holds(HeldLock lock) {
    synchronized (held) {
      held.add(lock);
    }
  }

  void holdsNoLonger(HeldLock lock) {
    synchronized (held) {
      held.remove(lock);
    }
  }

  /** What the application gets for one attempt to take a lock. Nobody else releases it for him. */
  CompletableFuture<Optional<HeldLock>> outcome(CompletableFuture<LockWaiter.Answer> attempt) {
    LockFuture<Optional<HeldLock>> result = new LockFuture<>(Function.identity());
    attempt.whenComplete((answer, failure) -> callBack(() -> complete(result, answer, failure)));
    return result;
  }

  private void complete(
      LockFuture<Optional<HeldLock>> result,
      LockWaiter.@Nullable Answer answer,
      Throwable failure) {
    if (answer == null) {
      result.completeExceptionally(failure);
      return;
    }
    Optional<HeldLock> lock = answer.lock().filter(HeldLock::isHeld);
    if (!result.complete(lock) || lock.isEmpty()) {
      answer.lock().ifPresent(HeldLock::release);
    } else if (result.isImpatient()) {
      later(() -> result.withdraw(Optional.empty()), lock.get().timeToLive().toMillis());
    }
  }

  /** Runs a task on the timer's thread, where it must not wait. */
  void later(Runnable task, long ms) {
    timer.schedule(task, ms, TimeUnit.MILLISECONDS);
  }

  /** Runs a task on the thread for continuations. */
  void callBack(Runnable task) {
    callbacks.execute(task);
  }

  /** The result of a wait for a lock. It ends with this client, unless it has ended before. */
  LockFuture<HeldLock> awaitedLock() {
    LockFuture<HeldLock> future = new LockFuture<>(Optional::of);
    waiting.add(future);
    future.onEnd(() -> waiting.remove(future));
    return future;
  }

  /** False for a while after the store was found without queues for locks. */
  boolean mayHaveQueues() {
    return mayHaveQueues;
  }

  void hasNoQueues() {
    mayHaveQueues = false;
    later(() -> mayHaveQueues = true, UPGRADE_CHECK_MS);
  }

  /** Waiters leave their queues. Locks that are still held end after their time. */
  @Override
  public void close() {
    timer.shutdownNow();
    List.copyOf(waiting)
        .forEach(
            future -> future.completeExceptionally(new NotDoneException("the client is closed")));
    sender.close();
    callbacks.shutdown();
  }
}
