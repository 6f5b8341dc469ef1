package synod.server.net;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import synod.server.RawClient;
import synod.server.ServerFixture;

final class ManyNewClientsTest extends ServerFixture {
  private static final int CLIENTS = 50;

  @Test
  void allThatWaitAreAcceptedInOneTurnOfTheEventLoop() throws IOException {
    CompletableFuture<Void> busy = new CompletableFuture<>();
    CompletableFuture<Void> done = new CompletableFuture<>();
    List<RawClient> clients = new ArrayList<>();
    loop.run(() -> {
      busy.complete(null);
      done.join();
    });
    try {
      busy.join();
      for (int i = 0; i < CLIENTS; i++) {
        clients.add(new RawClient(server).call("INFO", "clients"));
      }
      done.complete(null);

      String first = clients.get(0).reply();

      assertTrue(first.contains("connected_clients:" + CLIENTS + "\r\n"), first);
    } finally {
      done.complete(null);
      for (RawClient client : clients) {
        client.close();
      }
    }
  }
}
