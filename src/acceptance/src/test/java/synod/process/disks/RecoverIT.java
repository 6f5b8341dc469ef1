package synod.process.disks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.util.SafeEncoder;
import synod.pages.OperatorPages;
import synod.process.Await;
import synod.process.ReleasedCluster;

/** Recovers on one machine, as {@code docs/operate/recovery.md} says. */
@Tag("full")
@Tag("disks")
class RecoverIT {
  private static final int ENOUGH = 300;
  private static final int NOT_SERVING = 2;

  @TempDir Path directory = Path.of("");
  private ReleasedCluster cluster = new ReleasedCluster(directory);

  @BeforeEach
  void begin() throws IOException {
    cluster = new ReleasedCluster(directory);
    cluster.configure(3);
  }

  @AfterEach
  void stop() throws IOException, InterruptedException {
    cluster.launch(0, "stop");
  }

  /** The client is at the survivor, which has applied every write that it acknowledges. */
  @Test
  void twoOfThreeDisksAreDestroyedUnderLoad() throws Exception {
    cluster.launch(0, "start");
    awaitOk(1, "LEAD");
    long token = lock(1, "before");
    AtomicLong acknowledged = new AtomicLong();
    CompletableFuture<Void> load = CompletableFuture.runAsync(() -> push(acknowledged));
    Await.until("writes go on", () -> acknowledged.get() > ENOUGH, load::toString);
    cluster.type("kill -9 $(cat run/pids/2.pid run/pids/3.pid)");
    cluster.type("rm -r run/data/2 && mv run/data/3 lost");
    assertTrue(cluster.launch(NOT_SERVING, "status").contains("'recover'"));
    Await.until("the log names the command", () -> log(1).contains("'recover'"), () -> log(1));
    load.join();

    String said = type(new OperatorPages().lines("{{recovery.md#on-one-machine}}"));

    assertTrue(said.contains("WRITES MAY BE LOST"), said);
    for (int id = 1; id <= 3; id++) {
      try (Jedis jedis = cluster.connect(id)) {
        List<String> list = jedis.lrange("list", 0, -1);
        assertTrue(list.size() >= acknowledged.get(), list.size() + " of " + acknowledged);
        assertEquals(IntStream.range(0, list.size()).mapToObj(n -> "" + n).toList(), list);
        assertTrue(jedis.exists("before"));
      }
    }
    assertTrue(lock(2, "after") > token);
    anOldMemberIsShutOut();
  }

  private void anOldMemberIsShutOut() throws Exception {
    List.of(1, 2).forEach(id -> awaitOk(id, "READY", "VOTER"));
    cluster.launch(0, "stop", "3");
    cluster.type("rm -r run/data/3 && mv lost run/data/3");
    cluster.launch(0, "start", "3", "--no-wait");

    Await.until("replica 3 is refused", () -> status(1).contains("refused.3"), () -> status(1));
    assertTrue(lock(1, "without the old member") > 0);
  }

  private String type(List<String> commands) throws IOException, InterruptedException {
    StringBuilder said = new StringBuilder();
    for (String command : commands) {
      said.append(cluster.type(command));
    }
    return said.toString();
  }

  /** Appends 0, 1, 2 and so on to a list, until the store stops. */
  private void push(AtomicLong acknowledged) {
    try (Jedis jedis = cluster.connect(1)) {
      while (true) {
        acknowledged.set(jedis.rpush("list", "" + acknowledged.get()));
      }
    } catch (JedisException stopped) {
      assertTrue(acknowledged.get() > ENOUGH, stopped::toString);
    }
  }

  /** Returns the fencing token. */
  private long lock(int id, String name) {
    return (Long) synod(id, "LOCK", name, "me", "PX", "3600000");
  }

  /** A replica serves for a while before it votes, and may lead. */
  private void awaitOk(int id, String... arguments) {
    Await.until(
        "replica " + id + " accepts " + List.of(arguments),
        () -> {
          try {
            synod(id, arguments);
            return true;
          } catch (JedisException notYet) {
            return false;
          }
        },
        () -> log(id));
  }

  private String status(int id) {
    return String.valueOf(SafeEncoder.encodeObject(synod(id, "STATUS")));
  }

  private Object synod(int id, String... arguments) {
    try (Jedis jedis = cluster.connect(id)) {
      return jedis.sendCommand(() -> SafeEncoder.encode("SYNOD"), arguments);
    }
  }

  private String log(int id) {
    try {
      return Files.readString(cluster.run().resolve("logs/replica-" + id + ".log"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
