package synod.process.limits;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import synod.process.Await;
import synod.process.Processes;

/** {@code MEMORY PURGE} in a process with the flags of the launcher. */
@Tag("full")
class MemoryPurgeIT {
  /**
   * They take 490 MiB. Half of that is more than a purge must leave: the least heap of 96 MiB, and
   * what the JVM's compiler has allocated meanwhile.
   */
  private static final int BITMAPS = 120;

  private static final int REPLICA = 1;

  /** The snapshot that the store is writing keeps the old keys until it ends. */
  @Test
  void anEmptiedStoreGivesItsMemoryBack(@TempDir Path directory) {
    try (Processes cluster = new Processes()) {
      cluster.launchAsAServer("-XX:MaxRAM=2g");
      cluster.startOne(directory);
      cluster.awaitLeader(List.of(REPLICA));
      for (int day = 0; day < BITMAPS; day++) {
        cluster.call(REPLICA, "SETBIT", "day:" + day, "34000000", "1");
      }
      long full = cluster.info(REPLICA, "used_memory");
      long most = cluster.info(REPLICA, "used_memory_rss") - full / 2;
      cluster.call(REPLICA, "BGSAVE");

      cluster.call(REPLICA, "FLUSHALL");
      cluster.call(REPLICA, "MEMORY", "PURGE");

      assertTrue(cluster.info(REPLICA, "used_memory") < full / 10);
      Await.until(
          "it has less than " + most + " bytes",
          () -> cluster.info(REPLICA, "used_memory_rss") < most,
          () -> cluster.info(REPLICA, "used_memory_rss") + " bytes");
    }
  }
}
