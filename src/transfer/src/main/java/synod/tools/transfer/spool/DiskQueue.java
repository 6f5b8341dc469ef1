package synod.tools.transfer.spool;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import synod.tools.transfer.copy.SpoolFile;

/**
 * Bytes on their way from a fast thread to a slow one. They wait in files, each of which is deleted
 * when it has been read. The reader gets the error that has ended the writer after the last byte.
 */
public final class DiskQueue extends SpoolFile.Blocks {
  private static final long FILE_BYTES = 32 << 20;

  private final Deque<SpoolFile> files = new ArrayDeque<>();
  private Optional<IOException> end = Optional.empty();
  private long readInFirst;
  private long unread;

  public synchronized void add(byte[] bytes, int count) throws IOException {
    checkEnd();
    if (files.isEmpty() || files.getLast().size() >= FILE_BYTES) {
      files.add(new SpoolFile());
    }
    files.getLast().append(bytes, count);
    unread += count;
    notifyAll();
  }

  public synchronized void endWith(IOException cause) {
    end = end.or(() -> Optional.of(cause));
    notifyAll();
  }

  /** Throws if no more bytes will be added. */
  public synchronized void checkEnd() throws IOException {
    if (end.isPresent()) {
      throw end.get();
    }
  }

  @Override
  public synchronized int available() {
    return (int) Math.min(unread, Integer.MAX_VALUE);
  }

  @Override
  public synchronized int read(byte[] into, int from, int count) throws IOException {
    while (unread == 0) {
      checkEnd();
      try {
        wait();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new InterruptedIOException("interrupted");
      }
    }
    if (readInFirst == files.getFirst().size()) {
      files.removeFirst().close();
      readInFirst = 0;
    }
    int read = files.getFirst().read(readInFirst, into, from, count);
    readInFirst += read;
    unread -= read;
    return read;
  }

  @Override
  public synchronized void close() {
    endWith(new IOException("the link is closed"));
    files.forEach(SpoolFile::close);
    files.clear();
    unread = 0;
  }
}
