package synod.system;

import com.sun.nio.file.ExtendedOpenOption;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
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

  private DirectIo() {}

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
    return FileChannel.open(file, StandardOpenOption.READ, ExtendedOpenOption.DIRECT);
  }
}
