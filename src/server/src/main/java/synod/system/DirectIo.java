package synod.system;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * Reads files past the page cache, which may have what the disk has not.
 *
 * <p>Windows reads through its cache. The JDK there leaks a handle when it opens a file for direct
 * I/O, and that file can then never be replaced.
 */
public final class DirectIo {
  /** A multiple of the block size of any disk. */
  public static final int BLOCK = 64 << 10;

  /** The option with which a file is opened for such reads. */
  public static final OpenOption DIRECT = direct();

  private DirectIo() {}

  /**
   * The only way to {@code O_DIRECT}. The module {@code jdk.unsupported} exports it, but the
   * compiler warns of each use by name, and nothing suppresses that warning.
   */
  private static OpenOption direct() {
    try {
      return (OpenOption)
          Class.forName("com.sun.nio.file.ExtendedOpenOption").getField("DIRECT").get(null);
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("this Java lacks the module jdk.unsupported", e);
    }
  }

  /** Returns an aligned buffer. {@code bytes} is a multiple of {@link #BLOCK}. */
  public static ByteBuffer allocate(int bytes) {
    return ByteBuffer.allocateDirect(bytes + BLOCK).alignedSlice(BLOCK).limit(bytes);
  }

  public static boolean isSupported(Path file) {
    return canRead(file, allocate(BLOCK));
  }

  /** Opens the file for direct reads into this buffer, or else for ordinary ones. */
  public static FileChannel openIfSupported(Path file, ByteBuffer buffer) throws IOException {
    return canRead(file, buffer.duplicate())
        ? open(file)
        : FileChannel.open(file, StandardOpenOption.READ);
  }

  private static boolean canRead(Path file, ByteBuffer buffer) {
    if (OperatingSystem.IS_WINDOWS) {
      return false;
    }
    try (FileChannel attempt = open(file)) {
      attempt.read(buffer);
      return true;
    } catch (UnsupportedOperationException | IOException refused) {
      return false;
    }
  }

  private static FileChannel open(Path file) throws IOException {
    return FileChannel.open(file, StandardOpenOption.READ, DIRECT);
  }
}
