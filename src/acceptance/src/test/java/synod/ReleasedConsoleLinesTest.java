package synod;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import synod.process.console.Transcript;
import synod.testing.TestStore;

/** Lines that succeeded in the console of 0.4.0 still succeed, with the same output. */
class ReleasedConsoleLinesTest {
  @TempDir Path directory;

  @Test
  void linesForOneReplicaKeepTheirOutput() throws IOException {
    try (TestStore store = TestStore.start(1)) {
      new Transcript(directory).replay("one-replica.txt", store.port(1));
    }
  }

  @Test
  @Tag("full")
  void linesForAClusterKeepTheirOutput() throws IOException {
    try (TestStore store = TestStore.start(3)) {
      new Transcript(directory).replay("cluster.txt", store.port(1), store.port(2), store.port(3));
    }
  }
}
