package synod.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.netty.handler.ssl.OpenSslEngine;
import java.nio.file.Path;
import java.util.Optional;
import javax.net.ssl.SSLEngine;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import synod.system.CLibrary;
import synod.tls.PemFiles;
import synod.tools.certificates.Authority;

@Tag("full")
class BoringSslTest {
  private static final String HOST = "127.0.0.1";

  @ParameterizedTest
  @CsvSource({
    "true,  EC -groupname secp256r1",
    "true,  EC -groupname secp521r1",
    "true,  RSA -keysize 2048",
    "false, Ed25519"
  })
  void theJdkServesTheKeysThatBoringSslCannotUse(boolean isNative, String key, @TempDir Path made)
      throws Exception {
    assumeTrue(CLibrary.isGlibc(), "BoringSSL needs Linux with glibc");
    Authority.in(made);
    new OddCertificates(made).issue("replica-1", ("-signer authority -keyalg " + key).split(" "));

    try (Tls tls = Tls.forClients(PemFiles.ofReplica(made, 1), HOST)) {
      SSLEngine server = tls.fromClient();

      assertEquals(isNative, server instanceof OpenSslEngine);
      assertEquals(Optional.empty(), TrialHandshake.failure(tls.toReplica(HOST, 0), server));
      assertFalse(tls.fromKnownClient() instanceof OpenSslEngine);
    }
  }
}
