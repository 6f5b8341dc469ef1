package synod.process.versions;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import synod.process.ReleasedCluster;

/** What commit d908e0a has stored, with its own configuration. Maven fetches RocksDB. */
@Tag("full")
class MigrateIT {
  private static final long YEARS_IN_SECONDS = 2_900_000_000L;

  @TempDir Path directory = Path.of("");
  private ReleasedCluster cluster = new ReleasedCluster(directory);
  private Path run = Path.of("");

  @BeforeEach
  void unpack() throws IOException, InterruptedException {
    cluster = new ReleasedCluster(directory);
    cluster.unpackD908e0a();
    run = cluster.run();
  }

  @AfterEach
  void stop() throws IOException, InterruptedException {
    cluster.launch(0, "stop");
  }

  private static Object ask(Jedis jedis, String... arguments) {
    Object answer =
        jedis.sendCommand(
            () -> arguments[0].getBytes(UTF_8), Arrays.copyOfRange(arguments, 1, arguments.length));
    return answer instanceof byte[] text ? new String(text, UTF_8) : answer;
  }

  private static long version(Jedis jedis, String key) {
    return (Long) ((List<?>) ask(jedis, "SYNOD", "VERSION", key)).get(0);
  }

  @Test
  void theDirectoriesServeAgain() throws IOException, InterruptedException {
    String refused = cluster.launch(1, "start");
    assertTrue(refused.contains("./run-cluster.sh migrate"), refused);

    String said = cluster.launch(0, "migrate");

    assertTrue(said.contains("207 keys"), said);
    assertTrue(Files.exists(run.resolve("data/1.format-3/journal/CURRENT")), said);
    assertTrue(cluster.launch(0, "migrate").contains("nothing to migrate"));
    cluster.launch(0, "start");
    for (int id = 1; id <= 5; id++) {
      try (Jedis jedis = cluster.connect(id)) {
        assertEquals(207, jedis.dbSize());
        assertEquals("42", jedis.get("counter"));
        assertEquals("snapshot", jedis.get("after"));
        assertTrue(jedis.ttl("later") > YEARS_IN_SECONDS);
      }
    }
    try (Jedis jedis = cluster.connect(2)) {
      long before = version(jedis, "after");
      jedis.set("new", "1");
      assertTrue(version(jedis, "new") > before);
      for (String session : List.of("1", "2")) {
        Object first = ask(jedis, "SYNOD", "DO", session, "1", "INCR", "counter");
        assertEquals(first, ask(jedis, "SYNOD", "DO", session, "1", "INCR", "counter"));
      }
      assertEquals("44", jedis.get("counter"));
    }
  }

  /** A write is on three replicas, so every three of five know it. */
  @Test
  void aMajorityOfTheDirectoriesIsNeeded() throws IOException, InterruptedException {
    Path away = Files.createDirectory(directory.resolve("away"));
    for (String id : List.of("1", "3", "5")) {
      Files.move(run.resolve("data").resolve(id), away.resolve(id));
    }

    String refused = cluster.launch(3, "migrate");

    assertTrue(refused.contains("2 directories count, and 3 are needed"), refused);
    assertTrue(Files.exists(run.resolve("data/2/journal/CURRENT")), refused);
    Files.move(away.resolve("5"), run.resolve("data/5"));
    assertTrue(cluster.launch(0, "migrate").contains("slot 417, 207 keys"));
  }

  @Test
  void theBackupCanBeRestored() throws IOException, InterruptedException {
    String old = run.resolve("backup").toString();
    String backup = directory.resolve("new").toString();
    Files.move(run.resolve("data"), directory.resolve("old"));
    assertTrue(cluster.launch(3, "restore", old).contains("./run-cluster.sh migrate --to"));

    cluster.launch(0, "migrate", "--to", backup, old);

    assertTrue(cluster.launch(0, "restore", backup).contains("206 keys"));
  }
}
