package synod.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import java.io.ByteArrayOutputStream;
import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import synod.base.Bytes;
import synod.memory.state.MemoryState;
import synod.paxos.Batch;
import synod.store.encoding.MalformedException;
import synod.store.tables.Tables;

class SnapshotReaderTest {
  private static final int PIECE = 64 << 10;

  @Test
  void piecesOfAnySizeGiveTheSameState() {
    MemoryState state = new MemoryState();
    KvStateMachine.open(state).apply(1, Transfers.put(1, Bytes.utf8("value"), "key"));
    byte[] snapshot = snapshotOf(state.tables());

    for (int size = 1; size <= snapshot.length; size++) {
      Tables read = new Tables();
      SnapshotReader reader = SnapshotReader.into(read);
      for (int at = 0; at < snapshot.length; at += size) {
        int end = Math.min(at + size, snapshot.length);
        reader.accept(Bytes.of(Arrays.copyOfRange(snapshot, at, end)));
      }

      assertTrue(reader.isComplete());
      assertEquals(snapshot.length, reader.name().bytes());
      assertEquals(Audit.of(state.tables()), Audit.of(read));
    }
  }

  @Test
  void aLargeValueIsNotCopiedAgainForEachOfItsPieces() {
    MemoryState state = new MemoryState();
    KvStateMachine machine = KvStateMachine.open(state);
    machine.apply(1, Transfers.put(1, Bytes.of(new byte[16 << 20]), "large"));
    byte[] snapshot = snapshotOf(state.tables());
    Tables read = new Tables();
    SnapshotReader reader = SnapshotReader.into(read);
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    long before = threads.getCurrentThreadAllocatedBytes();

    for (int at = 0; at < snapshot.length; at += PIECE) {
      int end = Math.min(at + PIECE, snapshot.length);
      reader.accept(Bytes.of(Arrays.copyOfRange(snapshot, at, end)));
    }

    long copies = (threads.getCurrentThreadAllocatedBytes() - before) / snapshot.length;
    assertTrue(copies < 8, copies + " copies");
    assertTrue(reader.isComplete());
    assertEquals(machine.summary(), Audit.of(read).counted());
  }

  /** Version 0.3.0 reads only format 2. */
  @ParameterizedTest
  @CsvSource({"9, Synod snapshot 2", "10, Synod snapshot 3"})
  void theLevelOfTheStateDecidesTheFormat(int level, String title) {
    MemoryState state = new MemoryState();
    KvStateMachine.open(state).apply(1, new Batch(level, 1, 1, Bytes.EMPTY));
    byte[] snapshot = snapshotOf(state.tables());
    SnapshotReader reader = SnapshotReader.checking();

    reader.accept(Bytes.of(snapshot));

    assertEquals(Bytes.utf8(title), Bytes.of(Arrays.copyOf(snapshot, title.length())));
    assertTrue(reader.isComplete());
  }

  @Test
  void refusesALaterFormat() {
    SnapshotReader reader = SnapshotReader.checking();

    assertThrows(MalformedException.class, () -> reader.accept(Bytes.utf8("Synod snapshot 4")));
  }

  private static byte[] snapshotOf(Tables tables) {
    ByteArrayOutputStream all = new ByteArrayOutputStream();
    try (SnapshotWriter writer = new SnapshotWriter(tables)) {
      for (Optional<Bytes> piece = writer.next(); piece.isPresent(); piece = writer.next()) {
        all.writeBytes(piece.get().array());
      }
    }
    return all.toByteArray();
  }
}
