package synod.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import synod.base.Bytes;
import synod.base.StoreException;
import synod.fixtures.QuickSyncs;
import synod.paxos.Acceptance;
import synod.paxos.Ballot;
import synod.paxos.Batch;
import synod.paxos.DiskStatus;
import synod.paxos.Journal;
import synod.paxos.ReplicaId;
import synod.storage.log.BoundsRecord;
import synod.storage.log.LogBounds;
import synod.storage.log.LogState;

/**
 * Kills a voter and damages its log. The replica must refuse to start, or start as repairing, or
 * have lost nothing.
 */
class LostJournalTest {
  private static final Ballot BALLOT = new Ballot(4, new ReplicaId(2));
  private static final DiskStatus RETURNING = DiskStatus.of(DiskStatus.Kind.RETURNING);
  private static final DiskStatus REPAIRING =
      DiskStatus.repairing(new Ballot(104, new ReplicaId(Integer.MAX_VALUE)), 10_001);
  private static final int SLOTS = 5;

  private Path temporary;
  private Path killed;

  @BeforeEach
  void voteAndBeKilled(@TempDir(factory = QuickSyncs.class) Path fresh) {
    temporary = fresh;
    Path path = temporary.resolve("voter");
    try (DataDirectory data = DataDirectory.open(path, Directories.OWNER)) {
      Journal journal = data.journal();
      journal.setDiskStatus(DiskStatus.of(DiskStatus.Kind.VOTING));
      journal.promise(BALLOT);
      for (long slot = 1; slot <= SLOTS; slot++) {
        journal.accept(new Acceptance(slot, BALLOT, new Batch(1, Bytes.utf8("x".repeat(50)))));
        journal.sync();
      }
      killed = Directories.copy(path, temporary.resolve("killed"));
    }
  }

  private Path log() {
    return Directories.log(killed);
  }

  /** Opens a copy of the directory, and returns its status or "refused". */
  private String opened(String name) {
    Path copy = Directories.copy(killed, temporary.resolve("opened"));
    try (DataDirectory data = DataDirectory.open(copy, Directories.OWNER)) {
      Journal journal = data.journal();
      if (journal.diskStatus().equals(RETURNING)) {
        assertEquals(SLOTS, journal.accepted(1, 1_000_000).size(), name);
        assertEquals(BALLOT, journal.promised(), name);
      }
      return journal.diskStatus().toString();
    } catch (StoreException e) {
      return "refused";
    } finally {
      Directories.delete(copy);
    }
  }

  @Test
  void returnsIfNothingIsLost() {
    assertEquals("returning", opened("copy"));
  }

  @Test
  void withoutALogItRepairsUntilItHasPassedTheCeiling() throws IOException {
    Files.delete(log());

    try (DataDirectory data = DataDirectory.open(killed, Directories.OWNER)) {
      assertEquals(REPAIRING, data.journal().diskStatus());
      assertEquals(1, data.notes().size());
      assertTrue(data.notes().get(0).contains("promised 4.2"), data.notes()::toString);
    }
    try (DataDirectory data = DataDirectory.open(killed, Directories.OWNER)) {
      assertEquals(REPAIRING, data.journal().diskStatus());
      assertEquals(List.of(), data.notes());
      Directories.fill(data, REPAIRING.slot());
      data.journal().setDiskStatus(DiskStatus.of(DiskStatus.Kind.VOTING));
    }
    try (DataDirectory data = DataDirectory.open(killed, Directories.OWNER)) {
      assertEquals(RETURNING, data.journal().diskStatus());
      assertEquals(REPAIRING.promised(), data.journal().promised());
      assertEquals(REPAIRING.slot(), data.journal().truncated());
    }
  }

  @Test
  void withoutALogDirectoryItRepairs() {
    Directories.delete(killed.resolve("log"));

    assertEquals(REPAIRING.toString(), opened("copy"));
  }

  /** Damage in the last group looks like a crash during its write. */
  @Test
  @Tag("full")
  void aFlippedByteNeverGoesUnnoticed() throws IOException {
    Path log = log();
    byte[] whole = Files.readAllBytes(log);
    int written = Directories.written(log);

    for (int at = 0; at < written; at += 9) {
      byte[] flipped = whole.clone();
      flipped[at] ^= (byte) (1 << at % 8);
      Files.write(log, flipped);
      String result = opened("flipped" + at);
      assertTrue(
          List.of("refused", REPAIRING.toString(), "returning").contains(result),
          at + " " + result);
    }
  }

  @Test
  void aTruncatedLogNeverGoesUnnoticed() throws IOException {
    Path log = log();
    byte[] whole = Files.readAllBytes(log);
    int written = Directories.written(log);

    for (int length = 0; length < written; length += 29) {
      Files.write(log, Arrays.copyOf(whole, length));
      String result = opened("cut" + length);
      assertTrue(
          List.of("refused", REPAIRING.toString(), "returning").contains(result), length + result);
    }
  }

  @Test
  void restoresADamagedCopyOfTheBounds() throws IOException {
    for (Path copy : LogBounds.paths(killed)) {
      byte[] whole = Files.readAllBytes(copy);
      for (byte[] damaged :
          List.of(new byte[0], new byte[BoundsRecord.SIZE], Arrays.copyOf(whole, 100))) {
        Files.write(copy, damaged);

        try (DataDirectory data = DataDirectory.open(killed, Directories.OWNER)) {
          assertEquals(RETURNING, data.journal().diskStatus());
          assertTrue(data.notes().get(0).contains(copy + " was damaged"), data.notes()::toString);
        }
        assertEquals(List.of(), LogBounds.read(killed).unusable());
      }
    }
  }

  /** After a power cut the last floors may be missing, since they are not synced. */
  @Test
  void returnsWithAnOlderFloor() throws IOException {
    for (Path copy : LogBounds.paths(killed)) {
      BoundsRecord bounds = BoundsRecord.decode(Files.readAllBytes(copy)).orElseThrow();
      Files.write(copy, bounds.with(LogState.Position.NONE).encode().array());
    }

    assertEquals("returning", opened("copy"));
  }
}
