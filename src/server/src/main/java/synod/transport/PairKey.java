package synod.transport;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Signs with the {@link synod.system.LinkKey}s of two processes together. A stranger can choose one
 * of them, but learns nothing from a signature without the other. Thread-safe.
 */
final class PairKey {
  static final int SIGNATURE_BYTES = 32;

  private static final String ALGORITHM = "HmacSHA256";

  /** A signature is valid for only one of these. */
  enum Purpose {
    LISTENS,
    CONNECTS,
    SEALS
  }

  private final Mac mac;

  /** The order of the keys does not matter. The first call loads many classes. */
  PairKey(byte[] one, byte[] other) {
    boolean isFirst = Arrays.compare(one, other) < 0;
    byte[] both = new byte[one.length + other.length];
    ByteBuffer.wrap(both).put(isFirst ? one : other).put(isFirst ? other : one);
    try {
      mac = Mac.getInstance(ALGORITHM);
      mac.init(new SecretKeySpec(both, ALGORITHM));
    } catch (GeneralSecurityException missing) {
      throw new IllegalStateException(missing);
    }
  }

  synchronized byte[] sign(Purpose purpose, byte[]... parts) {
    mac.update(purpose.name().getBytes(StandardCharsets.US_ASCII));
    for (byte[] part : parts) {
      mac.update(ByteBuffer.allocate(Integer.BYTES).putInt(part.length).flip());
      mac.update(part);
    }
    return mac.doFinal();
  }
}
