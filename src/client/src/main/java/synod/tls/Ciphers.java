package synod.tls;

import java.security.AlgorithmConstraints;
import java.security.AlgorithmParameters;
import java.security.CryptoPrimitive;
import java.security.Key;
import java.util.Arrays;
import java.util.Set;
import javax.net.ssl.SSLParameters;
import org.jspecify.annotations.Nullable;

/** The ciphers of all connections: keys come from ECDHE, and GCM or ChaCha20 encrypts the data. */
public final class Ciphers {
  private static final Set<String> SUITES =
      Set.of(
          "TLS_AES_128_GCM_SHA256",
          "TLS_AES_256_GCM_SHA384",
          "TLS_CHACHA20_POLY1305_SHA256",
          "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256",
          "TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384",
          "TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256",
          "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256",
          "TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384",
          "TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305_SHA256");

  private Ciphers() {}

  /**
   * Removes all other ciphers from the parameters, and returns them. It enables none, so the
   * security settings of the JDK still hold. Those differ for clients and servers: set the mode of
   * an engine before you take its parameters.
   */
  public static SSLParameters restrict(SSLParameters parameters) {
    parameters.setCipherSuites(
        Arrays.stream(parameters.getCipherSuites())
            .filter(SUITES::contains)
            .toArray(String[]::new));
    parameters.setAlgorithmConstraints(new OnlyCurves());
    return parameters;
  }

  /** A suite of TLS 1.3 does not name its key exchange, and a provider need not list its groups. */
  private static final class OnlyCurves implements AlgorithmConstraints {
    @Override
    public boolean permits(
        Set<CryptoPrimitive> uses, String algorithm, @Nullable AlgorithmParameters parameters) {
      return !algorithm.startsWith("ffdhe");
    }

    @Override
    public boolean permits(Set<CryptoPrimitive> uses, Key key) {
      return true;
    }

    @Override
    public boolean permits(
        Set<CryptoPrimitive> uses,
        String algorithm,
        Key key,
        @Nullable AlgorithmParameters parameters) {
      return true;
    }
  }
}
