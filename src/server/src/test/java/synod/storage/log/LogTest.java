package synod.storage.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import synod.base.Bytes;
import synod.base.StoreException;
import synod.paxos.Acceptance;
import synod.paxos.Ballot;
import synod.paxos.Batch;
import synod.paxos.DiskStatus;
import synod.paxos.Incarnation;
import synod.paxos.IncarnationHistory;
import synod.paxos.Journal;
import synod.paxos.RecordingMachine;
import synod.paxos.ReplicaId;
import synod.storage.Directories;
import synod.storage.files.DurableFiles.CloseStack;
import synod.storage.files.FailureLatch;
import synod.storage.files.FailureLatch.BackgroundThread;
import synod.storage.files.Progress;
import synod.storage.log.Segments.Segment;

/** The log on disk keeps the contract of a journal, and survives crashes and damage. */
class LogTest extends JournalContractTest {
  private static final DiskStatus VOTING = DiskStatus.of(DiskStatus.Kind.VOTING);
  private static final int SEGMENT = 64 << 10;

  private final CloseStack closing = new CloseStack();
  private Path temporary;
  private Log log;

  /** Receives the slots that the last opened log applies. */
  private RecordingMachine machine = new RecordingMachine((slot, batch) -> {});

  @BeforeEach
  void open(@TempDir Path fresh) {
    temporary = fresh;
    log = open("log");
  }

  @AfterEach
  void close() {
    closing.close();
  }

  @Override
  Journal journal() {
    return log;
  }

  @Override
  Journal afterCrash() {
    return open(killed("killed"), log.truncated());
  }

  @Test
  void aDelayOnPurposeCountsAsTheTimeOfASync() {
    Duration delay = Duration.ofMillis(100);
    log.delaySyncs(delay);
    long before = log.syncs().nanos();

    log.promise(new Ballot(1, new ReplicaId(1)));
    log.sync();

    assertTrue(log.syncs().nanos() - before >= delay.toNanos());
  }

  /** Copies the log as a killed process would leave it. */
  private String killed(String name) {
    Directories.copy(temporary.resolve("log"), temporary.resolve(name));
    Directories.copy(temporary.resolve("log.bounds"), temporary.resolve(name + ".bounds"));
    return name;
  }

  private Log open(String name) {
    return open(name, 0);
  }

  /** Opens a log with the bounds beside it, or that of a voter, and a snapshot at this slot. */
  private Log open(String name, long snapshot) {
    Path beside = Directories.make(temporary.resolve(name + ".bounds"));
    BoundsRecord initial = LogBounds.read(beside).newest().orElse(BoundsRecord.first(1, VOTING));
    LogBounds bounds = closing.push(LogBounds.open(beside, initial.reopened()));
    FailureLatch latch = new FailureLatch(() -> {}, why -> {}, () -> {});
    BackgroundThread background = closing.push(new BackgroundThread("log", latch));
    machine = new RecordingMachine((slot, batch) -> {});
    for (long slot = 1; slot <= snapshot; slot++) {
      machine.apply(slot, Batch.noOp(slot));
    }
    return closing.push(
        Log.open(
            temporary.resolve(name),
            new LogReader.Start(SEGMENT, machine, Progress.unseen()),
            new Log.Context(
                bounds,
                IncarnationHistory.of(new Incarnation(1, 1)),
                true,
                latch,
                background,
                bytes -> {})));
  }

  /** The kernel must not write more than the pages that a small group has touched. */
  @Test
  @Tag("full")
  void aSmallGroupWritesFewPages() throws IOException {
    for (String reopened : List.of("log", killed("reopened"))) {
      Log small = reopened.equals("log") ? log : open(reopened);
      small.accept(new Acceptance(1, B1, Batch.noOp(1)));
      small.sync();

      assertSmallGroupsWriteFewPages(small, 2, 20);
    }
  }

  /** They begin behind a large group, and continue where a file could be used again. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("full")
  void aSmallGroupWritesFewPagesAfterLargeOnes(boolean restarts) throws IOException {
    for (long slot = 1; slot <= 3; slot++) {
      log.accept(acceptance(slot, B1, "x".repeat(60_000)));
      log.apply(slot);
      log.sync();
    }
    if (restarts) {
      log.close();
      log = open("log");
    }
    log.truncate(3);
    log.onSnapshot(3);
    log.releaseSegments();

    assertSmallGroupsWriteFewPages(log, 4, 30);
  }

  private static void assertSmallGroupsWriteFewPages(Log log, long firstSlot, int groups)
      throws IOException {
    Path counters = Path.of("/proc/self/io");
    assumeTrue(Files.isReadable(counters), "no count of the written bytes here");
    long before = writtenBytes(counters);
    for (long slot = firstSlot; slot < firstSlot + groups; slot++) {
      log.accept(acceptance(slot, B1, "x".repeat(2_000)));
      log.sync();
    }

    long each = (writtenBytes(counters) - before) / groups;
    assertTrue(each <= 12 << 10, each + " bytes for each group");
  }

  @Test
  void writesNoZerosAheadOfOneSmallGroupAmongLargeOnes() throws IOException {
    long slot = 0;
    for (int bytes : List.of(40_000, 40_000, 100)) {
      log.accept(acceptance(++slot, B1, "x".repeat(bytes)));
      log.sync();
    }

    assertTrue(Files.size(Segment.path(temporary.resolve("log"), 2)) < 41_000);
  }

  private static long writtenBytes(Path counters) throws IOException {
    return Files.readAllLines(counters).stream()
        .filter(line -> line.startsWith("write_bytes: "))
        .mapToLong(line -> Long.parseLong(line.substring("write_bytes: ".length())))
        .sum();
  }

  /** After the error it is unknown what is on disk. No later sync may succeed. */
  @Test
  void anErrorOfTheProcessIsFinal() {
    FailureLatch latch = new FailureLatch(() -> {}, why -> {}, () -> {});
    Runnable outOfMemory =
        () -> {
          throw new OutOfMemoryError("no direct memory");
        };

    assertThrows(OutOfMemoryError.class, () -> latch.run(outOfMemory));

    assertThrows(StoreException.class, latch::check);
  }

  @Test
  void closingSyncsAllRecords() {
    log.promise(B1);
    log.accept(acceptance(7, B1, "a"));
    log.close();

    log = open("log");

    assertEquals(B1, log.promised());
    assertEquals(Optional.of(acceptance(7, B1, "a")), log.accepted(7));
  }

  // ---------------------------------------------------------------- crashes and damage

  /** Writes groups of one slot each, and returns the file without the zeros after them. */
  private byte[] fileOf(int groups) throws IOException {
    for (long slot = 1; slot <= groups; slot++) {
      log.accept(acceptance(slot, B1, "x".repeat(150)));
      log.sync();
    }
    int written = Directories.written(file("log"));
    int end = (written + RecordGroup.ALIGNMENT - 1) / RecordGroup.ALIGNMENT * RecordGroup.ALIGNMENT;
    return Arrays.copyOf(Files.readAllBytes(file("log")), end);
  }

  private Path file(String name) {
    return Segment.path(temporary.resolve(name), 1);
  }

  /** Copies the log, with these bytes as its first segment. */
  private String with(String name, byte[] bytes) throws IOException {
    Files.write(file(killed(name)), bytes);
    return name;
  }

  private List<Long> slots(String name) {
    return open(name).accepted(1, 1_000_000).stream().map(Acceptance::slot).toList();
  }

  /** The process was killed during a write, or the power failed. */
  @Test
  void ignoresAnIncompleteLastGroup() throws IOException {
    byte[] file = fileOf(3);
    int group = file.length / 3;
    for (int cut = RecordGroup.ALIGNMENT; cut <= group; cut += 7) {
      byte[] torn = Arrays.copyOf(file, file.length - cut);

      assertEquals(List.of(1L, 2L), slots(with("torn" + cut, torn)), cut + " bytes cut");
      byte[] zeros = Arrays.copyOf(torn, file.length);
      assertEquals(List.of(1L, 2L), slots(with("zeros" + cut, zeros)), cut + " bytes zero");
    }
  }

  @Test
  void aGroupThatIsSyncedInPartsSurvivesACrash() {
    Acceptance large = syncInParts();
    log.accept(acceptance(3, B1, "after"));
    log.sync();

    Journal restarted = afterCrash();

    assertEquals(Optional.of(large), log.accepted(2));
    assertEquals(Optional.of(large), restarted.accepted(2));
    assertEquals(Optional.of(acceptance(3, B1, "after")), restarted.accepted(3));
  }

  /** The acceptor has not answered for that group, since its last part was not synced. */
  @Test
  void ignoresAGroupThatIsCutBetweenTwoParts() throws IOException {
    syncInParts();
    for (int parts : List.of(1, 3)) {
      String name = killed("cut" + parts);
      Path last = Segment.path(temporary.resolve(name), 2);
      Files.write(last, Arrays.copyOf(Files.readAllBytes(last), parts * SyncSplitter.MIN_BYTES));

      Log restarted = open(name);
      assertEquals(Optional.empty(), restarted.accepted(2));
      restarted.accept(acceptance(3, B1, "after"));
      restarted.close();

      assertEquals(List.of(1L, 3L), slots(name));
    }
  }

  /** Syncs slot 1, and then slot 2 in a group of several parts, which gets a segment of its own. */
  private Acceptance syncInParts() {
    log.accept(acceptance(1, B1, "before"));
    log.sync();
    byte[] commands = new byte[4 * SyncSplitter.MIN_BYTES];
    new SplittableRandom(1).nextBytes(commands);
    Acceptance large = new Acceptance(2, B1, new Batch(0, Bytes.of(commands)));
    log.accept(large);
    log.sync();
    return large;
  }

  @Test
  void ignoresZerosBehindItsEnd() throws IOException {
    assertEquals(List.of(1L, 2L, 3L), slots(with("zeros", Arrays.copyOf(fileOf(3), 50_000))));
  }

  /** The group was written when the file had another number. */
  @Test
  void ignoresGroupsOfAnEarlierUseOfTheFile() throws IOException {
    byte[] file = fileOf(3);
    int group = file.length / 3;
    String name = with("reused", Arrays.copyOf(file, 2 * group));
    Path next = Segment.path(temporary.resolve(name), 2);
    Files.write(next, Arrays.copyOfRange(file, 2 * group, file.length));

    assertEquals(List.of(1L, 2L), slots(name));
  }

  /** Readers derive slots from positions in the list, so a gap would shift them. */
  @Test
  void truncationLeavesNoGapInWhatIsRead() throws InterruptedException {
    AtomicBoolean end = new AtomicBoolean();
    Thread writer = new Thread(() -> truncateWhileWriting(end));
    writer.start();
    while (log.truncated() < 3_000) {
      long from = log.truncated() + 1;
      List<Long> times = log.applied(from, 50_000).stream().map(Batch::time).toList();
      for (int i = 0; i < times.size(); i++) {
        assertEquals(from + i, times.get(i));
      }
      assertTrue(from == 1 || !log.accepted(from, 10_000).isEmpty(), "nothing from " + from);
    }
    end.set(true);
    writer.join();
  }

  private void truncateWhileWriting(AtomicBoolean end) {
    for (long slot = 1; !end.get(); slot++) {
      log.accept(new Acceptance(slot, B1, new Batch(slot, Bytes.utf8("x".repeat(1_000)))));
      log.apply(slot);
      if (slot > 200 && slot % 8 == 0) {
        log.onSnapshot(slot - 150);
        log.truncate(slot - 150);
        log.sync();
      }
    }
  }

  /** A whole group after the damage proves that the damaged bytes had been synced. */
  @Test
  @Tag("full")
  void refusesAFlippedBitInAnyGroupButTheLast() throws IOException {
    byte[] file = fileOf(3);
    int group = file.length / 3;
    int used = RecordGroup.HEADER + ByteBuffer.wrap(file).getInt();
    for (int at = 0; at < 2 * group; at += at % group < used - 1 ? 1 : group - at % group) {
      byte[] flipped = file.clone();
      flipped[at] ^= (byte) (1 << at % 8);
      String name = with("flipped" + at, flipped);
      int end = at;

      String refusal =
          String.valueOf(
              assertThrows(StoreException.class, () -> open(name), "" + end).getMessage());

      assertTrue(refusal.startsWith("cannot open the log: " + file(name)), refusal);
      assertTrue(refusal.contains("Check the disk"), refusal);
      Directories.delete(temporary.resolve(name));
    }
  }

  /** The damaged group is the only one in its file. */
  @Test
  void aRefusedStartDeletesNothing() throws IOException {
    fill(20);
    String name = killed("damaged");
    Path second = Segment.path(temporary.resolve(name), 2);
    byte[] bytes = Files.readAllBytes(second);
    bytes[100] ^= 1;
    Files.write(second, bytes);
    int before = Directories.files(temporary.resolve(name)).size();

    StoreException refusal = assertThrows(StoreException.class, () -> open(name));

    assertTrue(
        String.valueOf(refusal.getMessage())
            .contains(File.separator + "0000000000000001 is damaged"));
    assertEquals(before, Directories.files(temporary.resolve(name)).size());
    assertEquals(bytes.length, Files.size(second));
  }

  @Test
  void detectsDamageWhileItIsOpen() throws IOException {
    byte[] file = fileOf(3);
    Arrays.fill(file, 60, 100, (byte) 7);
    Files.write(file("log"), file);

    StoreException damaged = assertThrows(StoreException.class, () -> log.accepted(1));

    assertTrue(String.valueOf(damaged.getMessage()).contains("is damaged at byte"));
    assertThrows(StoreException.class, () -> log.promise(B2));
  }

  // ---------------------------------------------------------------- segments

  private void fill(int slots) {
    String large = "x".repeat(10_000);
    for (int i = 0; i < slots; i++) {
      long slot = log.applied() + 1;
      log.accept(acceptance(slot, B1, large));
      log.apply(slot);
      log.sync();
    }
  }

  private int files() {
    return Directories.files(temporary.resolve("log")).size();
  }

  @Test
  void releasesAndReusesSegments() {
    fill(60);
    int all = files();
    log.truncate(log.applied());
    log.sync();
    int withoutSnapshot = files();
    log.onSnapshot(log.applied());
    fill(60);
    log.truncate(log.applied());
    log.onSnapshot(log.applied());
    for (int i = 0; i < 20; i++) {
      fill(20);
      log.truncate(log.applied());
      log.onSnapshot(log.applied());
    }

    assertTrue(all >= 10, all + " files");
    assertEquals(all, withoutSnapshot);
    assertTrue(files() <= 6, files() + " files");
  }

  /** The acceptor says nothing while a sync lasts, and deleting a GiB takes a second. */
  @Test
  void aSyncDeletesOnlyAFewMebibytesOfWhatASnapshotHasFreed() {
    for (long slot = 1; slot <= 7; slot++) {
      log.accept(acceptance(slot, B1, "x".repeat(4 << 20)));
      log.apply(slot);
      log.sync();
    }
    log.truncate(7);
    log.onSnapshot(7);

    log.sync();
    assertEquals(6, files(), "of eight, with the one that this sync has begun");
    log.sync();
    assertEquals(4, files());
    assertEquals(7, open(killed("meanwhile"), 7).applied());
    log.releaseSegments();
    assertEquals(2, files(), "also when the disk is short");
    log.releaseSegments();
    assertEquals(1, files());
  }

  @Test
  void opensReusedSegments() {
    for (int i = 0; i < 10; i++) {
      fill(20);
      log.truncate(log.applied() - 5);
      log.onSnapshot(log.applied() - 5);
      log.sync();
      long applied = log.applied();
      log.close();
      log = open("log", applied - 5);

      assertEquals(applied, log.applied());
      assertEquals(5, log.accepted(1, 1_000_000).size());
    }
  }

  @Test
  void refusesALogWithAMissingSegment() throws IOException {
    fill(30);
    List<Path> all = Directories.files(temporary.resolve("log"));
    for (int missing : new int[] {0, 1, all.size() / 2}) {
      String name = killed("without" + missing);
      Files.delete(temporary.resolve(name).resolve(all.get(missing).getFileName()));

      StoreException refusal = assertThrows(StoreException.class, () -> open(name));

      assertTrue(String.valueOf(refusal.getMessage()).contains("is missing"), refusal::toString);
    }
  }

  /** A disk that hangs must not exhaust the memory. */
  @Test
  void isFullWhileTooManyBytesAreUnsynced() {
    Batch megabyte = new Batch(1, Bytes.of(new byte[1 << 20]));
    for (long slot = 1; slot <= 32; slot++) {
      assertFalse(log.isFull(), "slot " + slot);
      log.accept(new Acceptance(slot, B1, megabyte));
    }

    assertTrue(log.isFull());
    log.sync();
    assertFalse(log.isFull());
  }

  @Test
  void aNewProcessAppliesOnlyAppliedSlots() {
    List<Batch> applied = new ArrayList<>();
    for (long slot = 1; slot <= 200; slot++) {
      Acceptance accepted = acceptance(slot, B1, "accepted " + slot);
      log.accept(accepted);
      if (slot % 3 == 0) {
        applied.add(acceptance(slot, B2, "chosen").batch());
        log.learn(slot, applied.getLast());
      } else {
        applied.add(accepted.batch());
      }
      log.apply(slot);
    }
    log.accept(acceptance(201, B1, "only accepted"));
    log.sync();

    open(killed("killed"));

    assertEquals(applied, machine.batches());
  }
}
