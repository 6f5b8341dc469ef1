package synod.commands.bits;

import synod.base.Bytes;
import synod.commands.CommandError;
import synod.commands.Database;
import synod.commands.Decimal;
import synod.commands.StringParts;

/** The bytes of a string around some of its bits. A command changes them here, and then saves. */
final class Bits {
  /** Redis has strings of 512 MiB at most. */
  private static final long END = 1L << 32;

  private final StringParts string;
  private final int first;
  private final byte[] bytes;
  private boolean isChanged;

  private Bits(StringParts string, long from, long to) {
    this.string = string;
    this.first = (int) (from / Byte.SIZE);
    this.bytes = string.read(first, bytesFor(to));
  }

  /** Copies the bytes that hold the bits from one offset to before another. */
  static Bits of(StringParts string, long from, long to) {
    return new Bits(string, from, to);
  }

  /** The same for a command that may change them. The string will grow to hold them all. */
  static Bits toChange(StringParts string, long from, long to, Database database) {
    if (bytesFor(to) > Math.max(string.length(), database.maxValueBytes())) {
      throw CommandError.tooLong();
    }
    Bits bits = new Bits(string, from, to);
    bits.isChanged = bytesFor(to) > string.length();
    return bits;
  }

  private static int bytesFor(long bits) {
    return (int) ((bits + Byte.SIZE - 1) / Byte.SIZE);
  }

  /** Reads an offset that counts units of so many bits. */
  static long offset(Bytes argument, int unit) {
    long units = Decimal.parse(argument).orElse(-1);
    if (units < 0 || units >= END || units * unit >= END) {
      throw CommandError.of("bit offset is not an integer or out of range");
    }
    return units * unit;
  }

  /**
   * The bits as a number without a sign. The first one is the highest. They may end after the copy.
   */
  long get(long offset, int width) {
    int from = indexOf(offset);
    int end = indexOf(offset + width - 1) + 1;
    byte[] stored = end > bytes.length ? string.read(first + from, first + end) : bytes;
    long value = 0;
    for (long bit = offset; bit < offset + width; bit++) {
      int at = indexOf(bit);
      byte holder = at < bytes.length ? bytes[at] : stored[at - from];
      value = value << 1 | ((holder & maskOf(bit)) == 0 ? 0 : 1);
    }
    return value;
  }

  /** Writes the lowest bits of a number. */
  void set(long offset, int width, long value) {
    long different = get(offset, width) ^ value;
    for (long bit = offset + width - 1; bit >= offset; bit--, different >>>= 1) {
      if ((different & 1) != 0) {
        bytes[indexOf(bit)] ^= maskOf(bit);
        isChanged = true;
      }
    }
  }

  private int indexOf(long bit) {
    return (int) (bit / Byte.SIZE) - first;
  }

  private static byte maskOf(long bit) {
    return (byte) (0x80 >> (bit % Byte.SIZE));
  }

  boolean isChanged() {
    return isChanged;
  }

  /** Bits that are as they were cost no write, and are no change for {@code WATCH}. */
  void save(Bytes key, Database database) {
    if (isChanged) {
      database.key(key).overwrite(first, bytes);
    }
  }
}
