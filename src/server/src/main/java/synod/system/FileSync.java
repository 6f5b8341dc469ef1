package synod.system;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Syncs a file or a directory by its name. */
public final class FileSync {
  private FileSync() {}

  /** Syncs the content of a file, or the names in a directory. */
  public static void sync(Path path) throws IOException {
    // Windows flushes only a file that is open for writing.
    boolean writes = OperatingSystem.IS_WINDOWS && Files.isRegularFile(path);
    try (FileChannel channel =
        FileChannel.open(path, writes ? StandardOpenOption.WRITE : StandardOpenOption.READ)) {
      channel.force(true);
    } catch (AccessDeniedException e) {
      if (!isNeverOpen(path)) {
        throw e;
      }
    }
  }

  /**
   * After a denied access: whether the system opens no directory at all, as Windows does. It cannot
   * sync one then, and a rename is as durable as the journal of the file system makes it.
   */
  public static boolean isNeverOpen(Path path) {
    return Files.isDirectory(path) && Files.isReadable(path);
  }
}
