package synod.server;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import synod.tools.console.remote.Address;
import synod.tools.transfer.TransferFixture;

/**
 * Redis 8.12.2 wrote the file with {@code set-max-listpack-entries 3}, after these commands:
 *
 * <pre>
 *   SET plain 1; ZADD sorted 1 a
 *   SET blessed 1; BLESS SET blessed NO-EVICT
 *   SADD few a b; SPEXPIREAT few 7000000000000 MEMBERS 1 b
 *   SADD many a b c d e; SPEXPIREAT many 7000000000000 MEMBERS 1 c
 *   SADD persisted a b; SEXPIRE persisted 1000 MEMBERS 1 b; SPERSIST persisted MEMBERS 1 b
 *   CONFIG SET bitmap-default-roaring yes; SETBIT bits 70 1
 * </pre>
 */
final class MovingFromRedis812Test extends ServerFixture {
  private final TransferFixture console = new TransferFixture();

  private boolean imports(Path file) {
    return console
        .commands(new Address(1, "127.0.0.1", server.port()))
        .run("import '" + file + "'");
  }

  private void assertListed(String... rows) {
    String output = console.output().replaceAll(" +", " ");
    List.of(rows).forEach(row -> assertTrue(output.contains(row), output));
  }

  @Test
  void copiesTheKeysThatStayWholeAndListsTheOthers() {
    assertFalse(imports(Path.of("src/transfer/src/test/resources/redis-8.12.rdb")));

    assertListed(
        "copied: 3",
        "sets with members that expire 2 many few",
        "keys that BLESS protects from eviction 1 blessed",
        "type bitmap 1 bits");
    try (Jedis store = new Jedis("127.0.0.1", server.port(), 60_000)) {
      assertEquals(Set.of("plain", "sorted", "persisted"), store.keys("*"));
      assertEquals(Set.of("a", "b"), store.smembers("persisted"));
    }
  }

  /** The lowest bit of a class of metadata lets a server without its module ignore it. */
  @Test
  void dropsTheMetadataOfAModuleOnlyIfTheModuleAllowsIt(@TempDir Path directory)
      throws IOException {
    String needed = "\u00f3\1" + "\0abc" + "\2\7\0" + "\0\6needed\1v";
    String optional = "\u00f3\1" + "\1abc" + "\2\7\0" + "\0\10optional\1v";
    String file = "REDIS0017" + needed + optional + "\u00ff" + "\0".repeat(8);

    assertFalse(imports(Files.writeString(directory.resolve("dump.rdb"), file, ISO_8859_1)));

    assertListed("copied: 1", "keys with metadata of a module 1 needed");
  }
}
