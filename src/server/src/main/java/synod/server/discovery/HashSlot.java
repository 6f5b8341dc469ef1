package synod.server.discovery;

import java.nio.charset.StandardCharsets;
import synod.base.Bytes;

/**
 * The slot of a key in a Redis cluster: CRC-16 (XMODEM) of the key, or of the part in its first
 * braces, modulo 16,384. Source: Redis Cluster specification, hash tags.
 */
final class HashSlot {
  static final int COUNT = 16_384;

  private static final int POLYNOMIAL = 0x1021;

  private HashSlot() {}

  static int of(Bytes key) {
    byte[] bytes = key.array();
    String text = new String(bytes, StandardCharsets.ISO_8859_1);
    int from = text.indexOf('{') + 1;
    int to = from == 0 ? -1 : text.indexOf('}', from);
    boolean hasTag = to > from;
    return crc16(bytes, hasTag ? from : 0, hasTag ? to : bytes.length) % COUNT;
  }

  private static int crc16(byte[] bytes, int from, int to) {
    int crc = 0;
    for (int i = from; i < to; i++) {
      crc ^= (bytes[i] & 0xff) << 8;
      for (int bit = 0; bit < 8; bit++) {
        crc = (crc & 0x8000) == 0 ? crc << 1 : crc << 1 ^ POLYNOMIAL;
      }
    }
    return crc & 0xffff;
  }
}
