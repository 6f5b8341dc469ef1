package synod.storage.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import synod.base.StoreException;
import synod.paxos.Ballot;
import synod.paxos.DiskStatus;
import synod.paxos.ReplicaId;
import synod.storage.files.DurableFiles.CloseStack;
import synod.storage.log.BoundsRecord.Ceiling;

class LogBoundsTest {
  private static final Ballot BALLOT = new Ballot(7, new ReplicaId(2));
  private static final DiskStatus VOTING = DiskStatus.of(DiskStatus.Kind.VOTING);
  private static final LogState.Position FLOOR = new LogState.Position(40, BALLOT, Ballot.NONE, 30);

  private final CloseStack closing = new CloseStack();
  private Path data;

  @BeforeEach
  void name(@TempDir Path fresh) {
    data = fresh;
  }

  @AfterEach
  void close() {
    closing.close();
  }

  private LogBounds open(BoundsRecord marks) {
    return closing.push(LogBounds.open(data, marks));
  }

  private BoundsRecord onDisk() {
    return LogBounds.read(data).newest().orElseThrow();
  }

  private static List<DiskStatus> everyStatus() {
    return List.of(
        DiskStatus.of(DiskStatus.Kind.FRESH),
        DiskStatus.of(DiskStatus.Kind.RETURNING),
        VOTING,
        DiskStatus.of(DiskStatus.Kind.QUARANTINED),
        DiskStatus.repairing(BALLOT, 70));
  }

  @Test
  void bothCopiesHoldStatusFloorAndCeiling() throws IOException {
    for (DiskStatus status : everyStatus()) {
      BoundsRecord marks = new BoundsRecord(-5, 9, status, FLOOR, new Ceiling(100, 10_000));
      open(marks);

      for (Path copy : LogBounds.paths(data)) {
        BoundsRecord read = BoundsRecord.decode(Files.readAllBytes(copy)).orElseThrow();
        assertEquals(marks, read.withSequence(9));
      }
    }
  }

  @Test
  void detectsAnyFlippedByteAndAnyOtherLength() {
    byte[] whole = new BoundsRecord(1, 2, VOTING, FLOOR, Ceiling.NONE).encode().array();
    assertTrue(BoundsRecord.decode(whole).isPresent());

    for (int i = 0; i < whole.length; i++) {
      byte[] flipped = whole.clone();
      flipped[i] ^= 1;
      assertEquals(Optional.empty(), BoundsRecord.decode(flipped), "byte " + i);
      assertEquals(Optional.empty(), BoundsRecord.decode(Arrays.copyOf(whole, i)), "length " + i);
    }
    assertEquals(Optional.empty(), BoundsRecord.decode(Arrays.copyOf(whole, whole.length + 1)));
  }

  @Test
  void bothCopiesHaveTheCeilingBeforeTheLogExceedsIt() throws IOException {
    LogBounds bounds = open(BoundsRecord.first(1, VOTING));

    for (long slot : new long[] {1, 2, 10_001, 10_002, 500_000}) {
      bounds.reserve(new Ballot(slot, BALLOT.replica()), slot);

      for (Path copy : LogBounds.paths(data)) {
        Ceiling ceiling = BoundsRecord.decode(Files.readAllBytes(copy)).orElseThrow().ceiling();
        assertTrue(ceiling.covers(slot, slot), slot + " above " + ceiling);
      }
    }
  }

  @Test
  void theCeilingRisesInLargeSteps() {
    LogBounds bounds = open(BoundsRecord.first(1, VOTING));
    bounds.reserve(BALLOT, 1);
    BoundsRecord before = onDisk();

    for (long slot = 2; slot <= 10_001; slot++) {
      bounds.reserve(BALLOT, slot);
    }

    assertEquals(before, onDisk());
    bounds.reserve(BALLOT, 10_002);
    assertEquals(before.sequence() + 2, onDisk().sequence());
  }

  @Test
  void theFloorIsThatOfTheLastSync() {
    LogBounds bounds = open(BoundsRecord.first(1, VOTING));

    for (int i = 1; i <= 2_500; i++) {
      LogState.Position floor = new LogState.Position(i, BALLOT, BALLOT, i);
      bounds.synced(floor);
      assertEquals(floor, onDisk().floor());
    }
  }

  @Test
  void aLogBelowTheFloorHasLostRecords() {
    BoundsRecord marks =
        new BoundsRecord(
            1, 0, DiskStatus.of(DiskStatus.Kind.RETURNING), FLOOR, new Ceiling(107, 10_030));
    Ballot lower = new Ballot(6, new ReplicaId(9));
    DiskStatus all =
        DiskStatus.repairing(new Ballot(107, new ReplicaId(Integer.MAX_VALUE)), 10_030);

    assertEquals(Optional.empty(), open(marks).check(FLOOR, false));
    for (LogState.Position found :
        List.of(
            new LogState.Position(39, BALLOT, Ballot.NONE, 30),
            new LogState.Position(40, lower, Ballot.NONE, 30),
            new LogState.Position(40, BALLOT, Ballot.NONE, 29))) {
      LogBounds bounds = open(marks);

      String note = bounds.check(found, false).orElseThrow();

      assertTrue(note.contains(found.toString()) && note.contains(FLOOR.toString()), note);
      assertEquals(all, bounds.status());
      assertEquals(all, onDisk().status());
      assertEquals(found, onDisk().floor());
    }
  }

  @Test
  void aLossNeverMakesAReplicaVote() {
    DiskStatus quarantined = DiskStatus.of(DiskStatus.Kind.QUARANTINED);

    assertEquals(quarantined, afterLoss(DiskStatus.of(DiskStatus.Kind.FRESH)));
    assertEquals(quarantined, afterLoss(quarantined));
    assertEquals(DiskStatus.Kind.REPAIRING, afterLoss(VOTING).kind());
  }

  private DiskStatus afterLoss(DiskStatus status) {
    LogBounds bounds = open(new BoundsRecord(1, 0, status, FLOOR, new Ceiling(107, 10_030)));
    bounds.check(LogState.Position.NONE, false);
    return bounds.status();
  }

  @Test
  void aMissingLogHasLostRecordsIfTheCeilingWasRaised() {
    DiskStatus returning = DiskStatus.of(DiskStatus.Kind.RETURNING);
    BoundsRecord unused = new BoundsRecord(1, 0, returning, LogState.Position.NONE, Ceiling.NONE);

    assertEquals(Optional.empty(), open(unused).check(LogState.Position.NONE, true));
    assertEquals(
        Optional.empty(),
        open(unused.with(new Ceiling(100, 1))).check(LogState.Position.NONE, false));
    assertTrue(
        open(unused.with(new Ceiling(100, 1))).check(LogState.Position.NONE, true).isPresent());
  }

  /** A process that dies between the two writes has not acted on the new status. */
  @Test
  void aCrashBetweenTheCopiesLeavesTheOldOrTheNewStatus() throws IOException {
    LogBounds bounds = open(BoundsRecord.first(1, DiskStatus.of(DiskStatus.Kind.FRESH)));
    List<Path> copies = LogBounds.paths(data);
    byte[] first = Files.readAllBytes(copies.get(0));
    byte[] second = Files.readAllBytes(copies.get(1));
    bounds.setStatus(VOTING);
    byte[] firstThen = Files.readAllBytes(copies.get(0));
    byte[] secondThen = Files.readAllBytes(copies.get(1));

    Files.write(copies.get(0), first);
    DiskStatus mixed = onDisk().status();
    Files.write(copies.get(0), firstThen);
    Files.write(copies.get(1), second);

    assertEquals(VOTING, mixed);
    assertEquals(VOTING, onDisk().status());
    Files.write(copies.get(0), first);
    assertEquals(DiskStatus.of(DiskStatus.Kind.FRESH), onDisk().status());
    Files.write(copies.get(1), secondThen);
    assertEquals(VOTING, onDisk().status());
  }

  @Test
  void everyCallFailsAfterAFailure() {
    LogBounds bounds = LogBounds.open(data, BoundsRecord.first(1, VOTING));
    bounds.close();

    assertThrows(StoreException.class, () -> bounds.setStatus(VOTING));
    assertThrows(StoreException.class, () -> bounds.reserve(Ballot.NONE, 0));
    assertThrows(StoreException.class, () -> bounds.synced(LogState.Position.NONE));
  }
}
