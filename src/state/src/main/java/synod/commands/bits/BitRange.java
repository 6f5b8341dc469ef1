package synod.commands.bits;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.OptionalLong;
import synod.commands.Arguments;
import synod.commands.CommandError;
import synod.commands.StringParts;

/**
 * The bits of a string from one offset to another, both included. It reads them in blocks, so a
 * search costs only the part before its result.
 */
record BitRange(StringParts string, long first, long last) {
  private static final int BLOCK = 8192;

  /** The order of the bytes does not change a count, so this is the one that costs nothing. */
  private static final VarHandle WORD =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

  /** What a range of {@code BITCOUNT} or {@code BITPOS} counts. */
  enum Unit {
    BYTE,
    BIT
  }

  /** A range as a client has given it. Negative positions count from the end. */
  record Request(long start, OptionalLong end, Unit unit) {
    /** Reads {@code [start [end [BYTE|BIT]]]} from this index on. */
    static Request parse(Arguments arguments, int index) {
      int given = arguments.size() - index;
      if (given > 3) {
        throw CommandError.syntax();
      }
      long start = given > 0 ? arguments.integer(index) : 0;
      Unit unit =
          given > 2
              ? arguments.choice(index + 2, Unit.values()).orElseThrow(CommandError::syntax)
              : Unit.BYTE;
      return new Request(
          start,
          given > 1 ? OptionalLong.of(arguments.integer(index + 1)) : OptionalLong.empty(),
          unit);
    }

    /** Whether both positions count from the end, and are in the wrong order. */
    boolean isReversed() {
      return start < 0 && start > end.orElse(0);
    }

    BitRange in(StringParts string) {
      int bits = unit == Unit.BIT ? 1 : Byte.SIZE;
      long size = (long) string.length() * Byte.SIZE / bits;
      long first = Math.min(size, position(start, size));
      long last = Math.min(size - 1, position(end.orElse(-1), size));
      return new BitRange(string, first * bits, (last + 1) * bits - 1);
    }

    private static long position(long given, long size) {
      return Math.max(0, given < 0 ? given + size : given);
    }
  }

  boolean isEmpty() {
    return first > last;
  }

  /** The number of bits that are 1. */
  long count() {
    long count = 0;
    for (long at = first - first % Byte.SIZE; !isEmpty() && at <= last; at += BLOCK * Byte.SIZE) {
      count += count(block(at, false).array());
    }
    return count;
  }

  private static int count(byte[] words) {
    int count = 0;
    for (int at = 0; at < words.length; at += Long.BYTES) {
      count += Long.bitCount((long) WORD.get(words, at));
    }
    return count;
  }

  /** The offset of the first bit with this value. */
  OptionalLong find(boolean bit) {
    for (long at = first - first % Byte.SIZE; !isEmpty() && at <= last; at += BLOCK * Byte.SIZE) {
      ByteBuffer block = block(at, !bit);
      for (int i = 0; i < block.limit(); i += Long.BYTES) {
        long word = block.getLong(i);
        if (word != 0) {
          return OptionalLong.of(at + (long) i * Byte.SIZE + Long.numberOfLeadingZeros(word));
        }
      }
    }
    return OptionalLong.empty();
  }

  /** Whole words from an offset on. The bits outside of the range are 0. */
  private ByteBuffer block(long offset, boolean inverted) {
    int bits = (int) Math.min(BLOCK * Byte.SIZE, last + 1 - offset);
    int length = (bits + Byte.SIZE - 1) / Byte.SIZE;
    int from = (int) (offset / Byte.SIZE);
    byte[] bytes = string.read(from, from + (length + Long.BYTES - 1) / Long.BYTES * Long.BYTES);
    for (int i = 0; inverted && i < length; i++) {
      bytes[i] = (byte) ~bytes[i];
    }
    bytes[0] &= (byte) (0xff >> Math.max(0, first - offset));
    bytes[length - 1] &= (byte) (0xff << (length * Byte.SIZE - bits));
    Arrays.fill(bytes, length, bytes.length, (byte) 0);
    return ByteBuffer.wrap(bytes);
  }
}
