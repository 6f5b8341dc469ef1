package synod.commands.dump;

import java.util.Arrays;
import synod.base.Bytes;

/** The payload that is being written. */
final class Output {
  private byte[] bytes = new byte[64];
  private int size;

  /** The bytes so far, with room after them. */
  byte[] bytes(int room) {
    return Arrays.copyOf(bytes, size + room);
  }

  private void grow(int more) {
    if (size + more > bytes.length) {
      bytes = Arrays.copyOf(bytes, Math.max(2 * bytes.length, size + more));
    }
  }

  void putByte(int value) {
    grow(1);
    bytes[size++] = (byte) value;
  }

  /** The lowest byte comes first. */
  void putNumber(long value, int length) {
    for (int i = 0; i < length; i++) {
      putByte((int) (value >>> (i * Byte.SIZE)));
    }
  }

  /** The length has no sign. {@link ValueReader} has the opposite. */
  void putLength(long length) {
    if (length >>> 6 == 0) {
      putByte((int) length);
    } else if (length >>> 14 == 0) {
      putByte(0x40 | (int) (length >>> 8));
      putByte((int) length);
    } else if (length >>> 32 == 0) {
      putByte(0x80);
      putNumber(Integer.reverseBytes((int) length), Integer.BYTES);
    } else {
      putByte(0x81);
      putNumber(Long.reverseBytes(length), Long.BYTES);
    }
  }

  void putString(Bytes string) {
    putLength(string.size());
    putBytes(string.array());
  }

  void putBytes(byte[] more) {
    grow(more.length);
    System.arraycopy(more, 0, bytes, size, more.length);
    size += more.length;
  }

  int size() {
    return size;
  }
}
