package synod.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import synod.base.StoreException;
import synod.memory.state.MemoryState;
import synod.store.KvStateMachine;
import synod.store.SnapshotWriter;
import synod.store.Transfers;

/** Reads histories whose files overlap, are torn, damaged or missing. Slot n is of second n. */
class BackupHistoryTest {
  private Path directory;
  private Path folder;

  @BeforeEach
  void makeFolder(@TempDir Path fresh) throws IOException {
    directory = fresh;
    folder = BackupFiles.history(fresh, -2);
    BackupFiles.createHistory(folder);
  }

  private static ChosenSlot slot(long slot, String key) {
    Instant time = Instant.ofEpochSecond(slot);
    return new ChosenSlot(slot, time, Transfers.put(slot, key + slot), OptionalLong.empty());
  }

  private static List<ChosenSlot> slots(long first, long last, String key) {
    return LongStream.rangeClosed(first, last).mapToObj(slot -> slot(slot, key)).toList();
  }

  private static KvStateMachine state(long last, String key) {
    KvStateMachine machine = KvStateMachine.open(new MemoryState());
    slots(1, last, key).forEach(slot -> machine.apply(slot.slot(), slot.batch()));
    return machine;
  }

  private Path snapshot(long slot) throws IOException {
    MemoryState storage = new MemoryState();
    KvStateMachine machine = KvStateMachine.open(storage);
    slots(1, slot, "k").forEach(one -> machine.apply(one.slot(), one.batch()));
    Path file = BackupFiles.snapshot(folder, slot(slot, "k").point());
    try (SnapshotWriter from = new SnapshotWriter(storage.tables());
        OutputStream to = Files.newOutputStream(file)) {
      for (var piece = from.next(); piece.isPresent(); piece = from.next()) {
        to.write(piece.get().array());
      }
    }
    return file;
  }

  /** A file with blocks of two slots. Other keys make another history. */
  private Path log(long first, long last, String key) throws IOException {
    try (LogWriter log = LogWriter.create(folder, first, key + last)) {
      for (long slot = first; slot <= last; slot += 2) {
        long chain = state(slot - 1, key).summary().chain();
        log.append(LogBlock.of(chain, slots(slot, Math.min(last, slot + 1), key)));
      }
      return log.file().path();
    }
  }

  private BackupHistory history() {
    return BackupDirectory.histories(directory).get(0);
  }

  private List<ChosenSlot> after(long slot) {
    List<ChosenSlot> found = new ArrayList<>();
    try (SlotReader reader = history().slotsAfter(slot)) {
      for (var next = reader.next(); next.isPresent(); next = reader.next()) {
        found.add(next.get());
      }
    }
    return found;
  }

  private static List<String> text(List<Range> ranges) {
    return ranges.stream().map(one -> one.first().slot() + "-" + one.last().slot()).toList();
  }

  private List<Path> damaged() {
    return history().verify().damage().stream().map(Verification.Damage::file).toList();
  }

  private static void flip(Path file, int at) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    bytes[at] ^= 1;
    Files.write(file, bytes);
  }

  @Test
  void overlappingFilesGiveEachSlotOnceAndAGapEndsARange() throws IOException {
    snapshot(2);
    log(2, 9, "k");
    log(5, 6, "k");
    log(7, 12, "k");
    log(15, 20, "k");
    snapshot(17);

    assertEquals(List.of("2-12", "17-20"), text(history().ranges()));
    assertEquals(new Verification(history().ranges(), List.of()), history().verify());
    for (long slot = 2; slot <= 12; slot++) {
      assertEquals(slots(slot + 1, 12, "k"), after(slot));
    }
  }

  @Test
  void listsItsSnapshotsInTheOrderOfTheirSlots() throws IOException {
    Path first = snapshot(2);
    Path second = snapshot(10);

    assertEquals(
        List.of(first, second), history().snapshots().stream().map(StoredSnapshot::file).toList());
    assertEquals(-2, BackupDirectory.histories(folder).get(0).clusterId());
    assertFalse(BackupDirectory.isOne(first));
  }

  @Test
  @Tag("full")
  void aFileThatIsCutAnywhereIsAValidPrefix() throws IOException {
    snapshot(1);
    Path log = log(2, 5, "k");
    byte[] whole = Files.readAllBytes(log);
    long firstBlockEnds;
    try (LogFile.Blocks blocks = new LogFile(2, log).open(new LogFile(2, log).start())) {
      blocks.next();
      firstBlockEnds = blocks.position().offset();
    }

    for (int length = 0; length < whole.length; length++) {
      Files.write(log, Arrays.copyOf(whole, length));

      long last = length < firstBlockEnds ? 1 : 3;
      assertEquals(slots(2, last, "k"), after(1));
      assertEquals(List.of("1-" + last), text(history().ranges()));
      assertEquals(List.of(), damaged());
      assertEquals(List.of(log), lost());
    }
  }

  private List<Path> lost() {
    return history().lossesAfter(0).stream().map(Verification.Damage::file).toList();
  }

  @Test
  void withoutAReceiptATornBlockIsALossUnlessItIsBeingWrittenOrAnotherFileHasIt()
      throws IOException {
    snapshot(1);
    Path log = log(2, 5, "k");
    Files.delete(new Receipt(log, 5).path());
    byte[] whole = Files.readAllBytes(log);
    Files.write(log, Arrays.copyOf(whole, whole.length - 2));
    assertEquals(List.of(log), lost());

    BackupHistory listed = history();
    assertEquals(List.of("1-3"), text(listed.ranges()));
    Files.write(log, Arrays.copyOf(whole, whole.length - 1));
    assertEquals(List.of(), listed.lossesAfter(0));

    log(3, 4, "k");
    assertEquals(List.of(), lost());
  }

  @Test
  void zerosAtTheEndAreNoDamage() throws IOException {
    snapshot(1);
    Path log = log(2, 5, "k");

    Files.write(log, Arrays.copyOf(Files.readAllBytes(log), 4096));

    assertEquals(slots(2, 5, "k"), after(1));
    assertEquals(List.of(), damaged());
  }

  @Test
  @Tag("full")
  void eachFlippedByteIsFound() throws IOException {
    snapshot(1);
    Path log = log(2, 5, "k");

    for (int at = 0; at < Files.size(log); at++) {
      flip(log, at);
      assertEquals(List.of(log), damaged(), "byte " + at);
      assertThrows(StoreException.class, () -> after(1));
      flip(log, at);
    }
  }

  @Test
  void anOverlappingFileReplacesADamagedBlock() throws IOException {
    snapshot(1);
    flip(log(2, 9, "k"), LogFile.TITLE.length + BlockHeader.BYTES);
    log(1, 4, "k");

    assertEquals(slots(2, 9, "k"), after(1));
    assertEquals(List.of("1-9"), text(history().verify().ranges()));
  }

  @Test
  void aDamagedSnapshotIsNoBeginningOfARange() throws IOException {
    Path first = snapshot(1);
    snapshot(4);
    log(2, 6, "k");

    flip(first, 40);

    assertEquals(List.of(first), damaged());
    assertEquals(List.of("4-6"), text(history().verify().ranges()));
  }

  @Test
  void slotsOfAnotherHistoryAreRefused() throws IOException {
    snapshot(1);
    log(2, 5, "k");
    Path foreign = log(6, 9, "other");

    assertEquals(List.of(foreign), damaged());
    assertEquals(List.of("1-5"), text(history().verify().ranges()));
    assertThrows(StoreException.class, () -> after(1));
  }
}
