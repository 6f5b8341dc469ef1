package shop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import synod.Synod;
import synod.client.SynodClient;
import synod.testing.SynodExtension;
import synod.testing.TestStore;

class StoresTest {
  private static final String REPLICAS =
      """
      replicas = [
        { id = 1, host = 127.0.0.1, artery-port = %s, link-port = %s, client-port = %s }
        { id = 2, host = 127.0.0.1, artery-port = %s, link-port = %s, client-port = %s }
      ]
      """;

  @Test
  @ExtendWith(SynodExtension.class)
  void theTestStoreSurvivesItsLeader(TestStore store, SynodClient client) {
    assertEquals(1, client.increment("orders", 1).join());

    store.stop(store.leader().orElseThrow());

    assertEquals(2, client.increment("orders", 1).join());
  }

  /** Two replicas, so that their messages pass through Jackson and Netty. */
  @Test
  void embeddedReplicasAgreeOnAWrite() throws Exception {
    Object[] ports = System.getProperty("ports").split(",");
    Path configuration = Files.writeString(Path.of("synod.conf"), REPLICAS.formatted(ports));

    try (Synod first = Synod.start(configuration, 1);
        Synod second = Synod.start(configuration, 2);
        SynodClient writer = SynodClient.connect("127.0.0.1:" + first.port());
        SynodClient reader = SynodClient.connect("127.0.0.1:" + second.port())) {
      writer.put("order", "paid").join();

      assertEquals("paid", reader.get("order").join().orElseThrow().text());
    }
  }
}
