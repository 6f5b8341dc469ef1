package synod.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;
import synod.client.core.LockMode;
import synod.client.core.LockTerms;
import synod.client.core.Request;
import synod.client.core.Subscription;
import synod.client.host.Machine;

/**
 * A connection to a Synod cluster. Any number of threads may share it. All methods but {@link
 * #close} and a {@linkplain #watch(String, WatchListener) watch from now on} return at once; {@link
 * CompletableFuture#join} waits for the result.
 *
 * <p>Futures fail with a {@link NotDoneException} or an {@link UnknownOutcomeException}, and that
 * of a single {@code call} also with a {@link CommandException}. Their continuations run on a
 * thread of the client, one at a time and in the order of the results. A continuation may block,
 * also on another future of this client. If it takes longer than 0.2 s, later ones run concurrently
 * on another thread. A continuation that is added to a completed future runs on the caller's
 * thread.
 *
 * <p>Listeners share a second thread, unless {@link ClientSettings#withExecutor} is set. The limit
 * of 0.2 s applies to them too, but a listener never gets two calls at once. Each {@code onLost}
 * callback and each {@code whileLeading} task has its own thread.
 *
 * <p>A call only queues a request for the client's own thread. A blocking call in a {@code
 * ForkJoinPool} runs no other task of that pool, and lets it start a spare thread. The client uses
 * only its own daemon threads, and never the JVM's common pool.
 *
 * <p>If a replica is silent for 5 s, the client retries at the next one. The wait is at most a
 * third of the request timeout, and for a lock request at most max(1 s, time to live / 3). A
 * shortened wait doubles after every second timeout in a row, up to 5 s.
 */
public final class SynodClient implements AutoCloseable {
  private final ClientSettings settings;
  private final Context context;

  /** The simulator calls this constructor too. */
  SynodClient(ClientSettings settings, Machine machine) {
    this.settings = settings;
    this.context = new Context(settings, machine);
  }

  /**
   * Creates a client of these replicas, each as {@code host:port} or as a {@code redis://} URL. One
   * string can list several of them, separated by commas. The first request waits until one of them
   * can be reached.
   */
  public static SynodClient connect(String... replicas) {
    return connect(
        ClientSettings.of(Stream.of(replicas).map(Endpoint::split).flatMap(List::stream).toList()));
  }

  public static SynodClient connect(ClientSettings settings) {
    return connect(settings, Clock.systemUTC());
  }

  /**
   * Creates a client with another wall clock, for tests. The client treats a forward jump of that
   * clock as a suspend of its machine, during which locks may have expired.
   */
  public static SynodClient connect(ClientSettings settings, Clock clock) {
    return new SynodClient(settings, new ThisMachine(clock, settings.accessInEffect()));
  }

  // ---------------------------------------------------------------- values

  /** Reads a value. The read is linearizable: it sees every write that was done before it. */
  public CompletableFuture<Optional<Value>> get(String key) {
    return context.query(Request.words("SYNOD", "VERSION", key), Value::ofReply);
  }

  public CompletableFuture<Void> put(String key, String value) {
    return context.command(Request.words("SET", key, value), ok -> null);
  }

  public CompletableFuture<Void> put(String key, byte[] value) {
    return context.command(Request.words("SET", key, value), ok -> null);
  }

  /** Returns whether the key existed. */
  public CompletableFuture<Boolean> delete(String key) {
    return context.command(Request.words("DEL", key), count -> count.equals(1L));
  }

  /**
   * Sets a key if it still has the expected version. As after {@link #put}, the key does not
   * expire.
   *
   * @param version 0 if the key must not exist
   * @return the new version, or empty if the key has a different version
   */
  public CompletableFuture<Optional<Long>> compareAndSet(String key, long version, String value) {
    return cas(key, version, value, TimeToLive.NONE);
  }

  /** Like {@link #compareAndSet(String, long, String)}, for bytes. */
  public CompletableFuture<Optional<Long>> compareAndSet(String key, long version, byte[] value) {
    return cas(key, version, value, TimeToLive.NONE);
  }

  /** Like {@link #compareAndSet(String, long, String)}, but sets or keeps a time to live. */
  public CompletableFuture<Optional<Long>> compareAndSet(
      String key, long version, String value, TimeToLive timeToLive) {
    return cas(key, version, value, timeToLive);
  }

  /** Like {@link #compareAndSet(String, long, String, TimeToLive)}, for bytes. */
  public CompletableFuture<Optional<Long>> compareAndSet(
      String key, long version, byte[] value, TimeToLive timeToLive) {
    return cas(key, version, value, timeToLive);
  }

  private CompletableFuture<Optional<Long>> cas(
      String key, long version, Object value, TimeToLive timeToLive) {
    List<byte[]> words = Request.words("SYNOD", "CAS", key, version, value);
    words.addAll(timeToLive.option());
    return context.command(
        words, reply -> reply instanceof Long next ? Optional.of(next) : Optional.empty());
  }

  /** Adds to the decimal number in a value and returns the sum. A missing key counts as 0. */
  public CompletableFuture<Long> increment(String key, long amount) {
    return context.command(Request.words("INCRBY", key, amount), sum -> (Long) sum);
  }

  // ---------------------------------------------------------------- any command

  /**
   * Runs a command or a script exactly once, for example {@code call("LPUSH", "jobs", job)}. The
   * store refuses commands that block, that change the connection or that administer the store,
   * such as {@code BLPOP}, {@code SELECT} and {@code CONFIG SET}. In place of {@code MULTI}, use a
   * {@link Transaction}.
   *
   * <p>The command runs as a transaction, in which {@code SCRIPT KILL} finds no script. Send that
   * with a Redis client.
   *
   * @param arguments strings, numbers and byte arrays
   * @return the reply. If that is an error, the future fails with a {@link CommandException}
   */
  public CompletableFuture<Reply> call(String command, Object... arguments) {
    return context.command(
        new Transaction().add(command, arguments).words(),
        replies -> new Reply(replies).list().get(0).orThrow());
  }

  /**
   * Runs commands exactly once, and with no other command between them.
   *
   * @return a reply for each command. As in Redis, one can be {@linkplain Reply#isError an error}
   *     while the other commands take effect
   */
  public CompletableFuture<List<Reply>> call(Transaction transaction) {
    return transaction.isEmpty()
        ? CompletableFuture.completedFuture(List.of())
        : context.command(transaction.words(), replies -> new Reply(replies).list());
  }

  /**
   * Tests the conditions and runs one branch, exactly once and with no other command between them.
   * If a command of the branch fails, none takes effect, and the future fails with a {@link
   * NotDoneException}.
   */
  public CompletableFuture<Conditional.Result> call(Conditional transaction) {
    return context.command(transaction.words(), Conditional::result);
  }

  // ---------------------------------------------------------------- changes

  /**
   * Watches all keys with this prefix from now on. It reports each write that begins after this
   * method has returned. For that, the method waits until a replica has confirmed the watch.
   *
   * <p>The wait also ends when the client has tried each replica in vain, after the request
   * timeout, or with an interrupt, which stays set. The watch then begins later, with a call of
   * {@link WatchListener#lost}.
   */
  public Watch watch(String prefix, WatchListener listener) {
    return watch(prefix, 0, listener);
  }

  /**
   * Watches all keys with this prefix.
   *
   * @param version every change with this version or a greater one is reported; 0 for {@linkplain
   *     #watch(String, WatchListener) now}
   */
  public Watch watch(String prefix, long version, WatchListener listener) {
    var target = Subscription.Target.ofPrefix(Objects.requireNonNull(prefix), Math.max(0, version));
    return new Watch(context, listener, listener, target.from())
        .begin((core, events) -> core.watch(target, events));
  }

  /** Reads the strings whose keys have this prefix, and keeps the result up to date. */
  public CompletableFuture<LiveMap> liveMap(String prefix) {
    return LiveMap.open(context, Objects.requireNonNull(prefix));
  }

  /**
   * Tells the listener whether the client is {@linkplain ConnectionWatch connected}, and then each
   * change. The first call comes with the first confirmed probe, or after 3 s without one. A slow
   * listener skips states, and always gets the latest one.
   */
  public ConnectionWatch watchConnection(Consumer<Boolean> listener) {
    return new ConnectionWatch(context, listener);
  }

  // ---------------------------------------------------------------- coordination

  /**
   * Returns a lock that expires when its owner stops renewing it.
   *
   * @param name the key of the lock. Nothing else may use it: any string there counts as an owner
   * @param timeToLive how long the lock lasts without a renewal; at least 100 ms. The client renews
   *     it every timeToLive / 3
   */
  public Lock lock(String name, Duration timeToLive) {
    return new Lock(context, terms(name, "", timeToLive));
  }

  /** The same lock as {@link #lock}, as a {@link java.util.concurrent.locks.Lock} for threads. */
  public FencedLock fencedLock(String name, Duration timeToLive) {
    return new FencedLock(context, terms(name, "", timeToLive));
  }

  /**
   * A fair semaphore, whose permits are the locks {@code name/1}, {@code name/2} and so on.
   *
   * @param permits how many owners there can be at a time, from 1 to 100,000. A request waits while
   *     so many permits are held, whichever number their owners have named
   * @param timeToLive how long a permit lasts after its owner has died
   */
  public Semaphore semaphore(String name, int permits, Duration timeToLive) {
    LockTerms terms = terms(name, "", timeToLive).in(new LockMode.Permits(permits));
    return new Semaphore(new Lock(context, terms));
  }

  /**
   * A fair lock for many readers or one writer.
   *
   * @param name its keys begin with {@code name/}
   * @param timeToLive how long a reader or a writer keeps the lock after it has died
   */
  public FencedReadWriteLock readWriteLock(String name, Duration timeToLive) {
    return new FencedReadWriteLock(context, terms(name, "", timeToLive));
  }

  /** An election with one leader at a time. */
  public Election election(String name, Duration timeToLive) {
    return new Election(
        context, Objects.requireNonNull(name), candidate -> terms(name, candidate, timeToLive));
  }

  /** The same as {@link #ephemeral(String, byte[], Duration)}, for a text in UTF-8. */
  public CompletableFuture<EphemeralEntry> ephemeral(
      String key, String value, Duration timeToLive) {
    return ephemeral(key, value.getBytes(UTF_8), timeToLive);
  }

  /**
   * Sets a key, and keeps it until the entry or this client is closed, or the process dies.
   *
   * <p>The future completes when the store has the key. The client retries during an outage, and
   * while the store is full. To give up, cancel the future.
   *
   * @param value at most 64 KiB
   * @param timeToLive how long the key lasts without a renewal; at least 100 ms. The client renews
   *     it every timeToLive / 3
   */
  public CompletableFuture<EphemeralEntry> ephemeral(
      String key, byte[] value, Duration timeToLive) {
    return EphemeralEntry.create(context, terms(key, "", timeToLive), value);
  }

  /**
   * Returns a barrier that any client can set, remove and wait for.
   *
   * @param name the key that exists while the barrier is set. Nothing else may use it
   */
  public Barrier barrier(String name) {
    return new Barrier(context, Objects.requireNonNull(name));
  }

  /**
   * Returns one member of a double barrier, whose keys begin with {@code name/}.
   *
   * @param members how many enter and leave together, from 1 to 1,000; the same in all clients
   * @param timeToLive how long a member counts after it has died; at least 100 ms
   */
  public DoubleBarrier doubleBarrier(String name, int members, Duration timeToLive) {
    return new DoubleBarrier(context, terms(name, "", timeToLive), members);
  }

  private LockTerms terms(String name, String candidate, Duration timeToLive) {
    if (timeToLive.toMillis() < 100) {
      throw new IllegalArgumentException(
          "the time to live must be 100 ms or more, not " + timeToLive);
    }
    long nanos = timeToLive.toNanos();
    return new LockTerms(
        Objects.requireNonNull(name), candidate, nanos, nanos / 3, settings.clockDrift());
  }

  /**
   * Closes the client, in this order:
   *
   * <ol>
   *   <li>Ephemeral entries are deleted, and waits at barriers fail.
   *   <li>Each {@link Candidate} stops its task and resigns.
   *   <li>Waiters leave their queues.
   *   <li>Each lock that is still held counts as lost, and its {@link HeldLock#onLost} tasks get a
   *       second to run. It stays in the store until it expires, unless the {@linkplain
   *       ClientSettings#withReleaseOnClose settings} say otherwise.
   *   <li>Requests in flight get a second to finish, and then fail.
   * </ol>
   *
   * <p>If the task of a candidate calls this method, it returns at once, and the client closes in
   * the background.
   */
  @Override
  public void close() {
    context.close();
  }
}
