package synod.store.elements;

import java.util.OptionalLong;
import synod.base.Bytes;
import synod.commands.Decimal;
import synod.commands.Slice;
import synod.store.encoding.ByteReader;
import synod.store.encoding.ByteWriter;

/**
 * The items of which packed collections and runs consist: strings, integers and scores. A string
 * that is the {@linkplain Decimal text of an integer} is stored as that integer. So equal strings
 * have equal bytes, and a search decodes nothing.
 *
 * <pre>
 *   first byte   what follows
 *   0 to 127     a string of that length
 *   128 to 239   nothing: the integers 0 to 111
 *   241 to 248   an integer of 1 to 8 bytes with a sign, the highest first
 *   249          a length of 4 bytes, and a string
 *   250          the 8 bytes of a score that is no integer
 * </pre>
 */
final class Pack {
  private static final int SMALL_INTEGER = 128;
  private static final int INTEGER = 240;
  private static final int LONG_STRING = 249;
  private static final int REAL = 250;

  private Pack() {}

  // ---------------------------------------------------------------- writing

  static int sizeOf(Bytes string) {
    OptionalLong integer = Decimal.parse(string);
    if (integer.isPresent()) {
      return sizeOf(integer.getAsLong());
    }
    return string.size() + (string.size() < SMALL_INTEGER ? 1 : 1 + Integer.BYTES);
  }

  static ByteWriter write(ByteWriter to, Bytes string) {
    OptionalLong integer = Decimal.parse(string);
    if (integer.isPresent()) {
      return write(to, integer.getAsLong());
    }
    int size = string.size();
    return (size < SMALL_INTEGER ? to.putByte(size) : to.putByte(LONG_STRING).putInt(size))
        .raw(string);
  }

  static int sizeOf(long integer) {
    return isSmall(integer) ? 1 : 1 + widthOf(integer);
  }

  static ByteWriter write(ByteWriter to, long integer) {
    if (isSmall(integer)) {
      return to.putByte(SMALL_INTEGER + (int) integer);
    }
    int width = widthOf(integer);
    return writeSigned(to.putByte(INTEGER + width), integer, width);
  }

  private static boolean isSmall(long integer) {
    return integer >= 0 && integer < INTEGER - SMALL_INTEGER;
  }

  /** The bytes that an integer needs with its sign. */
  static int widthOf(long integer) {
    return (Long.SIZE - Long.numberOfLeadingZeros(integer < 0 ? ~integer : integer)) / Byte.SIZE
        + 1;
  }

  static ByteWriter writeSigned(ByteWriter to, long integer, int width) {
    for (int rest = width - 1; rest >= 0; rest--) {
      to.putByte((int) (integer >> (Byte.SIZE * rest)));
    }
    return to;
  }

  static int sizeOfScore(double score) {
    return isInteger(score) ? sizeOf((long) score) : 1 + Long.BYTES;
  }

  /** The score -0 becomes 0. */
  static ByteWriter writeScore(ByteWriter to, double score) {
    return isInteger(score)
        ? write(to, (long) score)
        : to.putByte(REAL).putLong(Double.doubleToLongBits(score));
  }

  private static boolean isInteger(double score) {
    return (double) (long) score == score;
  }

  // ---------------------------------------------------------------- reading

  /** Where the item that begins at an index ends. */
  static int after(byte[] array, int at) {
    if (array[at] >= 0) {
      return at + 1 + array[at];
    }
    int first = array[at] & 0xff;
    if (first < LONG_STRING) {
      return at + 1 + Math.max(0, first - INTEGER);
    }
    return first == REAL
        ? at + 1 + Long.BYTES
        : at + 1 + Integer.BYTES + (int) readSigned(array, at + 1, Integer.BYTES);
  }

  static Slice string(byte[] array, int at) {
    if (array[at] >= 0) {
      return new Slice(array, at + 1, at + 1 + array[at]);
    }
    return (array[at] & 0xff) == LONG_STRING
        ? new Slice(array, at + 1 + Integer.BYTES, after(array, at))
        : Slice.of(Decimal.write(integer(array, at)));
  }

  static long integer(byte[] array, int at) {
    int first = array[at] & 0xff;
    return first < INTEGER ? first - SMALL_INTEGER : readSigned(array, at + 1, first - INTEGER);
  }

  static long readSigned(byte[] array, int at, int width) {
    long integer = array[at];
    for (int i = 1; i < width; i++) {
      integer = (integer << Byte.SIZE) | (array[at + i] & 0xff);
    }
    return integer;
  }

  static double score(byte[] array, int at) {
    return (array[at] & 0xff) == REAL
        ? Double.longBitsToDouble((long) ByteReader.LONG.get(array, at + 1))
        : (double) integer(array, at);
  }
}
