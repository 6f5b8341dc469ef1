package synod.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import synod.base.Bytes;
import synod.base.StoreException;
import synod.storage.files.DurableFiles;
import synod.storage.snapshots.SnapshotFile;
import synod.store.SnapshotWriter;
import synod.store.WrongChecksums;
import synod.store.tables.StateSummary;
import synod.store.tables.Tables;

/**
 * A snapshot whose blocks are whole must not keep all replicas down, whatever its checksums say.
 */
class RecountTest {
  private static final long SLOTS = 20;

  @TempDir private Path temporary = Path.of("");

  static List<Consumer<Tables>> faults() {
    return List.of(WrongChecksums::ofKeys, WrongChecksums::ofNoSession);
  }

  /** A directory whose newest snapshot has the fault. */
  private StateSummary write(Path data, Consumer<Tables> fault) throws IOException {
    StateSummary right;
    try (DataDirectory directory = DataDirectory.open(data, Directories.OWNER)) {
      right = Directories.fill(directory, SLOTS);
      directory.state().snapshots().make();
      ((DurableState) directory.state()).await();
    }
    Path snapshots = SnapshotFile.directory(data);
    SnapshotFile sound = SnapshotFile.newestIn(snapshots).orElseThrow();
    Tables state = sound.load(DurableFiles.From.CACHE, () -> false);
    Files.delete(sound.path());
    fault.accept(state);
    try (SnapshotWriter writer = new SnapshotWriter(state)) {
      ByteArrayOutputStream bytes = new ByteArrayOutputStream();
      for (Optional<Bytes> next = writer.next(); next.isPresent(); next = writer.next()) {
        bytes.writeBytes(next.get().array());
      }
      Files.write(SnapshotFile.in(snapshots, writer.name()).path(), bytes.toByteArray());
    }
    return right;
  }

  @ParameterizedTest
  @MethodSource("faults")
  void theOperatorCanLetAReplicaCountAnew(Consumer<Tables> fault) throws IOException {
    Path data = temporary.resolve("data");
    StateSummary right = write(data, fault);

    StoreException refusal =
        assertThrows(StoreException.class, () -> DataDirectory.open(data, Directories.OWNER));
    assertTrue(String.valueOf(refusal.getMessage()).contains("recount at each replica"));

    Path request = Files.createFile(data.resolve(DurableState.RECOUNT));
    try (DataDirectory directory = DataDirectory.open(data, Directories.OWNER)) {
      assertEquals(right, directory.machine().summary());
      ((DurableState) directory.state()).await();
      assertFalse(Files.exists(request), "it holds for one start");
    }
    DataDirectory.open(data, Directories.OWNER).close();
    try (Stream<Path> files = Files.list(data)) {
      assertFalse(files.toList().contains(request));
    }
  }
}
