package synod.process.limits;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import synod.process.Lone;

/** Idle clients must not take the files that a replica needs for its disk and its links. */
@Tag("full")
@Tag("limits")
class FewFilesIT {
  private static final int FILES = 256;
  private static final int CLIENTS = 400;
  private static final String REFUSAL = "-ERR max number of clients reached\r\n";

  @TempDir Path directory = Path.of("");

  @Test
  void idleClientsAreRefusedBeforeTheFilesRunOut() throws IOException {
    List<Socket> idle = new ArrayList<>();
    try (Lone replica = Lone.startWithFiles(FILES, directory)) {
      replica.awaitServing();
      long most = replica.info("maxclients");
      assertTrue(most < FILES / 2, () -> "lets " + most + " in");
      try (Jedis before = replica.connect()) {
        before.ping();
        for (int i = 0; i < CLIENTS; i++) {
          idle.add(new Socket(InetAddress.getLoopbackAddress(), replica.port()));
        }
        byte[] last = idle.get(CLIENTS - 1).getInputStream().readAllBytes();
        assertEquals(REFUSAL, new String(last, US_ASCII));

        assertEquals("OK", before.set("served", "meanwhile"), replica::lastLines);
        assertEquals(1, replica.told("refuses new clients"), replica::lastLines);
      }
      for (Socket socket : idle) {
        socket.close();
      }
      replica.awaitServing();
      assertEquals(0, replica.told("Too many open files"), replica::lastLines);
    }
  }
}
