package synod.logging;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;

/**
 * A stream whose writers never wait for its reader. A thread of its own passes the bytes on.
 *
 * <p>Invariants: 1. the bytes of one write are passed on together, or dropped together; 2. at most
 * {@link #MAX_BYTES} wait; 3. dropped lines are reported once the reader has caught up.
 */
final class QueuedOutput extends OutputStream {
  static final int MAX_BYTES = 1 << 20;

  private final OutputStream target;
  private final LongConsumer dropped;

  /** The first one stays here while it is written. */
  @GuardedBy("this")
  private final Queue<byte[]> writes = new ArrayDeque<>();

  @GuardedBy("this")
  private int waitingBytes;

  @GuardedBy("this")
  private long droppedLines;

  private QueuedOutput(OutputStream target, LongConsumer dropped) {
    this.target = target;
    this.dropped = dropped;
  }

  /** {@code dropped} gets a number of lines, and may write to this stream. */
  static QueuedOutput start(String thread, OutputStream target, LongConsumer dropped) {
    QueuedOutput output = new QueuedOutput(target, dropped);
    Thread writer = new Thread(output::passOn, thread);
    writer.setDaemon(true);
    writer.start();
    return output;
  }

  @Override
  public void write(int value) {
    write(new byte[] {(byte) value}, 0, 1);
  }

  @Override
  public synchronized void write(byte[] bytes, int offset, int length) {
    if (length <= MAX_BYTES - waitingBytes) {
      writes.add(Arrays.copyOfRange(bytes, offset, offset + length));
      waitingBytes += length;
      notifyAll();
    } else {
      for (int i = offset; i < offset + length; i++) {
        droppedLines += bytes[i] == '\n' ? 1 : 0;
      }
    }
  }

  /** Waits until the reader has everything, but no longer than this. */
  synchronized void drain(Duration timeout) {
    long end = System.nanoTime() + timeout.toNanos();
    try {
      while (!writes.isEmpty() && end - System.nanoTime() > 0) {
        TimeUnit.NANOSECONDS.timedWait(this, end - System.nanoTime());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void passOn() {
    try {
      while (true) {
        passOn(next());
        long lines = finishWrite();
        if (lines > 0) {
          dropped.accept(lines);
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void passOn(byte[] bytes) {
    try {
      target.write(bytes);
    } catch (IOException ignored) {
      // The reader has gone. System.out ignores that as well.
    }
  }

  private synchronized byte[] next() throws InterruptedException {
    while (writes.isEmpty()) {
      wait();
    }
    return writes.element();
  }

  /** Returns the number of dropped lines to report now. */
  private synchronized long finishWrite() {
    waitingBytes -= writes.remove().length;
    if (!writes.isEmpty()) {
      return 0;
    }
    notifyAll();
    long lines = droppedLines;
    droppedLines = 0;
    return lines;
  }
}
