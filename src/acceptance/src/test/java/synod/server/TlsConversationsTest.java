package synod.server;

import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import synod.server.generated.Comparison;
import synod.server.generated.Conversation;
import synod.server.generated.Link;

/**
 * The comparison of {@code RandomPipelinesTest} on real sockets, since the simulator has no TLS.
 */
@Tag("full")
@Tag("limits")
final class TlsConversationsTest extends TlsFixture {
  private static final int ROUNDS = 40;

  @Test
  void clientsWithTlsHearWhatTheyHearFromValkey(@TempDir Path directory)
      throws IOException, InterruptedException {
    restartWith(Setup.ECDSA);
    Comparison.run(place -> connect(true), directory, ROUNDS, Conversation::ofSeveralClients);
  }

  @Test
  void soDoClientsWithoutIt(@TempDir Path directory) throws IOException, InterruptedException {
    Comparison.run(place -> connect(false), directory, ROUNDS, Conversation::ofSeveralClients);
  }

  private Link connect(boolean isEncrypted) throws IOException {
    Socket plain = plain();
    return Link.of(new RawClient(isEncrypted ? encrypt(plain) : plain), plain);
  }
}
