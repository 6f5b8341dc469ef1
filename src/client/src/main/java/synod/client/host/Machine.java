package synod.client.host;

import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import synod.client.core.Connection;
import synod.client.core.Origin;

/** The clocks, sockets and threads that a client gets from its JVM, or from the simulator. */
public interface Machine {
  /** Nanoseconds that pass evenly, but stand still while the machine sleeps. */
  long monotonicTime();

  /** The time of day in nanoseconds. It may be set forward and back. */
  long wallTime();

  /** No two clients may get the same numbers: they name the owners of locks. */
  RandomGenerator random();

  Origin origin();

  /** Begins to connect to {@code host:port}. The listener is never called inside this method. */
  Connection connect(String address, Connection.Listener listener);

  /**
   * Runs a task that does not block on the client's thread, after all earlier ones. Takes no lock.
   */
  void post(Runnable task);

  /** Runs such a task after so much monotonic time. */
  void after(long nanos, Runnable task);

  /** Runs a task that may block, on a thread that has nothing else to do. */
  void start(Runnable task);

  /**
   * Blocks until the future is done, or for so much monotonic time. The client blocks nowhere else.
   *
   * @param nanos {@link Long#MAX_VALUE} for no limit
   */
  void await(CompletableFuture<?> future, long nanos) throws InterruptedException;

  /** Writes to the log of the application, which may block. */
  void warn(String text, @Nullable Throwable cause);

  /** Runs a task that may block when the process exits, unless the client is closed by then. */
  void atExit(Runnable task);

  /** The client is closed, so idle threads may end. All methods still work. */
  void close();
}
