package synod.storage.files;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

final class WholeFileTest {
  @Test
  @DisabledOnOs(
      value = OS.WINDOWS,
      disabledReason = "a deleted file may keep its name while it is open")
  void deletesThePartsOfOtherWritersAndNothingElse(@TempDir Path directory) throws IOException {
    Path file = directory.resolve("all (1)");
    Path foreign = Files.createFile(directory.resolve("all (1).1.part"));
    try (WholeFile unfinished = new WholeFile(file);
        WholeFile next = new WholeFile(file)) {
      unfinished.out().write('a');
      next.out().write('b');

      next.complete();

      try (Stream<Path> files = Files.list(directory)) {
        assertEquals(List.of(file, foreign), files.sorted().toList());
      }
      assertThrows(IOException.class, unfinished::complete);
    }
    assertEquals("b", Files.readString(file));
  }
}
