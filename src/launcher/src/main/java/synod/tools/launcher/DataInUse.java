package synod.tools.launcher;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Locale;
import synod.storage.files.DurableFiles;

/**
 * Finds replicas that {@code start} has not started, such as those of systemd, by the locks of
 * their data directories. Call it only for replicas that have no process of the launcher.
 */
final class DataInUse {
  private DataInUse() {}

  static void refuseAny(Path run) throws Refused, IOException {
    for (Path directory : DurableFiles.list(run.resolve("data"))) {
      refuse(run, String.valueOf(directory.getFileName()));
    }
  }

  static void refuse(Path run, String id) throws Refused, IOException {
    Path directory = run.resolve("data").resolve(id);
    if (isTaken(directory.resolve("lock"))) {
      throw new Refused(
          Refused.FAILED,
          String.format(
              Locale.ROOT,
              "%s is in use: replica %s runs as a service or in the foreground. With systemd, use"
                  + " 'systemctl stop synod@%2$s' or 'systemctl restart synod@%2$s'",
              directory,
              id));
    }
  }

  private static boolean isTaken(Path lock) throws IOException {
    if (!Files.exists(lock)) {
      return false;
    }
    try (FileChannel file = FileChannel.open(lock, StandardOpenOption.WRITE);
        FileLock taken = file.tryLock()) {
      return taken == null;
    }
  }
}
