package synod.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import synod.base.StoreException;
import synod.storage.files.DurableFiles;
import synod.storage.snapshots.SnapshotFile;

/** A replica acknowledges nothing that its next start would not find. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "a directory with open files cannot be moved")
class MovedDirectoryTest {
  private static final Duration LONG = Duration.ofHours(1);

  private final CompletableFuture<String> fatal = new CompletableFuture<>();
  private Path path;
  private Path aside;

  @BeforeEach
  void name(@TempDir Path root) {
    path = root.resolve("data");
    aside = root.resolve("aside");
  }

  /** With one slot on disk. */
  private DataDirectory open(Duration timeout, Consumer<String> warn) {
    var options = new DataDirectory.Options(true, 0, 0, fatal::complete, warn, timeout);
    DataDirectory data = DataDirectory.open(path, Directories.OWNER, options);
    write(data);
    return data;
  }

  private static void write(DataDirectory data) {
    Directories.fill(data, data.machine().applied() + 1);
    data.journal().sync();
  }

  private static void assertFails(String why, Runnable call) {
    String said = String.valueOf(assertThrows(StoreException.class, call::run).getMessage());
    assertTrue(said.contains(why), said);
  }

  private long slotsIn(Path directory) {
    try (DataDirectory data = DataDirectory.open(directory, Directories.OWNER)) {
      return data.machine().applied();
    }
  }

  @Test
  void noSyncSucceedsAfterAMove() throws IOException {
    try (DataDirectory data = open(Duration.ZERO, why -> {})) {
      Files.move(path, aside);

      assertFails("was moved or deleted", () -> write(data));
    }

    assertTrue(DataDirectory.isGone(path));
    assertEquals(1, slotsIn(aside));
  }

  @Test
  void anIdleReplicaNoticesThatItsFilesWereDeleted() {
    try (DataDirectory data = open(Duration.ZERO, why -> {})) {
      DurableFiles.list(path).forEach(DurableFiles::delete);

      assertFails("was moved or deleted", data::free);
    }
  }

  @Test
  void aDirectoryThatTakesItsPlaceGetsNoSnapshot() throws Exception {
    try (DataDirectory data = open(LONG, why -> {})) {
      Files.move(path, aside);
      DataDirectory.open(path, Directories.OWNER).close();

      data.backups().snapshot(result -> fatal.complete("a snapshot was made"));

      assertTrue(fatal.get(1, TimeUnit.MINUTES).contains("was replaced"), fatal::join);
    }

    assertEquals(List.of(), DurableFiles.list(SnapshotFile.directory(path)));
    assertFalse(DataDirectory.isGone(path));
  }

  /** {@code rsync} replaces the files that differ, and leaves the lock alone. */
  @Test
  void noSyncSucceedsAfterOnlyTheLogWasReplaced() throws IOException {
    try (DataDirectory data = open(LONG, why -> {})) {
      Path log = Directories.log(path);
      Files.move(Files.copy(log, aside), log, StandardCopyOption.ATOMIC_MOVE);

      assertFails("was replaced", () -> write(data));
    }
  }

  @Test
  void aMissingDirectoryIsReportedAsADiskThatHangs() throws Exception {
    CompletableFuture<String> warned = new CompletableFuture<>();
    try (DataDirectory data = open(LONG, warned::complete)) {
      Files.move(path, aside);
      CompletableFuture<Long> look = CompletableFuture.supplyAsync(data::free);
      warned.get(1, TimeUnit.MINUTES);
      Duration waits = data.waitsForDisk();
      Files.move(aside, path);
      look.get(1, TimeUnit.MINUTES);

      assertFalse(waits.isZero());
      assertEquals(Duration.ZERO, data.waitsForDisk());
    }
  }

  @Test
  void aWriteWaitsForADirectoryThatComesBack() throws IOException {
    Consumer<String> operator =
        warning -> {
          if (Files.exists(aside)) {
            DurableFiles.rename(aside, path);
          }
        };
    try (DataDirectory data = open(LONG, operator)) {
      Files.move(path, aside);

      write(data);
    }

    assertEquals(2, slotsIn(path));
  }
}
