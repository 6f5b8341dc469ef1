package synod.process.limits;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import synod.process.Await;
import synod.process.Processes;
import synod.process.ReplicaProcess;

@Tag("full")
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
      Matcher heap = Pattern.compile("-Xmx\\d+m").matcher(output.get(output.size() - 1));
      assertTrue(heap.find(), output::toString);

      try (var named = ReplicaProcess.start(cluster.conf(), 1, cluster.data(1), heap.group())) {
        Await.until("it serves", () -> cluster.serves(1), named::lastLines);
        assertEquals((long) KEYS, cluster.call(1, "DBSIZE"));
      }
    }
  }
}
