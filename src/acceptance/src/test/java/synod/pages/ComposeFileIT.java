package synod.pages;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.params.SetParams;
import synod.fixtures.FreePorts;
import synod.paxos.time.TimeOfDay;
import synod.process.Await;
import synod.process.ReplicaProcess;
import synod.tools.certificates.Certificates;

/** A replica with the settings of the Compose file that stands in for a Redis. */
@Tag("full")
@Tag("tools")
class ComposeFileIT {
  private static final Path FILE =
      Path.of(System.getProperty("synod.home", "."), "docs/compose/one.yaml");

  private final List<Integer> ports = FreePorts.find(3);

  @Test
  void aKeyThatExpiresDuringAStopStaysAway(@TempDir Path directory) throws IOException {
    Path conf = Files.writeString(directory.resolve("synod.conf"), settings());
    Certificates.in(directory.resolve("certificates"), 1);
    long end;
    try (ReplicaProcess replica = start(conf);
        Jedis jedis = connect()) {
      end = System.currentTimeMillis() / 1000 + 5;
      jedis.set("kept", "1");
      jedis.set("token", "1", SetParams.setParams().exAt(end));
      replica.terminate();
    }
    // Synod subtracts a margin from the downtime, and a start can be quicker than that margin.
    long due = 1000 * end + TimeOfDay.MARGIN_MS;
    Await.until("its time has passed", () -> System.currentTimeMillis() > due, () -> "");

    try (ReplicaProcess replica = start(conf);
        Jedis jedis = connect()) {
      assertEquals(Arrays.asList("1", null), jedis.mget("kept", "token"), replica::lastLines);
    }
  }

  /** Those of the file, on free ports of this machine's loopback address. */
  private String settings() throws IOException {
    String file = Files.readString(FILE);
    return file.substring(file.indexOf("replicas = ["), file.indexOf("ports:"))
        .replace("/var/lib/synod/", "")
        .replace("0.0.0.0", "127.0.0.1")
        .replace("= 2551", "= " + ports.get(0))
        .replace("= 2561", "= " + ports.get(1))
        .replace("= 6379", "= " + ports.get(2));
  }

  private ReplicaProcess start(Path conf) {
    ReplicaProcess replica = ReplicaProcess.start(conf, 1, conf.resolveSibling("data"), "-Xmx192m");
    try {
      Await.until("it listens", this::listens, replica::lastLines);
    } catch (AssertionError e) {
      replica.close();
      throw e;
    }
    return replica;
  }

  private boolean listens() {
    try (Jedis jedis = connect()) {
      return jedis.ping().equals("PONG");
    } catch (JedisException notYet) {
      return false;
    }
  }

  private Jedis connect() {
    return new Jedis("127.0.0.1", ports.get(2), 30_000);
  }
}
