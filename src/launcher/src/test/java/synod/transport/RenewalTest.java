package synod.transport;

import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLEngine;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import synod.tls.CertificateFileException;
import synod.tls.PemFiles;
import synod.tools.certificates.Authority;
import synod.tools.console.shell.Await;

/** A running replica finds new files in the place of its certificate. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("full")
@Tag("tools")
class RenewalTest {
  private static final String HOST = "127.0.0.1";

  private Path made = Path.of("");
  private Path own = Path.of("");
  private long changes;

  @BeforeAll
  void issue(@TempDir Path directory) throws Exception {
    made = directory;
    Authority authority = Authority.in(made);
    authority.issue("first", List.of(HOST));
    authority.issue("renewed", List.of(HOST));
    authority.issue("other-host", List.of("10.0.0.9"));
    OddCertificates odd = new OddCertificates(made);
    odd.issue("server-only", "-signer", "authority", "-ext", "eku=serverAuth");
    odd.issue("self-signed", "-ext", "eku=serverAuth,clientAuth");
  }

  @BeforeEach
  void begin(@TempDir Path directory) throws IOException {
    own = directory;
    Files.copy(made.resolve("ca.pem"), own.resolve("ca.pem"));
    install("first");
  }

  @ParameterizedTest
  @CsvSource({
    "renewed,     renewed, renewed",
    "server-only, first,   server-only",
    "other-host,  first,   first",
    "self-signed, first,   first"
  })
  void eachPortTakesOnlyWhatItsOtherEndsAccept(String offered, String toPeers, String toClients)
      throws IOException {
    try (Tls links = Tls.forReplicas(files(), HOST, () -> true);
        Tls clients = Tls.forClients(files(), HOST);
        Tls peer = Tls.forReplicas(files(), HOST, () -> true)) {
      renew(offered, links, clients);

      assertEquals(toPeers, shown(peer, links.fromReplica()));
      assertEquals(toClients, shown(peer, clients.fromClient()));
      assertEquals(
          Optional.empty(), TrialHandshake.failure(links.toReplica(HOST, 0), peer.fromReplica()));
    }
  }

  /** Neither chmod nor the first day of a certificate changes the time of its file. */
  @Test
  void refusedFilesAreTakenOnceTheyAreGood() throws IOException {
    try (Tls links = Tls.forReplicas(files(), HOST, () -> true);
        Tls peer = Tls.forReplicas(files(), HOST, () -> true)) {
      renew("server-only", links);
      changes -= 2;

      renew("renewed", links);

      assertEquals("renewed", shown(peer, links.fromReplica()));
    }
  }

  @Test
  void theClientPortStillChecksARenewalAfterItsFirstCertificateHasExpired() throws Exception {
    try (Tls peer = Tls.forReplicas(files(), HOST, () -> true)) {
      // This certificate has 15 seconds of its day left.
      new OddCertificates(made)
          .issue("ending", "-signer", "authority", "-startdate", "-86385S", "-validity", "1");
      install("ending");
      try (Tls clients = Tls.forClients(files(), HOST)) {
        Instant end = clients.expires();
        assertTrue(
            new Await(Duration.ofMinutes(1), 100)
                .until(() -> Instant.now().isAfter(end.plusSeconds(1))));
        renew("renewed", clients);

        renew("other-host", clients);

        assertEquals("renewed", shown(peer, clients.fromClient()));
      }
    }
  }

  @Test
  void aRenewalNeedNotPassACheckThatTheFirstCertificateFailed() throws IOException {
    install("other-host");
    try (Tls clients = Tls.forClients(files(), HOST)) {
      renew("self-signed", clients);

      assertEquals(files().expires(), clients.expires());
    }
  }

  @Test
  void aSoleReplicaNeedsNoClientAuth() throws IOException {
    try (Tls links = Tls.forReplicas(files(), HOST, () -> false);
        Tls peer = Tls.forReplicas(files(), HOST, () -> true)) {
      renew("server-only", links);

      assertEquals("server-only", shown(peer, links.fromReplica()));
    }
  }

  @Test
  void aStartIsRefusedWithTheFileAndTheReason() throws IOException {
    install("server-only");

    String why =
        assertThrows(
                CertificateFileException.class, () -> Tls.forReplicas(files(), HOST, () -> true))
            .getMessage();

    assertTrue(("" + why).matches(".*replica-1.pem would be refused.*key usage.*clientAuth"), why);
  }

  private PemFiles files() {
    return PemFiles.ofReplica(own, 1);
  }

  /** The first look finds the files changed, and the second finds them complete. */
  private void renew(String name, Tls... ports) throws IOException {
    install(name);
    for (Tls port : ports) {
      port.reload();
      port.reload();
    }
  }

  private void install(String name) throws IOException {
    for (String ending : List.of(".pem", ".key")) {
      Path to = own.resolve("replica-1" + ending);
      Files.copy(made.resolve(name + ending), to, REPLACE_EXISTING);
      Files.setLastModifiedTime(to, FileTime.fromMillis(1_000 * ++changes));
    }
  }

  /** The name of the certificate that a server shows. */
  private static String shown(Tls client, SSLEngine server) {
    assertEquals(Optional.empty(), TrialHandshake.failure(client.toReplica(HOST, 0), server));
    X509Certificate shown = (X509Certificate) server.getSession().getLocalCertificates()[0];
    return shown.getSubjectX500Principal().getName().replace("CN=synod ", "");
  }
}
