package synod.tools.offline.migrate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import synod.base.StoreException;
import synod.storage.DataDirectory;

class ReplacementTest {
  @TempDir Path home = Path.of("");

  /** Replica 1 has lost its disk; the others have old directories. All new ones are complete. */
  private Replacement prepared() throws IOException {
    for (String id : List.of("1", "2", "3")) {
      if (!id.equals("1")) {
        Files.writeString(Files.createDirectory(home.resolve(id)).resolve("content"), "old");
      }
      Path next = Files.createDirectory(DataDirectory.migrated(home.resolve(id)));
      Files.writeString(next.resolve("content"), "new");
    }
    return replacement();
  }

  private Replacement replacement() {
    return new Replacement(Stream.of("1", "2", "3").map(home::resolve).toList());
  }

  private List<String> contents(String suffix) throws IOException {
    List<String> found = new ArrayList<>();
    for (String id : List.of("1", "2", "3")) {
      Path content = home.resolve(id + suffix).resolve("content");
      found.add(Files.exists(content) ? Files.readString(content) : "none");
    }
    return found;
  }

  private void rename(String from, String to) throws IOException {
    Files.move(home.resolve(from), home.resolve(to));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2, 3, 4})
  void goesOnWhereItWasInterrupted(int renames) throws IOException {
    prepared();
    List<List<String>> steps =
        List.of(
            List.of("2", "2.format-3"),
            List.of("2.migrated", "2"),
            List.of("3", "3.format-3"),
            List.of("3.migrated", "3"));
    for (List<String> step : steps.subList(0, renames)) {
      rename(step.get(0), step.get(1));
    }

    assertEquals(renames > 0, replacement().isHalfDone());
    replacement().finish();

    assertEquals(List.of("new", "new", "new"), contents(""));
    assertEquals(List.of("none", "old", "old"), contents(".format-3"));
    assertFalse(replacement().isHalfDone());
  }

  @Test
  void neverReplacesADirectoryThatWasMadeMeanwhile() throws IOException {
    prepared();
    rename("2", "2.format-3");
    Files.createDirectory(home.resolve("2"));

    StoreException refusal = assertThrows(StoreException.class, () -> replacement().finish());

    assertTrue(String.valueOf(refusal.getMessage()).contains("move it away"));
    assertTrue(Files.exists(home.resolve("2.migrated")));
  }

  /** Each start writes the identity. */
  @Test
  void neverReplacesADirectoryOnWhichAReplicaHasRunMeanwhile() throws IOException {
    prepared();
    rename("2", "2.format-3");
    Files.setLastModifiedTime(
        Files.createFile(home.resolve("3.migrated/identity")), FileTime.fromMillis(0));
    Files.createFile(home.resolve("3/identity"));

    StoreException refusal = assertThrows(StoreException.class, () -> replacement().finish());

    assertTrue(String.valueOf(refusal.getMessage()).contains("may have newer writes"));
    assertEquals(List.of("none", "none", "old"), contents(""));
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "symbolic links need a privilege")
  void aLinkToAnotherDiskStays() throws IOException {
    Path disk = Files.createDirectories(home.resolve("disk/2"));
    Files.createSymbolicLink(home.resolve("2"), disk);
    Files.createDirectory(DataDirectory.migrated(disk));

    replacement().finish();

    assertTrue(Files.isSymbolicLink(home.resolve("2")));
    assertTrue(Files.isDirectory(home.resolve("disk/2.format-3")));
  }

  @Test
  void refusesADiskWithoutRoomForAllDirectories() {
    StoreException refusal =
        assertThrows(StoreException.class, () -> replacement().requireRoom(1L << 55));

    assertTrue(String.valueOf(refusal.getMessage()).contains("free some disk space"));
  }
}
