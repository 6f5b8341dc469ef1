package synod.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import synod.paxos.Envelope;
import synod.tls.PemFiles;
import synod.tools.certificates.Certificates;

@Tag("full")
class LinksBesideClientsTest extends NetworkFixture {
  private static final String HOST = "127.0.0.1";

  @Test
  void replicasConnectWhileTheHandshakesOfClientsWait(@TempDir Path directory) throws Exception {
    PemFiles files = PemFiles.ofReplica(Certificates.in(directory, 1), 1);
    CompletableFuture<Void> endOfTheStorm = new CompletableFuture<>();
    try (Tls clients = Tls.forClients(files, HOST);
        Tls links = Tls.forReplicas(files, HOST, () -> true)) {
      clients.worker().execute(endOfTheStorm::join);

      Recorder two = new Recorder();
      TcpNetwork one =
          open(1, "c", () -> epoch(0, MAJORITY, 1, 2), Optional.of(links), new Recorder());
      open(2, "c", () -> epoch(0, MAJORITY, 1, 2), Optional.of(links), two);

      Envelope<?> sent = envelope(1, 2, "hello");
      assertEquals(sent.message(), sendUntilReceived(one, sent, two).message());
    } finally {
      endOfTheStorm.complete(null);
    }
  }
}
