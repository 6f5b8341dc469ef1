package synod.transport;

import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.LoggerFactory;
import synod.base.Invariant;

/**
 * The thread that runs the sockets of a replica, and all roles that never wait for a disk. A
 * command passes from the socket of a client through the roles to the socket of a peer without a
 * switch of threads.
 *
 * <p>Tasks on this thread must not block.
 */
public final class EventLoopThread implements AutoCloseable {
  private static final int CLOSE_TIMEOUT_SECONDS = 5;

  private final EventLoopGroup group;
  private final EventLoop loop;

  private EventLoopThread(EventLoopGroup group) {
    this.group = group;
    this.loop = group.next();
  }

  /** {@code name} is the name of the thread. */
  public static EventLoopThread start(String name) {
    return new EventLoopThread(
        new MultiThreadIoEventLoopGroup(1, new DefaultThreadFactory(name), Sockets.handler()));
  }

  /** Runs tasks on this thread, in order. */
  public Executor executor() {
    return loop;
  }

  /** Whether the caller is on this thread. */
  public boolean isCurrent() {
    return loop.inEventLoop();
  }

  /** Asserts that the caller is on this thread. */
  public void check() {
    if (!isCurrent()) {
      Invariant.check(false, "%s uses what the event loop owns", Thread.currentThread().getName());
    }
  }

  /** Runs the task soon, and never inside the caller. A loop that has closed drops it. */
  public void post(Runnable task) {
    try {
      loop.execute(task);
    } catch (RejectedExecutionException closed) {
      LoggerFactory.getLogger(EventLoopThread.class).debug("a task is dropped", closed);
    }
  }

  /** Runs the task on this thread, and waits for its result or its exception. */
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

  /** The same for a task without a result. */
  public void await(Runnable task) {
    var unused =
        call(
            () -> {
              task.run();
              return this;
            });
  }

  /** Runs the task at once if the caller is on this thread, else soon. */
  public void run(Runnable task) {
    if (isCurrent()) {
      task.run();
    } else {
      loop.execute(task);
    }
  }

  /** Runs the task after a delay. */
  public Future<?> after(Duration delay, Runnable task) {
    return loop.schedule(task, delay.toNanos(), TimeUnit.NANOSECONDS);
  }

  /** For Netty's bootstraps. */
  public EventLoopGroup group() {
    return group;
  }

  /** Closes the sockets, runs the remaining tasks, and ends the thread. */
  @Override
  public void close() {
    group.shutdownGracefully(0, CLOSE_TIMEOUT_SECONDS, TimeUnit.SECONDS).awaitUninterruptibly();
  }
}
