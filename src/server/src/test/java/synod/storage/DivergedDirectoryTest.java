package synod.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import synod.base.Bytes;
import synod.paxos.Batch;
import synod.paxos.ReplicaId;
import synod.paxos.acceptor.admission.StateComparison.Divergence;
import synod.storage.files.DurableFiles;

/** A directory whose state is wrong or gone never continues alone. */
class DivergedDirectoryTest {
  private static final Divergence FOUND =
      new Divergence(1, List.of(new ReplicaId(1), new ReplicaId(2)));
  private static final List<String> STORE = List.of("log", "snapshots", "fence.1", "fence.2");

  private Path path;
  private long number;

  @BeforeEach
  void applyOneSlotAndDiverge(@TempDir Path fresh) {
    path = fresh;
    try (DataDirectory data = open()) {
      Directories.apply(data, new Batch(1, 1, Bytes.EMPTY));
      data.journal().sync();
      data.setClusterId(7);
      data.markDiverged(FOUND);
      number = data.incarnation().directory();
    }
  }

  private DataDirectory open() {
    return DataDirectory.open(path, Directories.OWNER);
  }

  @Test
  void theMarkOutlivesTheProcess() {
    try (DataDirectory data = open()) {
      assertEquals(Optional.of(FOUND), data.divergence());
      assertFalse(data.joins());
    }
  }

  /** A crash has interrupted the repair after so many files. */
  @ParameterizedTest
  @ValueSource(ints = {0, 1, 3, 4})
  void aRepairKeepsTheOldStoreAndMakesANewcomer(int moved) throws IOException {
    try (DataDirectory data = open()) {
      data.askForRepair();
    }
    for (String name : STORE.subList(0, moved)) {
      Files.move(path.resolve(name), path.resolve("set-aside.new").resolve(name));
    }

    try (DataDirectory data = open()) {
      assertTrue(data.joins());
      data.setClusterId(8);
    }

    try (DataDirectory data = open()) {
      assertTrue(data.joins());
      assertEquals(OptionalLong.of(8), data.clusterId());
      assertEquals(Optional.empty(), data.divergence());
      assertEquals(0, data.machine().applied());
      assertNotEquals(number, data.incarnation().directory());
    }
    try (DataDirectory old = DataDirectory.open(path.resolve("set-aside"), Directories.OWNER)) {
      assertEquals(1, old.machine().applied());
    }
  }

  @Test
  void aSecondRepairKeepsWhatTheFirstHasSetAside() {
    for (int repairs = 0; repairs < 2; repairs++) {
      try (DataDirectory data = open()) {
        data.askForRepair();
      }
    }

    open().close();

    try (DataDirectory old = DataDirectory.open(path.resolve("set-aside.1"), Directories.OWNER)) {
      assertEquals(1, old.machine().applied());
    }
  }

  @Test
  void anIdentityWithoutItsStoreIsThatOfANewcomer() {
    STORE.forEach(name -> DurableFiles.delete(path.resolve(name)));

    try (DataDirectory data = open()) {
      assertTrue(data.joins());
    }
  }
}
