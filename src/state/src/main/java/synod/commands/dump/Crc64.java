package synod.commands.dump;

/** The checksum of Redis: CRC-64 with the polynomial of Jones, reflected, beginning with 0. */
final class Crc64 {
  /** 0xad93d23594c935a9 with its bits in reverse order. */
  private static final long POLYNOMIAL = Long.reverse(0xad93d23594c935a9L);

  private static final long[] TABLE = new long[1 << Byte.SIZE];

  static {
    for (int i = 0; i < TABLE.length; i++) {
      long crc = i;
      for (int bit = 0; bit < Byte.SIZE; bit++) {
        crc = (crc & 1) == 0 ? crc >>> 1 : crc >>> 1 ^ POLYNOMIAL;
      }
      TABLE[i] = crc;
    }
  }

  private Crc64() {}

  /** The checksum of the first bytes. */
  static long of(byte[] bytes, int length) {
    return after(0, bytes, 0, length);
  }

  /** Continues a checksum with the bytes from one index to before another. */
  static long after(long before, byte[] bytes, int from, int to) {
    long crc = before;
    for (int i = from; i < to; i++) {
      crc = TABLE[(int) (crc ^ bytes[i]) & 0xff] ^ crc >>> Byte.SIZE;
    }
    return crc;
  }
}
