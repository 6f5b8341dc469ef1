package synod.tools.load;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.nio.ByteBuffer;
import java.util.SplittableRandom;

/**
 * The requests of one client. The bytes are built once, and only the digits of the key change. The
 * bytes are in direct buffers, which a socket reads without a copy.
 */
final class LoadRequests {
  private static final int SEED = 7;

  private final ByteBuffer[] get;
  private final ByteBuffer[] put;
  private final int getKeyAt;
  private final int putKeyAt;

  /** {@code value}: the result of {@link #value}, which clients may share. */
  LoadRequests(ByteBuffer value) {
    String key = "$" + LoadPlan.keyName(0).length() + "\r\n" + LoadPlan.KEY_PREFIX;
    String getHead = "*2\r\n$3\r\nGET\r\n" + key;
    String putHead = "*3\r\n$3\r\nSET\r\n" + key;
    String digits = "0".repeat(LoadPlan.KEY_DIGITS);
    int valueBytes = value.limit() - 2;
    this.getKeyAt = getHead.length();
    this.putKeyAt = putHead.length();
    this.get = new ByteBuffer[] {direct(getHead + digits + "\r\n")};
    this.put =
        new ByteBuffer[] {
          direct(putHead + digits + "\r\n$" + valueBytes + "\r\n"), value.duplicate()
        };
  }

  /** Builds a value of random characters, which do not compress, and the line end after it. */
  static ByteBuffer value(int bytes) {
    SplittableRandom random = new SplittableRandom(SEED);
    ByteBuffer value = ByteBuffer.allocateDirect(bytes + 2);
    for (int i = 0; i < bytes; i++) {
      value.put((byte) ('0' + random.nextInt('z' - '0')));
    }
    return value.put((byte) '\r').put((byte) '\n').flip().asReadOnlyBuffer();
  }

  private static ByteBuffer direct(String text) {
    byte[] bytes = text.getBytes(US_ASCII);
    return ByteBuffer.allocateDirect(bytes.length).put(bytes).flip();
  }

  /** Valid until the next call. */
  ByteBuffer[] get(int key) {
    return withKey(get, getKeyAt, key);
  }

  /** Valid until the next call. */
  ByteBuffer[] put(int key) {
    return withKey(put, putKeyAt, key);
  }

  private static ByteBuffer[] withKey(ByteBuffer[] request, int keyAt, int key) {
    for (int i = 0; i < LoadPlan.KEY_DIGITS; i++) {
      request[0].put(keyAt + i, LoadPlan.keyDigit(key, i));
    }
    for (ByteBuffer part : request) {
      part.rewind();
    }
    return request;
  }
}
