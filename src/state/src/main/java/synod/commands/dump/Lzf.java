package synod.commands.dump;

import static synod.commands.dump.PayloadInput.check;

/**
 * Unpacks what LibLZF has compressed. The data are runs of literals, and references to what came
 * before.
 *
 * <pre>
 *   000nnnnn                      n + 1 literals follow
 *   nnnooooo oooooooo             n + 2 bytes from o + 1 bytes before the end of the output
 *   111ooooo nnnnnnnn oooooooo    n + 9 bytes, likewise
 * </pre>
 */
final class Lzf {
  /** Three bytes stand for 264 at most. */
  static final long MAX_GROWTH = 88;

  private static final int MAX_SHORT_LENGTH = 7;

  private Lzf() {}

  static byte[] unpack(byte[] packed, int size) {
    byte[] unpacked = new byte[size];
    int from = 0;
    int to = 0;
    while (from < packed.length) {
      int control = packed[from++] & 0xff;
      int length = control >>> 5;
      if (length == 0) {
        length = control + 1;
        check(length <= packed.length - from && length <= size - to);
        System.arraycopy(packed, from, unpacked, to, length);
        from += length;
        to += length;
        continue;
      }
      check(packed.length - from > (length == MAX_SHORT_LENGTH ? 1 : 0));
      length += 2 + (length == MAX_SHORT_LENGTH ? packed[from++] & 0xff : 0);
      int distance = 1 + ((control & 0x1f) << 8 | (packed[from++] & 0xff));
      check(distance <= to && length <= size - to);
      for (int i = 0; i < length; i++, to++) {
        unpacked[to] = unpacked[to - distance]; // the two may overlap
      }
    }
    check(to == size);
    return unpacked;
  }
}
