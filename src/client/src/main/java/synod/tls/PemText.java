package synod.tls;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The content of a PEM file (RFC 7468): certificates and keys in any order, with any text between
 * them. {@link CertificateFactory} gets only the blocks, since it fails on a key or a byte order
 * mark. The text between them must not hold the remains of a certificate: a second authority would
 * else be missing without a word.
 */
final class PemText {
  private static final Pattern CERTIFICATE =
      Pattern.compile("-----BEGIN ((?:X509 |TRUSTED )?CERTIFICATE)-----([^-]+)-----END \\1-----");

  private static final Pattern KEY =
      Pattern.compile("-----BEGIN ((?:RSA |EC )?PRIVATE KEY)-----([^-]+)-----END \\1-----");

  /** A whole block of any kind but a certificate. An encrypted key has headers with dashes. */
  private static final Pattern OTHER_BLOCK =
      Pattern.compile(
          "-----BEGIN ((?!(?:X509 |TRUSTED )?(?i:CERTIFICATE) *-|PKCS7|CMS)[\\w. ]+)-----"
              + "(?:[^-]++|-(?!-))*+-----END \\1-----");

  /**
   * What must not stand between the blocks. The base64 of a certificate begins with MI. A comment
   * may mention BEGIN and END, so they count only as the first word of a line.
   */
  private static final List<Damage> DAMAGE =
      List.of(
          new Damage(
              "[\\x00-\\x08][^\\r\\n]",
              "has binary data, or text in UTF-16: add PEM text in ASCII or UTF-8"),
          new Damage(
              "BEGIN (PKCS7|CMS)", "begins PKCS #7: 'openssl pkcs7 -print_certs' converts it"),
          new Damage(
              "(?m)^[\\W&&\\V]*(-----(BEGIN|END)|(BEGIN|END) CERTIFICATE(?! +\\w))"
                  + "|\\bMI[A-Za-z0-9+/]{60}",
              "is in a certificate or key that is not whole: it needs its lines BEGIN and END, each"
                  + " with five dashes on both sides"));

  private record Damage(String pattern, String cause) {}

  private static final int SEQUENCE = 0x30;
  private static final int OCTET_STRING = 4;
  private static final byte[] VERSION_0 = {2, 1, 0};

  private final Path file;
  private final String text;

  private PemText(Path file, String text) {
    this.file = file;
    this.text = text;
  }

  /**
   * Reads the file.
   *
   * @throws CertificateFileException if it cannot be read
   */
  static PemText read(Path file) {
    try {
      return new PemText(file, Files.readString(file, StandardCharsets.ISO_8859_1));
    } catch (NoSuchFileException e) {
      throw new CertificateFileException(file, "does not exist");
    } catch (FileSystemException e) {
      throw new CertificateFileException(
          file, "cannot be read: " + (e.getReason() == null ? "no permission" : e.getReason()));
    } catch (IOException e) {
      throw new CertificateFileException(file, "cannot be read: " + e.getMessage());
    }
  }

  /** At least one, in the order of the file. */
  List<X509Certificate> certificates() {
    try {
      CertificateFactory factory = CertificateFactory.getInstance("X.509");
      List<Certificate> found = new ArrayList<>();
      for (MatchResult block : CERTIFICATE.matcher(text).results().toList()) {
        byte[] encoded = decode(block);
        found.add(factory.generateCertificate(new ByteArrayInputStream(encoded)));
      }
      if (found.isEmpty() && !text.contains("CERTIFICATE")) {
        throw holdsNo("certificate");
      }
      refuseDamage();
      if (found.isEmpty()) {
        throw holdsNo("certificate");
      }
      return found.stream().map(X509Certificate.class::cast).toList();
    } catch (CertificateException | IllegalArgumentException e) {
      throw new CertificateFileException(file, "is no certificate: " + e.getMessage());
    }
  }

  private void refuseDamage() {
    String between = blanked(blanked(text, CERTIFICATE), OTHER_BLOCK);
    for (Damage damage : DAMAGE) {
      Matcher remains = Pattern.compile(damage.pattern()).matcher(between);
      if (remains.find()) {
        throw damaged(remains.start(), damage.cause());
      }
    }
  }

  private static String blanked(String text, Pattern blocks) {
    return blocks.matcher(text).replaceAll(block -> "\n".repeat(block.group().length()));
  }

  private CertificateFileException damaged(int at, String cause) {
    int line = text.substring(0, at).split("\r\n|\r|\n", -1).length;
    return new CertificateFileException(file, "is damaged: line " + line + " " + cause);
  }

  /** The decoder would skip a {@code #}, and the backslash of {@code \n}. */
  private byte[] decode(MatchResult block) {
    if (block.group(2).contains("\\")) {
      throw new CertificateFileException(file, "has \\n as text: write line ends in its place");
    }
    if (block.group(2).contains("#")) {
      throw damaged(
          block.start(), "begins a block with a comment in it: delete what is not to count");
    }
    return Base64.getMimeDecoder().decode(block.group(2));
  }

  private CertificateFileException holdsNo(String kind) {
    return new CertificateFileException(
        file,
        "holds no "
            + kind
            + " in the PEM format: that is text in ASCII or UTF-8, not UTF-16, DER or PKCS #7");
  }

  boolean hasKey() {
    return KEY.matcher(text).find();
  }

  /** The private key of a certificate with this public key. */
  PrivateKey key(PublicKey publicKey) throws GeneralSecurityException {
    Matcher pem = KEY.matcher(text);
    if (!pem.find()) {
      throw text.contains("ENCRYPTED")
          ? new CertificateFileException(
              file, "is protected by a password: 'openssl pkcs8 -topk8 -nocrypt' removes it")
          : holdsNo("private key");
    }
    String algorithm = publicKey.getAlgorithm();
    try {
      byte[] encoded = decode(pem);
      boolean isPkcs8 = pem.group(1).equals("PRIVATE KEY");
      return KeyFactory.getInstance(algorithm)
          .generatePrivate(new PKCS8EncodedKeySpec(isPkcs8 ? encoded : pkcs8(encoded, publicKey)));
    } catch (GeneralSecurityException | IllegalArgumentException e) {
      throw new CertificateFileException(file, "holds no " + algorithm + " key: " + e.getMessage());
    }
  }

  /**
   * Wraps a key of OpenSSL's older formats, PKCS #1 (RSA) and SEC 1 (EC), as RFC 5208, 5 says. Its
   * algorithm and parameters are those of the public key (RFC 5280, 4.1): a sequence at the start
   * of the outer one.
   */
  private static byte[] pkcs8(byte[] key, PublicKey publicKey) {
    byte[] info = publicKey.getEncoded();
    int start = 2 + lengthBytes(info[1]);
    // No algorithm of a key has parameters of 128 bytes or more, except explicit curves.
    int end = start + 2 + info[start + 1];
    ByteArrayOutputStream content = new ByteArrayOutputStream();
    content.writeBytes(VERSION_0);
    content.write(info, start, end - start);
    content.writeBytes(der(OCTET_STRING, key));
    return der(SEQUENCE, content.toByteArray());
  }

  /** The bytes of a length after its first: X.690, 8.1.3. */
  private static int lengthBytes(byte first) {
    return first < 0 ? first & 0x7f : 0;
  }

  /** The length is as short as possible: X.690, 10.1. */
  private static byte[] der(int tag, byte[] content) {
    ByteArrayOutputStream encoded = new ByteArrayOutputStream();
    encoded.write(tag);
    byte[] length = BigInteger.valueOf(content.length).toByteArray();
    if (length.length == 1) {
      encoded.writeBytes(length);
    } else {
      // A first byte of 0 is the sign of the BigInteger.
      int start = length[0] == 0 ? 1 : 0;
      encoded.write(0x80 | length.length - start);
      encoded.write(length, start, length.length - start);
    }
    encoded.writeBytes(content);
    return encoded.toByteArray();
  }
}
