package synod.process;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import synod.examples.FencedStorage.Write;
import synod.examples.ScheduledJob;
import synod.process.clients.WatchedStorage;

/** Three instances of a Spring Boot application have the same job. One of them does it. */
@Tag("full")
@Tag("libraries")
@ExtendWith(SharedCluster.class)
final class ScheduledJobIT {
  private static final int RUNS = 20;

  @Test
  void oneInstanceDoesTheJob(Processes replicas, @TempDir Path directory) throws Exception {
    Map<String, Program> instances = new TreeMap<>();
    try (WatchedStorage storage = new WatchedStorage()) {
      for (String name : List.of("one", "two", "three")) {
        instances.put(
            name,
            Program.start(
                ScheduledJob.class,
                directory.resolve(name + ".out"),
                "--logging.level.synod=info",
                "--name=" + name,
                "--synod.replicas=" + replicas.addresses(),
                "--storage=" + storage.address()));
      }
      instances.values().forEach(ScheduledJobIT::awaitStarted);

      Write first = storage.awaitWrite();
      for (int run = 0; run < RUNS; run++) {
        assertEquals(first, storage.awaitWrite());
      }
      storage.pauseTheWriter(instances);
      storage.awaitWriterAfter(first);
      assertEquals(0, storage.refusals());
    } finally {
      instances.values().forEach(Program::close);
    }
  }

  private static void awaitStarted(Program instance) {
    Await.until(
        "it has started",
        () -> instance.lines().stream().anyMatch(line -> line.contains("Started ScheduledJob")),
        instance::lastLines);
  }
}
