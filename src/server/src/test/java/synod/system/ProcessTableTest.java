package synod.system;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import synod.system.ProcessTable.State;

class ProcessTableTest {
  private static State state(String name, char letter, int threads) {
    return State.parse(
        "731 ("
            + name
            + ") "
            + letter
            + " 1 731 731 0 -1 4228364 31752 0 0 0 412 37 0 0 20 0 "
            + threads
            + " 0 9001 0 0\n");
  }

  @Test
  void aKilledProcessHasEndedOnlyWithItsLastThread() {
    assertFalse(state("java", 'S', 1).hasEnded());
    assertFalse(state("java", 'Z', 2).hasEnded());
    assertTrue(state("java", 'Z', 1).hasEnded());
  }

  @Test
  void theNameOfAProcessMayLookLikeAState() {
    assertEquals(new State('T', 41), state("a) Z (b", 'T', 41));
  }

  @Test
  void aProcessThatIsYoungerThanItsPidFileIsAnotherOne(@TempDir Path directory) throws IOException {
    Path file = Files.writeString(directory.resolve("1.pid"), ProcessHandle.current().pid() + "\n");
    assertEquals(Optional.of(ProcessHandle.current()), ProcessTable.recordedIn(file));

    Files.setLastModifiedTime(file, FileTime.fromMillis(1_000_000_000_000L));

    assertEquals(Optional.empty(), ProcessTable.recordedIn(file));
  }
}
