package synod.server.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.fixtures.Waits.awaitUntil;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import synod.Synod;
import synod.fixtures.FreePorts;
import synod.server.RawClient;

/** The commands that copy the state, at a replica with a data directory. */
@Tag("full")
final class SnapshotCommandsTest {
  @TempDir Path directory;

  private Synod start() throws Exception {
    String settings =
        String.format(
            Locale.ROOT,
            "replicas = [{ id = 1, host = 127.0.0.1, artery-port = %d, link-port = %d,"
                + " client-port = %d }], store.data = data",
            FreePorts.find(3).toArray());
    return Synod.start(Files.writeString(directory.resolve("synod.conf"), settings), 1);
  }

  private static String field(RawClient client, String name) throws IOException {
    return client.call("INFO").reply().replaceFirst("(?s).*\n" + name + ":(\\w+).*", "$1");
  }

  @Test
  void eachSaveCountsAndEndsTheChangesSinceTheLast() throws Exception {
    try (Synod synod = start();
        RawClient client = new RawClient(synod.port())) {
      client.call("SET", "a", "1").reply();
      assertEquals("+OK", client.call("SAVE").reply());
      client.call("MSET", "b", "1", "c", "1").reply();
      assertEquals("2", field(client, "rdb_changes_since_last_save"));

      assertEquals("+Background saving started", client.call("BGSAVE").reply());

      awaitUntil("it has saved", () -> field(client, "rdb_saves").equals("2"));
      assertEquals("0", field(client, "rdb_changes_since_last_save"));
      assertEquals(":" + field(client, "rdb_last_save_time"), client.call("LASTSAVE").reply());
    }
  }

  @Test
  void aSnapshotAndABackupNameTheirState() throws Exception {
    try (Synod synod = start();
        RawClient client = new RawClient(synod.port())) {
      client.call("MSET", "a", "1", "b", "1").reply();
      String file = directory.resolve("backup").toString();

      assertTrue(client.call("SYNOD", "SNAPSHOT").reply().matches(":[1-9]\\d*"));
      String backup = client.call("SYNOD", "BACKUP", file).reply();
      assertTrue(backup.matches("\\[slot, \\d+, keys, 2, digest, [0-9a-f]{16}]"), backup);
      String refusal =
          client.call("SYNOD", "BACKUP", directory.resolve("synod.conf").toString()).reply();
      assertTrue(refusal.startsWith("-ERR " + directory), refusal);
    }
  }
}
