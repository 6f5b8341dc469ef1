package synod.storage.log;

import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicBoolean;
import synod.storage.files.FailureLatch.BackgroundThread;

/**
 * Syncs the {@link Log} when no role waits for that. The acceptor of a replica outside the quorum
 * writes nothing, so this is the only way of its slots to the disk. Thread-safe.
 */
final class BackgroundSync {
  private final BackgroundThread thread;
  private final Runnable sync;
  private final AtomicBoolean isRequested = new AtomicBoolean();

  /** When the running sync began, by {@link System#nanoTime}. */
  private volatile OptionalLong began = OptionalLong.empty();

  BackgroundSync(BackgroundThread thread, Runnable sync) {
    this.thread = thread;
    this.sync = sync;
  }

  /** A sync begins after this call. Returns at once. */
  void request() {
    if (!isRequested.getAndSet(true)) {
      thread.run(this::run);
    }
  }

  private void run() {
    isRequested.set(false);
    began = OptionalLong.of(System.nanoTime());
    sync.run();
    began = OptionalLong.empty();
  }

  /** How long the present sync has been running; zero if there is none. */
  Duration running() {
    OptionalLong since = began;
    return since.isEmpty()
        ? Duration.ZERO
        : Duration.ofNanos(System.nanoTime() - since.getAsLong());
  }
}
