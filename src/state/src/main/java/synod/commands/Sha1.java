package synod.commands;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import synod.base.Bytes;

/** The hash by which clients call a script. */
public final class Sha1 {
  private Sha1() {}

  /** Returns 40 hexadecimal digits in lower case. */
  public static Bytes hex(Bytes text) {
    try {
      byte[] hash = MessageDigest.getInstance("SHA-1").digest(text.array());
      return Bytes.of(HexFormat.of().formatHex(hash).getBytes(StandardCharsets.US_ASCII));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JDK has SHA-1", e);
    }
  }
}
