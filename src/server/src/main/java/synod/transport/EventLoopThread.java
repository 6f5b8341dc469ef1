package synod.transport;

import io.netty.channel.EventLoopGroup;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Timer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.LoggerFactory;

/**
 * The thread that runs the sockets of a replica, and all roles that never wait for a disk. A
 * command passes from the socket of a client through the roles to the socket of a peer without a
 * switch of threads.
 */
public final class EventLoopThread implements EventLoop, AutoCloseable {
  private static final int CLOSE_TIMEOUT_SECONDS = 5;
  private static final int POOL_THREADS = 4;

  private final Sockets sockets;
  private final EventLoopGroup group;
  private final io.netty.channel.EventLoop loop;
  private final WorkerThread pool;

  private EventLoopThread(String name, Sockets sockets) {
    this.sockets = sockets;
    this.group = EventLoopGroups.create(sockets, new DefaultThreadFactory(name));
    this.loop = group.next();
    this.pool = new WorkerThread(name + "-pool", POOL_THREADS);
  }

  /** Uses epoll if possible. {@code name} is the name of the thread. */
  public static EventLoopThread start(String name) {
    return start(name, Sockets.best());
  }

  public static EventLoopThread start(String name, Sockets sockets) {
    return new EventLoopThread(name, sockets);
  }

  public Sockets sockets() {
    return sockets;
  }

  @Override
  public Optional<Sockets> realSockets() {
    return Optional.of(sockets);
  }

  /** Runs tasks on this thread, in order. */
  public Executor executor() {
    return loop;
  }

  @Override
  public boolean isCurrent() {
    return loop.inEventLoop();
  }

  @Override
  public void post(Runnable task) {
    try {
      loop.execute(task);
    } catch (RejectedExecutionException closed) {
      LoggerFactory.getLogger(EventLoopThread.class).debug("a task is dropped", closed);
    }
  }

  @Override
  public <T> T call(Supplier<T> task) {
    if (isCurrent()) {
      return task.get();
    }
    try {
      return CompletableFuture.supplyAsync(task, loop).join();
    } catch (CompletionException failed) {
      throw failed.getCause() instanceof RuntimeException cause ? cause : failed;
    }
  }

  @Override
  public void run(Runnable task) {
    if (isCurrent()) {
      task.run();
    } else {
      loop.execute(task);
    }
  }

  @Override
  public Timer after(Duration delay, Runnable task) {
    Future<?> scheduled = loop.schedule(task, delay.toNanos(), TimeUnit.NANOSECONDS);
    return () -> scheduled.cancel(false);
  }

  @Override
  public long now() {
    return Clock.MACHINE.now();
  }

  @Override
  public Instant timeOfDay() {
    return Clock.MACHINE.timeOfDay();
  }

  @Override
  public long timeOfDayMs() {
    return Clock.MACHINE.timeOfDayMs();
  }

  @Override
  public long cpuTime() {
    return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
  }

  @Override
  public Worker worker(String name) {
    return new WorkerThread(name, 1);
  }

  @Override
  public Executor pool() {
    return pool;
  }

  /** For Netty's bootstraps. */
  public EventLoopGroup group() {
    return group;
  }

  /** Closes the sockets, runs the remaining tasks, and ends the thread. */
  @Override
  public void close() {
    group.shutdownGracefully(0, CLOSE_TIMEOUT_SECONDS, TimeUnit.SECONDS).awaitUninterruptibly();
    pool.close();
  }
}
