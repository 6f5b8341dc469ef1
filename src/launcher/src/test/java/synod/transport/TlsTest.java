package synod.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import synod.tools.certificates.Authority;

@Tag("full")
class TlsTest {
  private static void assertNames(boolean expected, X509Certificate certificate, String... hosts) {
    for (String host : hosts) {
      assertEquals(expected, Tls.names(certificate, host), host);
    }
  }

  /** A company often has one certificate for all its hosts. */
  @Test
  void aWildcardStandsForOneLabel(@TempDir Path directory) throws Exception {
    Authority.in(directory).issue("replica-1", List.of("*.example.com", "store", "10.0.0.9"));
    X509Certificate certificate;
    try (InputStream in = Files.newInputStream(directory.resolve("replica-1.pem"))) {
      certificate =
          (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(in);
    }

    assertNames(true, certificate, "node-1.example.com", "Node-2.Example.COM", "store", "10.0.0.9");
    assertNames(
        false, certificate, "example.com", "a.b.example.com", ".example.com", "node-1.example.org");
  }
}
