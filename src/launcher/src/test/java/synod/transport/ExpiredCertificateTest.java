package synod.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.fixtures.Waits.awaitUntil;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;
import synod.tls.PemFiles;
import synod.tools.certificates.Authority;

/** The certificate of replica 2 has expired when the links have to be made anew. */
@Tag("full")
@Tag("limits")
class ExpiredCertificateTest extends NetworkFixture {
  private static final String HOST = "127.0.0.1";

  private final Logger logger = (Logger) LoggerFactory.getLogger(PeerCompatibility.class);
  private final ListAppender<ILoggingEvent> log = new ListAppender<>();

  @BeforeEach
  void listen() {
    log.start();
    logger.setLevel(Level.WARN);
    logger.addAppender(log);
  }

  @AfterEach
  void stopListening() {
    logger.detachAppender(log);
    logger.setLevel(null);
  }

  @Test
  void oneLineNamesTheCauseAndARenewalMendsTheLink(@TempDir Path directory) throws Exception {
    Authority authority = Authority.in(directory);
    authority.issue("replica-1", List.of(HOST));
    try (Tls valid = Tls.forReplicas(PemFiles.ofReplica(directory, 1), HOST, () -> true);
        Tls expired = expiringIn20Seconds(directory)) {
      awaitUntil("it has expired", () -> Instant.now().isAfter(expired.expires().plusSeconds(1)));
      Recorder two = new Recorder();
      TcpNetwork one =
          open(1, "c", () -> epoch(0, MAJORITY, 1, 2), Optional.of(valid), new Recorder());
      open(2, "c", () -> epoch(0, MAJORITY, 1, 2), Optional.of(expired), two);
      awaitUntil("it is refused", () -> !one.refusals().isEmpty());

      authority.issue("replica-2", List.of(HOST));
      sendUntilReceived(one, envelope(1, 2, "renewed"), two);
    }

    List<String> lines =
        List.copyOf(log.list).stream()
            .map(ILoggingEvent::getFormattedMessage)
            .filter(line -> line.startsWith("replica 2 is refused"))
            .toList();
    assertEquals(1, lines.size(), lines::toString);
    assertTrue(lines.get(0).contains("its certificate has expired"), lines::toString);
  }

  private static Tls expiringIn20Seconds(Path directory) throws Exception {
    new OddCertificates(directory)
        .issue("replica-2", "-signer", "authority", "-validity", "1", "-startdate", "-86380S");
    return Tls.forReplicas(PemFiles.ofReplica(directory, 2), HOST, () -> true);
  }
}
