package synod;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import synod.fixtures.FreePorts;
import synod.server.RawClient;

/** Settings change at a real replica, whose limit of memory passes through its log. */
@Tag("full")
class ReloadTest {
  private final List<Integer> ports = FreePorts.find(3);

  @TempDir Path directory;

  ReloadTest() throws IOException {}

  private Path write(String more) throws IOException {
    String replicas =
        String.format(
            Locale.ROOT,
            "replicas = [{ id = 1, host = 127.0.0.1, artery-port = %d, link-port = %d,"
                + " client-port = %d }], store.data = data\n",
            ports.toArray());
    return Files.writeString(directory.resolve("synod.conf"), replicas + more);
  }

  private static String say(RawClient client, String request) throws IOException {
    return client.send(request + "\r\n").reply();
  }

  @Test
  void aDeleteMakesRoomForTheNextCommandsOfItsPipeline() throws Exception {
    try (Synod synod = Synod.start(write("store.max-memory = 2 MiB"), 1);
        RawClient client = new RawClient(synod.port())) {
      assertEquals(":2200001", say(client, "SETRANGE large 2200000 x"));
      String script = "EVAL \"return redis.call('INCR', 'a')\" 0";

      client.send(String.join("\r\n", "INCR a", "DEL large", "INCR a", script, ""));

      assertTrue(client.reply().startsWith("-OOM"));
      assertEquals(":1", client.reply());
      assertEquals(":1", client.reply());
      assertEquals(":2", client.reply());
    }
  }

  @Test
  void theFileAndConfigSetChangeARunningReplica() throws Exception {
    try (Synod synod = Synod.start(write(""), 1);
        RawClient client = new RawClient(synod.port())) {
      assertEquals(":2000001", say(client, "SETRANGE large 2000000 x"));

      assertEquals("+OK", say(client, "CONFIG SET maxmemory 1mb"));
      assertEquals("[maxmemory, 1048576]", say(client, "CONFIG GET maxmemory"));
      assertTrue(say(client, "SET a 1").startsWith("-OOM"));
      assertTrue(say(client, "CONFIG SET maxmemory 999999gb").contains("80 % of the heap"));

      write("store.max-memory = 20 MiB\nclients.max-connections = lots\n");
      String refusal = say(client, "SYNOD RELOAD");
      assertTrue(refusal.contains("synod.conf:3: clients.max-connections"), refusal);
      assertEquals("[maxmemory, 1048576]", say(client, "CONFIG GET maxmemory"));

      write("store.max-memory = 20 MiB\nproposer.window = 2\nclients.requirepass = secret\n");
      String answer = say(client, "SYNOD RELOAD");
      assertTrue(answer.contains("store.max-memory = 20 MiB (was 1 MiB), as in the file"), answer);
      assertTrue(answer.contains("restart: clients.requirepass, proposer.window"), answer);
      assertFalse(answer.contains("secret"), answer);
      assertEquals("[maxmemory, 20971520]", say(client, "CONFIG GET maxmemory"));
      assertEquals("+OK", say(client, "SET a 1"));
    }
  }
}
