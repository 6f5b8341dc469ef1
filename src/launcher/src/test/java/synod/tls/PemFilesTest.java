package synod.tls;

import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECPrivateKey;
import java.security.interfaces.RSAPrivateKey;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import synod.tools.certificates.Certificates;
import synod.transport.OddCertificates;

/** What is wrong with a file is said by its name. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("full")
class PemFilesTest {
  private Path made = Path.of("");

  @BeforeAll
  void make(@TempDir Path directory) {
    made = Certificates.in(directory, 1);
  }

  private static void assertRefused(Path file, String problem, PemFiles files) {
    CertificateFileException refusal = assertThrows(CertificateFileException.class, files::load);
    assertTrue(refusal.getMessage().startsWith(file + " " + problem), refusal::getMessage);
  }

  @Test
  void aClientNeedsNoCertificateOfItsOwn(@TempDir Path directory) throws IOException {
    Files.copy(made.resolve("ca.pem"), directory.resolve("ca.pem"));

    PemFiles files = PemFiles.ofClient(directory);

    assertEquals(Optional.empty(), files.identity());
    assertEquals("TLS", files.load().getProtocol());
  }

  /** The certificates of both ends and of the authority are made for different times. */
  @Test
  void theFirstCertificateThatExpiresCounts(@TempDir Path directory) throws Exception {
    Instant own = notAfter(made.resolve("replica-1.pem"));
    Instant authority = notAfter(made.resolve("ca.pem"));
    assertTrue(own.isBefore(authority), own + " and " + authority);

    assertEquals(own, PemFiles.ofReplica(made, 1).expires());

    Files.copy(made.resolve("ca.pem"), directory.resolve("ca.pem"));
    assertEquals(authority, PemFiles.ofClient(directory).expires());
  }

  /** All authorities of Synod have the same name. */
  @Test
  void onlyTheAuthorityThatHasSignedCounts(@TempDir Path directory) throws Exception {
    Path old = authority(directory, "old", 10);
    PemFiles files = signedBy("old", directory);

    trust(directory, old, authority(directory, "new", 90));
    assertEquals(notAfter(old), files.expires());

    Path renewed = renewal(directory, "old", "+0d", 60);
    trust(directory, old, renewed, directory.resolve("new.pem"));
    assertEquals(notAfter(renewed), files.expires());

    trust(directory, old, renewal(directory, "old", "+20d", 60));
    assertEquals(notAfter(old), files.expires());
  }

  /** Clients with OpenSSL follow the chain up to the root. */
  @Test
  void theAuthorityAboveATrustedOneCounts(@TempDir Path directory) throws Exception {
    Path root = authority(directory, "root", 10);
    new OddCertificates(directory)
        .issue("middle", "-signer", "root", "-ext", "bc=ca:true", "-validity", "90");

    trust(directory, directory.resolve("middle.pem"), root);

    assertEquals(notAfter(root), signedBy("middle", directory).expires());
  }

  private static Path authority(Path directory, String name, int days) throws Exception {
    new OddCertificates(directory)
        .issue(name, "-dname", "CN=authority", "-ext", "bc=ca:true", "-validity", "" + days);
    return directory.resolve(name + ".pem");
  }

  private static Path renewal(Path directory, String name, String start, int days)
      throws Exception {
    return new OddCertificates(directory)
        .renew(name, "-startdate", start, "-ext", "bc=ca:true", "-validity", "" + days);
  }

  private static PemFiles signedBy(String authority, Path directory) throws Exception {
    new OddCertificates(directory).issue("replica-1", "-signer", authority, "-validity", "900");
    return PemFiles.ofReplica(directory, 1);
  }

  private static void trust(Path directory, Path... authorities) throws IOException {
    StringBuilder text = new StringBuilder();
    for (Path authority : authorities) {
      text.append(Files.readString(authority));
    }
    Files.writeString(directory.resolve("ca.pem"), text);
  }

  private static Instant notAfter(Path file) throws Exception {
    try (InputStream text = Files.newInputStream(file)) {
      return ((X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(text))
          .getNotAfter()
          .toInstant();
    }
  }

  @Test
  void missingFilesAreNamed(@TempDir Path directory) throws IOException {
    assertRefused(directory.resolve("ca.pem"), "does not exist", PemFiles.ofReplica(directory, 1));
    Files.copy(made.resolve("ca.pem"), directory.resolve("ca.pem"));
    assertRefused(
        directory.resolve("replica-1.pem"), "does not exist", PemFiles.ofReplica(directory, 1));
  }

  @Test
  void theKeyMustBelongToTheCertificate(@TempDir Path directory) throws IOException {
    for (String name : new String[] {"ca.pem", "replica-1.pem", "replica-1.key"}) {
      Files.copy(made.resolve(name), directory.resolve(name));
    }
    Path key = directory.resolve("replica-1.key");
    PemFiles files = PemFiles.ofReplica(directory, 1);
    files.load();

    Files.copy(made.resolve("client.key"), key, StandardCopyOption.REPLACE_EXISTING);
    assertRefused(key, "is not the key of the certificate in", files);

    Files.writeString(key, "-----BEGIN ENCRYPTED PRIVATE KEY-----\nAAAA\n");
    assertRefused(key, "is protected by a password: 'openssl pkcs8", files);

    Files.writeString(key, "-----BEGIN PRIVATE KEY-----\nAAAA\n-----END PRIVATE KEY-----\n");
    assertRefused(key, "holds no EC key", files);
  }

  @Test
  void textIsNoCertificate(@TempDir Path directory) throws IOException {
    Path file = Files.writeString(directory.resolve("ca.pem"), "hello\n");

    assertRefused(file, "holds no certificate", PemFiles.ofClient(directory));
  }

  // ---------------------------------------------------------------- as others make them

  private Path copyOfReplica1(Path directory) throws IOException {
    for (String name : new String[] {"ca.pem", "replica-1.pem", "replica-1.key"}) {
      Files.copy(made.resolve(name), directory.resolve(name));
    }
    return directory;
  }

  /** While an authority is replaced, the file has both. */
  @Test
  void anExpiredAuthorityIsNamedAndTheOthersAreUsed(@TempDir Path directory) throws IOException {
    Path file = copyOfReplica1(directory).resolve("ca.pem");
    String expired =
        Files.readString(Path.of("src/launcher/src/test/resources/tls/expired-authority.pem"));
    PemFiles files = PemFiles.ofReplica(directory, 1);
    assertEquals(List.of(), files.warnings());

    Files.writeString(file, expired + Files.readString(file));
    files.load();
    assertEquals(
        List.of(file + ": CN=old authority has expired on 2016-01-01T00:00:00Z: it is not trusted"),
        files.warnings());

    Files.writeString(file, expired);
    assertRefused(file, "is not valid now: CN=old authority has expired", files);
  }

  @Test
  void keyAndCertificatesMayBeInOneFileInAnyOrder(@TempDir Path directory) throws IOException {
    copyOfReplica1(directory);
    Path certificate = directory.resolve("replica-1.pem");
    Path key = directory.resolve("replica-1.key");
    String all =
        Files.readString(key)
            + Files.readString(directory.resolve("ca.pem"))
            + Files.readString(certificate);

    Files.writeString(certificate, all);
    PemFiles.ofReplica(directory, 1).load();
    Files.delete(key);
    PemFiles.ofReplica(directory, 1).load();
  }

  private enum Form {
    BYTE_ORDER_MARK,
    LINE_ENDS_OF_WINDOWS,
    LINE_ENDS_OF_OLD_MACS,
    INDENTED,
    WITH_TEXT;

    byte[] write(String pem) {
      return switch (this) {
        case BYTE_ORDER_MARK -> ("\ufeff" + pem).getBytes(UTF_8);
        case LINE_ENDS_OF_WINDOWS -> pem.replace("\n", "\r\n").getBytes(UTF_8);
        case LINE_ENDS_OF_OLD_MACS -> pem.replace("\n", "\r").getBytes(UTF_8);
        case INDENTED -> pem.replaceAll("(?m)^", "\t  ").getBytes(UTF_8);
        case WITH_TEXT -> ("Bag Attributes\n  friendlyName: Z\u00fcrich\n" + pem).getBytes(UTF_8);
      };
    }
  }

  @ParameterizedTest
  @EnumSource
  void aFileHasSeveralForms(Form form, @TempDir Path directory) throws IOException {
    copyOfReplica1(directory);
    for (Path file : PemFiles.ofReplica(directory, 1).all()) {
      Files.write(file, form.write(Files.readString(file)));
    }

    PemFiles.ofReplica(directory, 1).load();
    for (String name : List.of("ca.pem", "replica-1.pem")) {
      assertEquals(
          PemText.read(made.resolve(name)).certificates(),
          PemText.read(directory.resolve(name)).certificates());
    }
  }

  @ParameterizedTest
  @CsvSource({"ca.pem, certificate", "replica-1.pem, certificate", "replica-1.key, private key"})
  void anotherFormIsNamed(String name, String kind, @TempDir Path directory) throws IOException {
    Path file = copyOfReplica1(directory).resolve(name);
    PemFiles files = PemFiles.ofReplica(directory, 1);
    String pem = Files.readString(file);
    String notPem =
        "holds no "
            + kind
            + " in the PEM format: that is text in ASCII or UTF-8, not UTF-16, DER or PKCS #7";

    Files.writeString(file, "\ufeff" + pem, UTF_16LE);
    assertRefused(file, notPem, files);
    Files.write(file, Base64.getMimeDecoder().decode(pem.split("-----", -1)[2]));
    assertRefused(file, notPem, files);
    Files.writeString(file, pem.replace("\n", "\\n"));
    assertRefused(file, "has \\n as text", files);
  }

  private enum Damage {
    UTF_16("text in UTF-16"),
    UTF_16_WITHOUT_MARK("text in UTF-16"),
    DER("binary data"),
    DASH_AT_THE_START("BEGIN and END"),
    DASH_AT_THE_END("BEGIN and END"),
    DASHES_OF_A_WORD_PROCESSOR("BEGIN and END"),
    NO_FIRST_LINE("BEGIN and END"),
    NO_LAST_LINE("BEGIN and END"),
    ONLY_BASE64("BEGIN and END"),
    LOWER_CASE("BEGIN and END"),
    CUT_IN_THE_FIRST_LINE("BEGIN and END"),
    PKCS_7("PKCS #7"),
    COMMENTED_OUT("comment");

    final String cause;

    Damage(String cause) {
      this.cause = cause;
    }

    byte[] write(String pem) {
      String base64 = pem.split("-----", -1)[2].strip() + "\n";
      return switch (this) {
        case UTF_16 -> ("\ufeff" + pem).getBytes(UTF_16LE);
        case UTF_16_WITHOUT_MARK -> pem.getBytes(UTF_16LE);
        case DER -> Base64.getMimeDecoder().decode(base64);
        case DASH_AT_THE_START -> pem.substring(1).getBytes(UTF_8);
        case DASH_AT_THE_END -> pem.replaceFirst("-\\s*$", "\n").getBytes(UTF_8);
        case DASHES_OF_A_WORD_PROCESSOR -> pem.replace("--", "\u2014").getBytes(UTF_8);
        case NO_FIRST_LINE -> pem.replaceFirst(".*\\R", "").getBytes(UTF_8);
        case NO_LAST_LINE -> pem.replaceFirst("-----END.*\\R", "").getBytes(UTF_8);
        case LOWER_CASE -> pem.replace("CERTIFICATE", "Certificate").getBytes(UTF_8);
        case ONLY_BASE64 -> base64.getBytes(UTF_8);
        case CUT_IN_THE_FIRST_LINE -> "-----BEGIN CERT\n".getBytes(UTF_8);
        case PKCS_7 -> pem.replace("CERTIFICATE", "PKCS7").getBytes(UTF_8);
        case COMMENTED_OUT -> pem.replaceAll("(?m)^", "# ").getBytes(UTF_8);
      };
    }
  }

  @ParameterizedTest
  @EnumSource
  void aDamagedCertificateBesideAWholeOneIsRefused(Damage damage, @TempDir Path directory)
      throws IOException {
    Path file = copyOfReplica1(directory).resolve("ca.pem");
    String whole = Files.readString(file);
    PemFiles files = PemFiles.ofReplica(directory, 1);
    Files.writeString(file, whole + "\n# --- the END of the old authority ---\n" + whole);
    assertEquals(2, PemText.read(file).certificates().size());

    Files.writeString(file, whole);
    Files.write(file, damage.write(whole), StandardOpenOption.APPEND);
    String refusal = assertThrows(CertificateFileException.class, files::load).getMessage();
    assertTrue(refusal.contains("line " + (whole.lines().count() + 1) + " "), refusal);
    assertTrue(refusal.contains(damage.cause), refusal);

    Files.write(file, damage.write(whole));
    Files.writeString(file, whole, StandardOpenOption.APPEND);
    assertRefused(file, "is damaged: line 1 ", files);
  }

  @Test
  void textThatHidesNoCertificateMayStandBetweenThem(@TempDir Path directory) throws IOException {
    Path file = copyOfReplica1(directory).resolve("ca.pem");
    String whole = Files.readString(file);
    for (String between :
        List.of(
            "-----BEGIN X9.42 DH PARAMETERS-----\nMIIB\n-----END X9.42 DH PARAMETERS-----\n",
            "-----BEGIN OpenVPN Static key V1-----\n0a\n-----END OpenVPN Static key V1-----\n",
            "# Paste each authority from BEGIN CERTIFICATE to END CERTIFICATE\n",
            "# Each one begins with -----BEGIN CERTIFICATE-----\n",
            "##### BEGIN CERTIFICATE BUNDLE #####\n",
            "\0")) {
      Files.writeString(file, whole + between + whole);

      assertEquals(2, PemText.read(file).certificates().size(), between);
    }
  }

  /** {@code openssl ecparam -genkey} and {@code openssl genrsa -traditional} write them. */
  @ParameterizedTest
  @CsvSource({"EC, 256", "RSA, 2048"})
  void keysOfOlderFormatsAreRead(String algorithm, int bits, @TempDir Path directory)
      throws Exception {
    KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm);
    generator.initialize(bits);
    KeyPair pair = generator.generateKeyPair();
    byte[] inner = octetsOfPkcs8(pair.getPrivate().getEncoded());
    String type = algorithm + " PRIVATE KEY";
    Path file =
        Files.writeString(
            directory.resolve("old.key"),
            "-----BEGIN "
                + type
                + "-----\n"
                + Base64.getMimeEncoder().encodeToString(inner)
                + "\n-----END "
                + type
                + "-----\n");

    PrivateKey key = PemText.read(file).key(pair.getPublic());

    assertEquals(secret(pair.getPrivate()), secret(key));
  }

  private static BigInteger secret(PrivateKey key) {
    return key instanceof ECPrivateKey ec ? ec.getS() : ((RSAPrivateKey) key).getPrivateExponent();
  }

  /** The third element of the sequence, after the version and the algorithm: RFC 5208, 5. */
  private static byte[] octetsOfPkcs8(byte[] encoded) {
    int algorithm = content(encoded, 0) + 3;
    int octets = content(encoded, algorithm) + encoded[algorithm + 1];
    return Arrays.copyOfRange(encoded, content(encoded, octets), encoded.length);
  }

  private static int content(byte[] encoded, int element) {
    byte length = encoded[element + 1];
    return element + 2 + (length < 0 ? length & 0x7f : 0);
  }
}
