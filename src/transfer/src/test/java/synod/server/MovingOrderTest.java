package synod.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Protocol;
import synod.fixtures.RedisServer;

/** Small hashes and sets keep their order on the way from Valkey, and back to it. */
@Tag("full")
final class MovingOrderTest extends MovingFixture {
  @TempDir Path directory;

  @BeforeEach
  void start() throws Exception {
    connect(RedisServer.start("valkey-server", directory, List.of()));
  }

  private static void fill(Jedis server) {
    List.of("name", "email", "age").forEach(field -> server.hset("hash", field, "1"));
    server.sadd("integers", "10", "9", "100", "-1");
    server.sadd("sorted integers first", "10", "9", "b", "a", "1");
    server.sadd("unsorted integers first", "gone", "9", "100", "10", "b", "a", "1");
    server.srem("unsorted integers first", "gone");
    for (int i = 512; i > 0; i--) {
      server.hset("full hash", "field" + i, "1");
      server.sadd("full integers", String.valueOf(i));
    }
    server.sadd("full set", "gone");
    for (int i = 127; i > 0; i--) {
      server.sadd("full set", String.valueOf(i));
    }
    server.srem("full set", "gone");
    server.sadd("full set", "last");
  }

  /** The encoding and the names of each key. Jedis's own methods return them as a hash set. */
  private static Map<String, String> orders(Jedis server) {
    Map<String, String> all = new TreeMap<>();
    for (String key : server.keys("*")) {
      boolean isHash = server.type(key).equals("hash");
      Object names =
          server.sendCommand(isHash ? Protocol.Command.HKEYS : Protocol.Command.SMEMBERS, key);
      List<String> texts =
          ((List<?>) names).stream().map(name -> new String((byte[]) name, UTF_8)).toList();
      all.put(key, server.objectEncoding(key) + " " + texts);
    }
    return all;
  }

  private void assertSameOrders() {
    Map<String, String> found = orders(store);
    assertEquals(orders(redis), found);
    assertEquals("listpack [name, email, age]", found.get("hash"));
    assertEquals("intset [-1, 9, 10, 100]", found.get("integers"));
    assertEquals("listpack [9, 10, b, a, 1]", found.get("sorted integers first"));
    assertEquals("listpack [9, 100, 10, b, a, 1]", found.get("unsorted integers first"));
  }

  @Test
  void anImportFromAServerKeepsTheOrder() throws Exception {
    fill(redis);

    assertEquals(0, exitCodeOf("import", "127.0.0.1:" + other.port()));

    assertSameOrders();
  }

  @Test
  void anImportFromAFileKeepsTheOrder() throws Exception {
    fill(redis);
    redis.save();

    assertEquals(0, exitCodeOf("import", directory.resolve("dump.rdb").toString()));

    assertSameOrders();
  }

  @Test
  void anExportKeepsTheOrderInValkeyAndInSynod() throws Exception {
    fill(store);
    Path file = directory.resolve("exported");

    assertEquals(0, exitCodeOf("export", file.toString()));
    store.flushAll();
    MovingTest.send(Files.readAllBytes(file), other.port());
    MovingTest.send(Files.readAllBytes(file), server.port());

    assertSameOrders();
  }
}
