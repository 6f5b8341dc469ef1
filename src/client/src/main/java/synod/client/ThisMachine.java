package synod.client;

import java.net.InetAddress;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import synod.client.core.Connection;
import synod.client.core.Origin;
import synod.client.host.Machine;

/** The clocks, sockets and threads of the JVM. All threads are daemons. */
final class ThisMachine implements Machine {
  private static final long NANOS = TimeUnit.SECONDS.toNanos(1);
  private static final long IDLE_SECONDS = 30;
  private static final long IDLE_MS_AFTER_CLOSE = 10;

  private final Clock clock;
  private final Dialer dialer;
  private final Origin origin = ThisProcess.ORIGIN;
  private final RandomGenerator random = new SecureRandom();
  private final ClientThread thread = new ClientThread(daemons("synod-client"), this::logFailure);
  private final ThreadPoolExecutor callbacks = pool("synod-client-callbacks");
  private final ThreadPoolExecutor sockets = pool("synod-client-socket");
  private volatile Optional<Thread> exitHook = Optional.empty();

  /** {@code clock}: the wall clock. */
  ThisMachine(Clock clock, Access access) {
    this.clock = clock;
    this.dialer = new Dialer(access, InetAddress::getAllByName);
  }

  private static ThreadPoolExecutor pool(String name) {
    return new ThreadPoolExecutor(
        0,
        Integer.MAX_VALUE,
        IDLE_SECONDS,
        TimeUnit.SECONDS,
        new SynchronousQueue<>(),
        daemons(name));
  }

  /** A thread takes nothing from the caller that happens to start it. */
  private static ThreadFactory daemons(String name) {
    ClassLoader loader = Thread.currentThread().getContextClassLoader();
    return task -> {
      Thread thread = new Thread(null, task, name, 0, false);
      thread.setDaemon(true);
      thread.setContextClassLoader(loader);
      return thread;
    };
  }

  @Override
  public long monotonicTime() {
    return System.nanoTime();
  }

  @Override
  public long wallTime() {
    Instant now = clock.instant();
    return now.getEpochSecond() * NANOS + now.getNano();
  }

  @Override
  public RandomGenerator random() {
    return random;
  }

  @Override
  public Origin origin() {
    return origin;
  }

  @Override
  public Connection connect(String address, Connection.Listener listener) {
    RespSocket socket = new RespSocket(sockets, listener);
    sockets.execute(() -> socket.run(dialer, address));
    return socket;
  }

  @Override
  public void post(Runnable task) {
    thread.post(task);
  }

  @Override
  public void after(long nanos, Runnable task) {
    thread.after(nanos, task);
  }

  private void logFailure(Throwable failure) {
    start(() -> warn("A step of the client has failed", failure));
  }

  @Override
  public void start(Runnable task) {
    callbacks.execute(task);
  }

  @Override
  public void await(CompletableFuture<?> future, long nanos) throws InterruptedException {
    BlockingWait.await(future, nanos);
  }

  @Override
  public void warn(String text, @Nullable Throwable cause) {
    System.getLogger("synod.client").log(System.Logger.Level.WARNING, text, cause);
  }

  @Override
  public void atExit(Runnable task) {
    Thread hook = daemons("synod-client-exit").newThread(task);
    exitHook = Optional.of(hook);
    unlessExiting(() -> Runtime.getRuntime().addShutdownHook(hook));
  }

  private static void unlessExiting(Runnable changeOfHooks) {
    try {
      changeOfHooks.run();
    } catch (IllegalStateException exiting) {
      // The JVM runs its hooks already.
    }
  }

  @Override
  public void close() {
    exitHook.ifPresent(hook -> unlessExiting(() -> Runtime.getRuntime().removeShutdownHook(hook)));
    thread.close();
    for (ThreadPoolExecutor pool : List.of(callbacks, sockets)) {
      pool.setKeepAliveTime(IDLE_MS_AFTER_CLOSE, TimeUnit.MILLISECONDS);
    }
  }
}
