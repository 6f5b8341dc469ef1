package synod.system;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;

/** Tells disks apart, and recognises a full one. */
public final class Disks {
  /**
   * Java passes on the text of an error, but not its number. The texts of Windows are those of
   * ERROR_DISK_FULL and ERROR_HANDLE_DISK_FULL in English. In another language, a full disk counts
   * as a failed one.
   */
  private static final List<String> NO_SPACE =
      OperatingSystem.IS_WINDOWS
          ? List.of("There is not enough space on the disk", "The disk is full")
          : List.of(writeToFullDevice());

  private Disks() {}

  /** Whether this reason of a failed operation says that the disk is full. */
  public static boolean meansFull(String reason) {
    return NO_SPACE.stream().anyMatch(reason::startsWith);
  }

  /** Linux has a device that gives the text in the language of this process. */
  private static String writeToFullDevice() {
    String english = "No space left on device";
    try (FileChannel full = FileChannel.open(Path.of("/dev/full"), StandardOpenOption.WRITE)) {
      full.write(ByteBuffer.allocate(1));
      return english;
    } catch (FileSystemException noSuchDevice) {
      return english;
    } catch (IOException e) {
      return String.valueOf(e.getMessage());
    }
  }

  /**
   * Returns equal objects for files on one disk, also if a container sees it under several mounts.
   */
  public static Object of(Path file) throws IOException {
    return FilePermissions.isUnix(file)
        ? Files.getAttribute(file, "unix:dev")
        : Files.getFileStore(file);
  }
}
