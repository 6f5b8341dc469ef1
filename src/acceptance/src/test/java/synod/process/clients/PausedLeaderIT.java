package synod.process.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import synod.examples.LeaderElection;
import synod.process.Await;
import synod.process.Processes;
import synod.process.Program;
import synod.process.clients.WatchedStorage.Paused;

/** A leader is paused until another one has taken over. */
@Tag("full")
@Tag("protocol")
final class PausedLeaderIT {
  /** It looks before its first step after the pause. So the storage has nothing to refuse. */
  @Test
  void knowsThatItLeadsNoLonger(@TempDir Path directory) throws Exception {
    try (Processes replicas = new Processes();
        WatchedStorage storage = new WatchedStorage()) {
      replicas.startOne(directory);
      String[] cluster = {replicas.addresses(), storage.address().toString()};
      try (Program anna = start("anna", directory, cluster);
          Program bert = start("bert", directory, cluster)) {
        Paused paused = storage.pauseTheWriter(Map.of("anna", anna, "bert", bert));
        storage.awaitWriterAfter(paused.last());
        Program program = paused.program();
        program.resume();

        String insight = paused.last().text() + " leads no longer";
        Await.until("it knows", () -> program.lines().contains(insight), program::lastLines);
        assertEquals(0, storage.refusals());
        assertTrue(storage.refuses(paused.last()));
        assertTrue(program.process().isAlive(), program.lastLines());
      }
    }
  }

  private static Program start(String name, Path directory, String... cluster) {
    Path output = directory.resolve(name + ".out");
    return Program.start(LeaderElection.class, output, name, cluster[0], cluster[1]);
  }
}
