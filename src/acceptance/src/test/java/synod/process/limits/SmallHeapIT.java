package synod.process.limits;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import synod.process.Await;
import synod.process.Processes;
import synod.process.ReplicaProcess;

@Tag("full")
@Tag("limits")
class SmallHeapIT {
  private static final int KEYS = 180;

  @Test
  void aReplicaThatCannotReplayItsLogNamesAHeapThatCan(@TempDir Path directory) {
    List<Integer> one = List.of(1);
    try (Processes cluster = new Processes("-Xmx512m")) {
      cluster.startOnly(directory, one);
      try (Jedis jedis = cluster.connect(1)) {
        for (int i = 0; i < KEYS; i++) {
          jedis.setrange("k" + i, 1_000_000, "x");
        }
      }
      cluster.killAllAtOnce();

      List<String> output;
      try (var small = ReplicaProcess.start(cluster.conf(), 1, cluster.data(1), "-Xmx96m")) {
        small.exitCode();
        output = small.output();
      }
      Matcher heap = Pattern.compile("-Xmx\\d+m").matcher(output.getLast());
      assertTrue(heap.find(), output::toString);

      try (var named = ReplicaProcess.start(cluster.conf(), 1, cluster.data(1), heap.group())) {
        Await.until("it serves", () -> cluster.serves(1), named::lastLines);
        assertEquals((long) KEYS, cluster.call(1, "DBSIZE"));
      }
    }
  }

  /** No limit of the store expects that the process itself hardly fits. */
  @Test
  void soDoesAReplicaThatRunsOutOfMemory(@TempDir Path directory) {
    try (Processes cluster = new Processes()) {
      cluster.startOnly(directory, List.of(1));
      cluster.killAllAtOnce();

      cluster.launchAsAServer("-Xmx8m -Xmn2m");
      cluster.start(1);

      assertEquals(3, cluster.process(1).exitCode(), cluster::lastLines);
      List<String> output = cluster.process(1).output();
      String last = output.getLast();
      assertTrue(last.contains("=-Xmx512m. ") && last.contains("OutOfMemory"), output::toString);
    }
  }

  @Test
  void aBackupThatIsMostlyCacheStartsInAHeapThatCannotHoldIt(@TempDir Path directory)
      throws IOException {
    Path backup = directory.resolve("backup");
    try (Processes cluster = new Processes("-Xmx640m")) {
      cluster.startOnly(directory, List.of(1));
      cluster.synod(1, "CACHE", "ADD", "0", "PREFIX", "page:");
      cluster.set(1, "job", "1");
      try (Jedis jedis = cluster.connect(1)) {
        IntStream.range(0, 2200).forEach(i -> jedis.setrange("page:" + i, 100_000, "x"));
      }
      cluster.synod(1, "BACKUP", backup.toString());
      cluster.killAllAtOnce();
      Path data = Files.createDirectory(directory.resolve("restored"));

      try (var restore =
          ReplicaProcess.restore(cluster.conf(), 1, data, List.of(backup.toString(), "1"))) {
        assertEquals(0, restore.exitCode(), restore::lastLines);
      }

      try (var small = ReplicaProcess.start(cluster.conf(), 1, data, "-Xmx192m")) {
        Await.until("it serves", () -> cluster.serves(1), small::lastLines);
        assertEquals(Optional.of("1"), cluster.get(1, "job"));
        assertEquals(550, (Long) cluster.call(1, "DBSIZE"), 100);
      }
    }
  }
}
