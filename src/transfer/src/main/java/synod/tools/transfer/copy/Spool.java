package synod.tools.transfer.copy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import synod.base.Bytes;
import synod.tools.console.shell.ConsoleCommand;

/**
 * Numbers and strings that are written once, and then read from several places in turn. What
 * exceeds the buffer goes to a temporary file.
 */
final class Spool implements AutoCloseable {
  private static final int IN_MEMORY = 1 << 20;
  private static final int READ_AHEAD = 4096;

  private final ByteBuffer tail = ByteBuffer.allocate(IN_MEMORY);
  private Optional<SpoolFile> file = Optional.empty();
  private long inFile;

  long size() {
    return inFile + tail.position();
  }

  void put(long... numbers) throws ConsoleCommand.Failed {
    for (long number : numbers) {
      if (tail.remaining() < Long.BYTES) {
        spill();
      }
      tail.putLong(number);
    }
  }

  void put(Bytes string) throws ConsoleCommand.Failed {
    put(string.size());
    for (int at = 0; at < string.size(); ) {
      if (!tail.hasRemaining()) {
        spill();
      }
      int count = Math.min(tail.remaining(), string.size() - at);
      tail.put(string.array(), at, count);
      at += count;
    }
  }

  private void spill() throws ConsoleCommand.Failed {
    try {
      if (file.isEmpty()) {
        file = Optional.of(new SpoolFile());
      }
      file.get().append(tail.array(), tail.position());
      inFile += tail.position();
      tail.clear();
    } catch (IOException e) {
      throw new ConsoleCommand.Failed(String.valueOf(e.getMessage()));
    }
  }

  private void read(long from, ByteBuffer into) throws ConsoleCommand.Failed {
    try {
      long at = from;
      while (into.hasRemaining() && at < inFile) {
        int offset = into.arrayOffset() + into.position();
        int count = file.orElseThrow().read(at, into.array(), offset, into.remaining());
        if (count < 0) {
          throw new IOException("the file has become shorter");
        }
        into.position(into.position() + count);
        at += count;
      }
      if (into.hasRemaining()) {
        into.put(tail.array(), (int) (at - inFile), into.remaining());
      }
    } catch (IOException e) {
      throw new ConsoleCommand.Failed(String.valueOf(e.getMessage()));
    }
  }

  /** Reads what was written between two sizes of the spool. */
  final class Section {
    private final ByteBuffer ahead;
    private final long end;
    private long next;

    Section(long from, long end) {
      this.ahead = ByteBuffer.allocate((int) Math.min(READ_AHEAD, end - from)).limit(0);
      this.next = from;
      this.end = end;
    }

    boolean hasMore() {
      return ahead.hasRemaining() || next < end;
    }

    long number() throws ConsoleCommand.Failed {
      return ByteBuffer.wrap(bytes(Long.BYTES)).getLong();
    }

    Bytes string() throws ConsoleCommand.Failed {
      return Bytes.of(bytes((int) number()));
    }

    private byte[] bytes(int size) throws ConsoleCommand.Failed {
      byte[] bytes = new byte[size];
      for (int at = 0; at < size; ) {
        if (!ahead.hasRemaining()) {
          read(next, ahead.clear().limit((int) Math.min(ahead.capacity(), end - next)));
          next += ahead.flip().remaining();
        }
        int count = Math.min(ahead.remaining(), size - at);
        ahead.get(bytes, at, count);
        at += count;
      }
      return bytes;
    }
  }

  @Override
  public void close() {
    file.ifPresent(SpoolFile::close);
  }
}
