package synod.storage;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import synod.base.StoreException;
import synod.storage.files.DurableFiles;
import synod.storage.files.DurableFiles.CloseStack;
import synod.system.FileSync;
import synod.system.PrivateFiles;

/**
 * Keeps everybody else out of a data directory until it is closed. The operating system releases
 * the lock when the process ends, so a lock is never stale.
 *
 * <p>Two locks are needed. The one on the file {@code lock} keeps other processes out. POSIX drops
 * it as soon as this process closes any channel to that file (see {@link FileLock}). So a second
 * start in this process must not even open the file. The lock on the directory itself prevents
 * that: the JVM has one table of locks for all class loaders, by the number of the file and not by
 * its name. Windows opens no directory; it does not drop locks in that way either.
 */
public final class DirectoryLock implements AutoCloseable {
  public static final String FILE = "lock";

  private final CloseStack closing = new CloseStack();

  private DirectoryLock() {}

  /**
   * Locks the directory.
   *
   * @throws StoreException if it is in use, by this process or by another one
   */
  public static DirectoryLock take(Path directory) {
    DirectoryLock lock = new DirectoryLock();
    try {
      if (!lock.takeShared(directory) || !lock.takeExclusive(directory.resolve(FILE))) {
        throw inUse(directory);
      }
      return lock;
    } catch (RuntimeException e) {
      lock.closing.closeAfter(e);
      throw e;
    }
  }

  /**
   * Keeps replicas out of a directory that is only read. Writes nothing, so the disk may be
   * read-only.
   *
   * @throws StoreException if it is in use
   */
  public static DirectoryLock takeToRead(Path directory) {
    DirectoryLock lock = new DirectoryLock();
    Path file = directory.resolve(FILE);
    try {
      if (!lock.takeShared(directory) || (Files.exists(file) && !lock.takeShared(file))) {
        throw inUse(directory);
      }
      return lock;
    } catch (RuntimeException e) {
      lock.closing.closeAfter(e);
      throw e;
    }
  }

  private static StoreException inUse(Path directory) {
    return new StoreException(
        "the data directory " + directory + " is in use: the replica runs already, stop it first");
  }

  /**
   * Only this process notices the lock: others may share it, and a sync of the directory drops it
   * for the operating system. A directory cannot be locked in another way.
   */
  private boolean takeShared(Path directory) {
    return take(directory, true);
  }

  private boolean takeExclusive(Path file) {
    return take(file, false);
  }

  private boolean take(Path path, boolean shared) {
    try {
      FileChannel channel =
          closing.push(
              shared ? FileChannel.open(path, StandardOpenOption.READ) : PrivateFiles.open(path));
      Optional<FileLock> lock = Optional.ofNullable(channel.tryLock(0, Long.MAX_VALUE, shared));
      lock.ifPresent(closing::push);
      return lock.isPresent();
    } catch (OverlappingFileLockException e) {
      return false;
    } catch (IOException e) {
      if (e instanceof AccessDeniedException && FileSync.isNeverOpen(path)) {
        return true;
      }
      throw DurableFiles.failure("lock", path, e);
    }
  }

  @Override
  public void close() {
    closing.close();
  }
}
