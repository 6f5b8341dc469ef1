package synod.process.versions;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.server.monitoring.ReplicaInfo.SYNOD_VERSION;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import synod.pages.OperatorPages;
import synod.process.ReleasedCluster;

/**
 * Types the commands of {@code docs/operate/upgrading.md} and {@code
 * docs/reference/old-versions.md}, on what earlier versions have stored.
 */
@Tag("full")
@Tag("disks")
class UpgradingIT {
  private final OperatorPages pages = new OperatorPages();

  @TempDir Path directory = Path.of("");
  private ReleasedCluster cluster = new ReleasedCluster(directory);

  @BeforeEach
  void begin() throws IOException {
    for (String place : List.of("tmp", "var/backups/synod", "var/lib/synod")) {
      Files.createDirectories(directory.resolve(place));
    }
    cluster = new ReleasedCluster(directory);
  }

  @AfterEach
  void stop() throws IOException, InterruptedException {
    cluster.launch(0, "stop");
  }

  /** The test's directory stands for the root, and a copy for {@code scp}. */
  private String type(String references) throws IOException, InterruptedException {
    String said = "";
    for (String line : pages.lines(references)) {
      said =
          cluster.type(
              line.replaceAll("(?<=[ =])/(var|tmp)/", directory + "/$1/")
                  .replaceAll("^scp -r host(\\d):\\S+", "cp -r run/data/$1")
                  .replaceAll(" N$", " 1"));
    }
    return said;
  }

  private void assertServes(int id, long keys) {
    try (Jedis jedis = cluster.connect(id)) {
      assertEquals(keys, jedis.dbSize());
      assertEquals(1, jedis.rpush("list", "what only this version knows"));
      assertEquals(1, jedis.del("list"));
    }
  }

  /** Up to this version, then through an upgrade of replicas that serve, and back. */
  @Test
  void fromCommitD908e0a() throws Exception {
    cluster.unpackD908e0a();

    type("{{old-versions.md#from-commit-d908e0a: stop .. start}}");
    type("{{upgrading.md#upgrade: backup}}");
    type("{{upgrading.md#without-the-debian-package}}");
    String versions = type("{{upgrading.md#upgrade: exec upgrade}}");
    assertEquals(
        5, versions.lines().filter(line -> line.endsWith(" " + SYNOD_VERSION)).count(), versions);
    type("{{upgrading.md#upgrade: finish}}");
    assertServes(2, 207);

    type("{{old-versions.md#from-commit-d908e0a: stop #2 .. for id}}");
    assertTrue(Files.exists(cluster.run().resolve("data/1/journal/CURRENT")));
  }

  @Test
  void fromCommitD908e0aOnSeveralMachines() throws Exception {
    cluster.unpackD908e0a();

    type("{{old-versions.md#on-several-machines: mkdir .. scp}}");
    cluster.type("cp -r run/data/1 run/data/3 tmp/old");
    String said = type("{{old-versions.md#on-several-machines: migrate .. restore}}");

    assertTrue(said.contains("207 keys"), said);
    assertTrue(Files.exists(directory.resolve("var/lib/synod/identity")));
  }

  @Test
  void fromCommit9c92186() throws Exception {
    cluster.unpack9c92186();
    cluster.launch(0, "start");

    type("{{old-versions.md#from-commit-9c92186}}");

    assertServes(1, 210);
  }
}
