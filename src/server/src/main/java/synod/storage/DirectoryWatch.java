package synod.storage;

import java.nio.file.Path;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import synod.base.StoreException;
import synod.storage.files.OpenFile;

/**
 * Holds back all writes to a data directory that is no longer at its path. Thread-safe.
 *
 * <p>A missing directory counts as a disk that hangs, for a limited time: a move that is taken back
 * then costs no restart, and no supervisor starts the replica on an empty directory meanwhile.
 *
 * <p>It looks only at which lock file is at the path, so it misses files that are overwritten in
 * place.
 */
final class DirectoryWatch {
  private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  private final Path data;
  private final OpenFile lock;
  private final Duration timeout;
  private final Consumer<String> warn;

  /** By {@link System#nanoTime}. All threads wait until the same moment. */
  private volatile OptionalLong missingSince = OptionalLong.empty();

  /** The caller holds the {@link DirectoryLock}. */
  DirectoryWatch(Path data, Duration timeout, Consumer<String> warn) {
    this.data = data;
    this.lock = OpenFile.at(data.resolve(DirectoryLock.FILE));
    this.timeout = timeout;
    this.warn = warn;
  }

  /**
   * Returns when the directory is at its path.
   *
   * @throws StoreException if another one is there, or none has come back in time
   */
  void awaitInPlace() {
    if (lock.find() != OpenFile.Found.SAME) {
      awaitReturn();
    }
  }

  /** How long a write has been waiting for the directory; zero if none waits. */
  Duration waits() {
    OptionalLong since = missingSince;
    return since.isEmpty()
        ? Duration.ZERO
        : Duration.ofNanos(System.nanoTime() - since.getAsLong());
  }

  private synchronized void awaitReturn() {
    while (lock.find() == OpenFile.Found.MISSING && mayWait()) {
      LockSupport.parkNanos(POLL_NANOS);
    }
    lock.requireInPlace();
    if (missingSince.isPresent()) {
      missingSince = OptionalLong.empty();
      warn.accept("the data directory " + data + " is back, and the replica goes on");
    }
  }

  private boolean mayWait() {
    if (missingSince.isEmpty()) {
      missingSince = OptionalLong.of(System.nanoTime());
      warn.accept(
          "the data directory "
              + data
              + " was moved or deleted: the replica writes nothing more, and ends unless it is back"
              + " within "
              + timeout.toSeconds()
              + " s");
    }
    return System.nanoTime() - missingSince.getAsLong() < timeout.toNanos();
  }
}
