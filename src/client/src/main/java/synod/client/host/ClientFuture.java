package synod.client.host;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * A future that the application gets. It tells {@link Completions} when a thread waits for it, or
 * for a stage that depends on it.
 */
public class ClientFuture<T> extends CompletableFuture<T> {
  final Completions.Waits waits = new Completions.Waits();
  private final Host host;

  /** The future of the request, if this one is a dependent stage. */
  private final @Nullable ClientFuture<?> source;

  private volatile boolean hasContinuation;
  private volatile boolean wasEndedByCall;

  public ClientFuture(Host host) {
    this(host, null);
  }

  private ClientFuture(Host host, @Nullable ClientFuture<?> source) {
    this.host = host;
    this.source = source;
  }

  /** Queues the task that completes this future. Only threads of the client may call it. */
  public final void deliver(Runnable completion) {
    host.completions().add(this, completion);
  }

  /** Whether the application has added a dependent stage. */
  public final boolean hasContinuation() {
    return hasContinuation;
  }

  @Override
  public <U> ClientFuture<U> newIncompleteFuture() {
    hasContinuation = true;
    return new ClientFuture<>(host, source());
  }

  private ClientFuture<?> source() {
    return source == null ? this : source;
  }

  /**
   * Whether this stage is still a dependent of its incomplete source. The JDK unlinks a stage that
   * it has completed from another source, as in {@code applyToEither}. It keeps one that a call or
   * a timeout has ended.
   */
  public final boolean isLinked() {
    return !isDone() || wasEndedByCall;
  }

  @Override
  public boolean cancel(boolean mayInterrupt) {
    noteEndByCall();
    return super.cancel(mayInterrupt);
  }

  @Override
  public boolean complete(T result) {
    noteEndByCall();
    return super.complete(result);
  }

  @Override
  public boolean completeExceptionally(Throwable failure) {
    noteEndByCall();
    return super.completeExceptionally(failure);
  }

  private void noteEndByCall() {
    if (!isDone()) {
      wasEndedByCall = true;
    }
  }

  // ---------------------------------------------------------------- waiting

  @Override
  public T get() throws InterruptedException, ExecutionException {
    await(Long.MAX_VALUE);
    return super.get();
  }

  @Override
  public T get(long timeout, TimeUnit unit)
      throws InterruptedException, ExecutionException, TimeoutException {
    if (!await(unit.toNanos(timeout))) {
      throw new TimeoutException();
    }
    return super.get();
  }

  @Override
  public T join() {
    awaitUninterruptibly(Long.MAX_VALUE);
    return super.join();
  }

  /**
   * Each wait passes here. Returns whether the future is done. {@link Long#MAX_VALUE} stands for no
   * limit.
   */
  public boolean await(long nanos) throws InterruptedException {
    if (!isDone() && nanos > 0) {
      host.completions().beginWait(source());
      try {
        host.machine().await(signal(), nanos);
      } finally {
        host.completions().endWait(source());
      }
    }
    return isDone();
  }

  /** The future whose completion wakes the threads that wait for this one. */
  protected CompletableFuture<?> signal() {
    return this;
  }

  /** Like {@link #await}, but an interrupt only stays set. */
  public final boolean awaitUninterruptibly(long nanos) {
    long begin = host.machine().monotonicTime();
    boolean wasInterrupted = false;
    try {
      while (true) {
        long passed = nanos == Long.MAX_VALUE ? 0 : host.machine().monotonicTime() - begin;
        try {
          return await(nanos - passed);
        } catch (InterruptedException e) {
          wasInterrupted = true;
        }
      }
    } finally {
      if (wasInterrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
