package synod.tools.transfer.copy;

import java.io.BufferedInputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;

/** A temporary file without a name, which one thread appends to and another one reads. */
public final class SpoolFile implements AutoCloseable {
  /** A replica may share the disk. */
  private static final long RESERVE = 256 << 20;

  private static final int BYTES_PER_CHECK = 8 << 20;

  private final File directory = new File(System.getProperty("java.io.tmpdir"));
  private final RandomAccessFile file;
  private long size;

  /** The disk is full or broken. Another link would not help. */
  public static final class Unusable extends IOException {
    private static final long serialVersionUID = 1;

    private Unusable(File directory, IOException cause) {
      super(
          "what the source sends waits in a temporary file in "
              + directory
              + " (JDK_JAVA_OPTIONS=-Djava.io.tmpdir=DIR names another directory): "
              + cause.getMessage(),
          cause);
    }
  }

  public SpoolFile() throws Unusable {
    try {
      Path path = Files.createTempFile(directory.toPath(), "synod-import", ".spool");
      file = new RandomAccessFile(path.toFile(), "rw");
      if (!path.toFile().delete()) {
        path.toFile().deleteOnExit(); // Windows deletes no open file
      }
    } catch (IOException e) {
      throw new Unusable(directory, e);
    }
  }

  public synchronized long size() {
    return size;
  }

  public synchronized void append(byte[] bytes, int count) throws Unusable {
    try {
      if ((size + count) / BYTES_PER_CHECK > size / BYTES_PER_CHECK
          && directory.getUsableSpace() < Math.min(RESERVE, directory.getTotalSpace() / 10)) {
        throw new IOException("the disk is nearly full");
      }
      file.seek(size);
      file.write(bytes, 0, count);
      size += count;
    } catch (IOException e) {
      throw new Unusable(directory, e);
    }
  }

  /** Returns how many bytes it has read; -1 at the present end. */
  public synchronized int read(long at, byte[] into, int from, int count) throws Unusable {
    try {
      file.seek(at);
      return file.read(into, from, count);
    } catch (IOException e) {
      throw new Unusable(directory, e);
    }
  }

  /** Reads from the start. It need not be closed. */
  public InputStream open() {
    return new BufferedInputStream(
        new Blocks() {
          private long at;

          @Override
          public int read(byte[] into, int from, int count) throws IOException {
            int read = SpoolFile.this.read(at, into, from, count);
            at += Math.max(0, read);
            return read;
          }
        },
        Blocks.BYTES);
  }

  /** A stream that is read in blocks. */
  public abstract static class Blocks extends InputStream {
    public static final int BYTES = 64 << 10;

    @Override
    public abstract int read(byte[] into, int from, int count) throws IOException;

    @Override
    public int read() throws IOException {
      byte[] one = new byte[1];
      return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }
  }

  @Override
  public synchronized void close() {
    try {
      file.close();
    } catch (IOException e) {
      // Nothing in it is needed any more.
    }
  }
}
