package synod.process.limits;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import synod.process.Await;
import synod.process.Processes;

/** How the heap of a process grows and shrinks with the flags of the launcher. */
@Tag("full")
@Tag("limits")
class HeapSizeIT {
  private static final int REPLICA = 1;

  private final Processes cluster = new Processes();
  private Path collections;

  /** The JVM by itself would begin with a heap of 512 MiB. */
  @BeforeEach
  void start(@TempDir Path directory) {
    collections = directory.resolve("gc.log");
    cluster.launchAsAServer("-Xmx1500m -XX:MaxRAM=32g -Xlog:gc:file=" + collections);
    cluster.startOne(directory);
    cluster.awaitLeader(List.of(REPLICA));
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  /** Each takes 4 MiB. */
  private void writeBitmaps(int count) {
    for (int day = 0; day < count; day++) {
      cluster.call(REPLICA, "SETBIT", "day:" + day, "34000000", "1");
    }
  }

  @Test
  void theFirstKeysNeedNoFullCollection() throws IOException {
    writeBitmaps(40);

    String log = Files.readString(collections);
    assertTrue(log.contains("Pause Young (Allocation Failure)"), log);
    assertFalse(log.contains("Pause Full (Allocation Failure)"), log);
  }

  /** The snapshot that the store is writing keeps the old keys until it ends. */
  @Test
  void anEmptiedStoreGivesItsMemoryBack() {
    // Half of this is more than what stays: the least heap, and what the compiler has allocated.
    writeBitmaps(120);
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
