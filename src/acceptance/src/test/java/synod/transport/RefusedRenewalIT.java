package synod.transport;

import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.util.SafeEncoder;
import synod.process.Await;
import synod.process.Lone;
import synod.tls.PemFiles;
import synod.tools.certificates.Authority;

/** The client port refuses a renewal that the links of a sole replica take. */
@Tag("full")
@Tag("tools")
class RefusedRenewalIT {
  private static final String FIELD = "certificate_expires_in_seconds:";

  @ParameterizedTest
  @CsvSource({"10, 90, true", "90, 10, false"})
  void theReplicaDescribesTheCertificateThatClientsGet(
      int daysInUse, int daysRefused, boolean warns, @TempDir Path directory) throws Exception {
    Path made = directory.resolve("certificates");
    Authority.in(made);
    OddCertificates odd = new OddCertificates(made);
    odd.issue("replica-1", "-signer", "authority", "-validity", String.valueOf(daysInUse));
    odd.issue("self-signed", "-validity", String.valueOf(daysRefused));

    try (Lone lone = Lone.start(directory, "tls.certificates = \"" + made + "\"\n", "-Xmx192m")) {
      Await.until("it serves", () -> lone.told("takes clients") > 0, lone::lastLines);
      for (String ending : List.of(".pem", ".key")) {
        Files.copy(
            made.resolve("self-signed" + ending),
            made.resolve("replica-1" + ending),
            REPLACE_EXISTING);
      }
      Await.until(
          "both ports have decided",
          () -> lone.told("keeps the old certificates") > 0 && lone.told("use the new cert") > 0,
          lone::lastLines);

      try (Jedis client = connect(lone, made)) {
        assertEquals(daysInUse - 1, timeLeft(client).toDays());
        Object status =
            SafeEncoder.encodeObject(
                client.sendCommand(() -> SafeEncoder.encode("SYNOD"), "STATUS"));
        assertEquals(warns, status.toString().contains("renew it"), status.toString());
      }
    }
  }

  @SuppressWarnings("deprecation") // the options that replace these take no socket factory
  private static Jedis connect(Lone lone, Path certificates) {
    return new Jedis(
        "127.0.0.1",
        lone.port(),
        DefaultJedisClientConfig.builder()
            .ssl(true)
            .sslSocketFactory(PemFiles.ofClient(certificates).load().getSocketFactory())
            .timeoutMillis(60_000)
            .build());
  }

  private static Duration timeLeft(Jedis client) {
    String line =
        client.info().lines().filter(one -> one.startsWith(FIELD)).findAny().orElseThrow();
    return Duration.ofSeconds(Long.parseLong(line.substring(FIELD.length())));
  }
}
