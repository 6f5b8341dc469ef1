package synod.backup.writer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import synod.backup.BackupDirectory;
import synod.backup.BackupFiles;
import synod.backup.BackupHistory;
import synod.backup.LogFile;
import synod.backup.Range;
import synod.backup.RestorePoint;
import synod.backup.SlotReader;
import synod.backup.StoredSnapshot;
import synod.backup.Verification;
import synod.backup.WrittenHistory;
import synod.base.Bytes;
import synod.base.Level;
import synod.fixtures.Tools;
import synod.memory.state.MemoryState;
import synod.paxos.Ballot;
import synod.paxos.Batch;
import synod.paxos.ReplicaId;
import synod.paxos.Run;
import synod.paxos.time.TimeOfDay;
import synod.storage.files.DurableFiles.From;
import synod.storage.files.FileKind;
import synod.storage.snapshots.SnapshotFile;
import synod.store.KvStateMachine;
import synod.store.Transfers;
import synod.store.tables.Tables;

/** Replicas apply one slot a second, and each has a pass of its writer after it. */
class BackupWriterTest {
  private static final Duration LONG = Duration.ofDays(1);

  private final List<BackedUpReplica> machines = new ArrayList<>();
  private final Map<BackedUpReplica, BackupWriter> running = new LinkedHashMap<>();
  private Schedule schedule = schedule(LONG, LONG);
  private Path temporary;
  private Path shared;
  private int level = Level.NEWEST;
  private long now;
  private int started;

  @BeforeEach
  void makeDirectory(@TempDir Path fresh) throws IOException {
    temporary = fresh;
    shared = Files.createDirectory(fresh.resolve("backups"));
  }

  /** Their files must be closed before Windows can delete the directory. */
  private final List<BackupWriter> dead = new ArrayList<>();

  @AfterEach
  void close() {
    running.values().forEach(BackupWriter::finish);
    dead.forEach(BackupWriter::finish);
    dead.clear();
    machines.forEach(BackedUpReplica::close);
  }

  private static Schedule schedule(Duration interval, Duration keep) {
    return new Schedule(interval, keep, OptionalLong.empty());
  }

  private BackedUpReplica start(int replica, Path directory) {
    BackedUpReplica machine = new BackedUpReplica(replica, temporary.resolve("data" + started++));
    machines.add(machine);
    restart(machine, directory);
    return machine;
  }

  private void restart(BackedUpReplica machine, Path directory) {
    running.put(machine, new BackupWriter(directory, schedule, machine, () -> {}));
  }

  private void stopAll() {
    close();
    running.clear();
    machines.clear();
  }

  private void write(int seconds) {
    for (int i = 0; i < seconds; i++) {
      second(Transfers.put(now / 1_000 + 1, "key" + now).commands(), true);
    }
  }

  private void idle(int seconds) {
    for (int i = 0; i < seconds; i++) {
      second(Bytes.EMPTY, true);
    }
  }

  /** The time of the log is far from the time of day. */
  private void second(Bytes commands, boolean clocksAgree) {
    now += 1_000;
    long timeOfDay =
        clocksAgree ? BackedUpReplica.BEGINNING.toEpochMilli() + now : TimeOfDay.UNKNOWN;
    for (BackedUpReplica machine : machines) {
      machine.elapsed = now;
      machine.apply(new Batch(level, now + 77, timeOfDay, commands));
    }
    running.forEach((machine, writer) -> {
      writer.pass();
      machine.awaitSnapshots();
    });
  }

  private static BackupHistory history(Path directory) {
    List<BackupHistory> all = BackupDirectory.histories(directory);
    assertEquals(1, all.size());
    return all.get(0);
  }

  private static List<String> ranges(Path directory) {
    BackupHistory history = history(directory);
    assertEquals(List.of(), history.verify().damage());
    assertEquals(history.ranges(), history.verify().ranges());
    return history.ranges().stream().map(r -> r.first().slot() + "-" + r.last().slot()).toList();
  }

  private BackupFiles files() throws IOException {
    return BackupFiles.in(history(shared).path());
  }

  private List<Long> snapshots() {
    return history(shared).snapshots().stream().map(one -> one.point().slot()).toList();
  }

  private String problem(BackedUpReplica machine) {
    return running.get(machine).problem().orElse("");
  }

  /** Each snapshot of the last range, with the log after it, gives the state of the replica. */
  private static void assertRestores(BackedUpReplica machine, Path directory) {
    BackupHistory history = history(directory);
    Range last = history.ranges().getLast();
    for (StoredSnapshot snapshot : history.snapshots()) {
      if (snapshot.point().slot() >= last.first().slot()) {
        Tables tables = SnapshotFile.ofBackup(snapshot.file()).load(From.CACHE, () -> false);
        KvStateMachine state = KvStateMachine.open(new MemoryState(tables));
        try (SlotReader slots = history.slotsAfter(state.applied())) {
          for (var next = slots.next(); next.isPresent(); next = slots.next()) {
            state.apply(next.get().slot(), next.get().batch());
            next.get().checksum().ifPresent(sum -> assertEquals(state.summary().checksum(), sum));
          }
        }
        assertEquals(machine.machine().summary(), state.summary());
      }
    }
  }

  private static RestorePoint at(long second) {
    return new RestorePoint(second, BackedUpReplica.BEGINNING.plusSeconds(second));
  }

  // ---------------------------------------------------------------- several replicas

  @Test
  void aSharedDirectoryHasOneWriterAndAllReplicasKnowItsNewestPoint() throws IOException {
    BackedUpReplica first = start(1, shared);
    start(2, shared);
    start(3, shared);

    write(12);

    assertEquals(List.of("1-12"), ranges(shared));
    assertRestores(first, shared);
    assertTrue(files().logs().stream().allMatch(log -> isBy(1, log)), files().toString());
    running.values().forEach(one -> assertEquals(Optional.of(at(12)), one.restorable()));
  }

  private static boolean isBy(int replica, LogFile log) {
    return log.path().getFileName().toString().matches("log-\\d+-" + replica + "-.*");
  }

  @Test
  void anotherReplicaContinuesAfterTheTornBlockOfADeadWriter() throws IOException {
    BackedUpReplica first = start(1, shared);
    BackedUpReplica second = start(2, shared);
    write(5);
    dead.add(running.remove(first));
    cut(files().logs().get(0).path(), 3);

    write(6);

    assertEquals(List.of("1-11"), ranges(shared));
    assertEquals(List.of(1L), snapshots());
    assertRestores(second, shared);
  }

  private static void cut(Path file, int bytes) throws IOException {
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
      channel.truncate(channel.size() - bytes);
    }
  }

  @Test
  void aWriterThatWasPausedLeavesTheDirectoryToItsSuccessor() throws IOException {
    BackedUpReplica first = start(1, shared);
    start(2, shared);
    write(3);
    BackupWriter paused = running.remove(first);
    write(6);
    Path old = files().logs().get(0).path();
    long size = Files.size(old);

    running.put(first, paused);
    write(6);

    assertEquals(size, Files.size(old));
    assertEquals(2, files().logs().size());
    assertEquals(List.of("1-15"), ranges(shared));
  }

  @Test
  void separateMachinesEachGetACopyAndTheCopiesCanBeMerged() throws IOException {
    Path other = Files.createDirectory(temporary.resolve("other"));
    BackedUpReplica first = start(1, shared);
    BackedUpReplica second = start(2, other);
    write(6);
    dead.add(running.remove(first));
    write(3);
    assertEquals(List.of("1-6"), ranges(shared));
    assertEquals(List.of("2-9"), ranges(other));

    for (Path file : all(history(other).path())) {
      Files.copy(
          file,
          history(shared).path().resolve(file.getFileName()),
          StandardCopyOption.REPLACE_EXISTING);
    }

    assertEquals(List.of("1-9"), ranges(shared));
    assertRestores(second, shared);
  }

  private static List<Path> all(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.sorted().toList();
    }
  }

  @Test
  void aReplicaThatLacksTheNextSlotWaitsForOneThatHasIt() {
    BackedUpReplica first = start(1, shared);
    BackedUpReplica second = start(2, shared);
    start(3, shared);
    write(3);
    dead.add(running.remove(first));
    write(1);
    second.truncateAll();

    write(12);

    assertEquals(List.of("1-16"), ranges(shared));
  }

  @Test
  void aStopWritesTheLastSlotsAndARestartContinuesThem() {
    BackedUpReplica machine = start(1, shared);
    write(3);
    BackupWriter writer = running.remove(machine);
    write(2);

    writer.finish();
    assertEquals(List.of("1-5"), ranges(shared));
    restart(machine, shared);
    write(4);

    assertEquals(List.of("1-9"), ranges(shared));
    assertEquals(List.of(1L), snapshots());
  }

  @Test
  void aDivergedReplicaWritesNothing() {
    BackedUpReplica machine = start(1, shared);
    write(3);

    machine.isDiverged = true;
    write(10);

    assertEquals(List.of("1-3"), ranges(shared));
  }

  // ---------------------------------------------------------------- other histories

  @Test
  void aRestoredClusterLeavesTheOldHistoryAlone() throws IOException {
    schedule = schedule(Duration.ofSeconds(2), Duration.ofSeconds(2));
    start(1, shared);
    write(4);
    stopAll();
    Path old = history(shared).path();
    List<Path> before = all(old);

    start(1, shared).clusterId = 0xa2;
    write(12);

    assertEquals(before, all(old));
    assertEquals(
        List.of(0xc1L, 0xa2L),
        BackupDirectory.histories(shared).stream().map(BackupHistory::clusterId).toList());
  }

  @Test
  void anotherHistoryWithTheSameIdIsRefusedUntilTheFolderIsMoved() throws IOException {
    start(1, shared);
    write(4);
    stopAll();
    now += 100_000;

    BackedUpReplica copy = start(1, shared);
    write(1);
    String behind = problem(copy);
    write(20);
    String ahead = problem(copy);
    assertEquals(List.of("1-4"), ranges(shared));
    Files.move(history(shared).path(), temporary.resolve("away"));
    write(8);

    assertTrue(behind.contains("holds another history"), behind);
    assertEquals(behind, ahead);
    assertEquals("", problem(copy));
    assertRestores(copy, shared);
  }

  // ---------------------------------------------------------------- failures

  @Test
  void aMissingDirectoryIsNotMadeAndIsUsedOnceItExists() throws IOException {
    Files.delete(shared);
    BackedUpReplica machine = start(1, shared);
    write(3);
    assertEquals("it does not exist: mount its disk, or make the directory", problem(machine));
    assertFalse(Files.exists(shared));

    Files.createDirectory(shared);
    write(7);

    assertEquals("", problem(machine));
    assertRestores(machine, shared);
  }

  @Test
  void aDirectoryWithinTheDataDirectoryIsRefused() throws IOException {
    BackedUpReplica machine = start(1, shared);
    restart(machine, Files.createDirectory(machine.data().resolve("backups")));

    write(1);

    assertTrue(problem(machine).contains("within the data directory"), problem(machine));
  }

  @Test
  void theLogContinuesWhenThereIsRoomAgain() {
    BackedUpReplica machine = start(1, shared);
    write(3);
    machine.spareBytes = 0;
    write(10);
    assertTrue(problem(machine).contains("shares its disk"), problem(machine));
    assertEquals(Optional.of(at(3)), running.get(machine).restorable());
    assertEquals(Long.MAX_VALUE, machine.journal().backedUp());

    machine.spareBytes = Long.MAX_VALUE;
    write(6);

    assertEquals("", problem(machine));
    assertEquals(List.of("1-19"), ranges(shared));
    assertEquals(19, machine.journal().backedUp());
  }

  @Test
  void aNewSnapshotFollowsAGap() {
    BackedUpReplica machine = start(1, shared);
    write(3);
    machine.spareBytes = 0;
    write(3);
    machine.truncateAll();

    machine.spareBytes = Long.MAX_VALUE;
    write(12);

    assertEquals(2, ranges(shared).size());
    assertEquals("", problem(machine));
    assertRestores(machine, shared);
  }

  @Test
  void theLogGoesOnWhileASnapshotDoesNotFit() throws IOException {
    schedule = schedule(Duration.ofSeconds(10), LONG);
    BackedUpReplica machine = start(1, shared);
    write(9);
    machine.spareBytes = 200;

    write(10);
    assertTrue(problem(machine).startsWith("a new snapshot cannot be written"), problem(machine));
    assertEquals(List.of("1-19"), ranges(shared));
    assertEquals(List.of(), files().drafts());
    machine.spareBytes = Long.MAX_VALUE;
    write(5);

    assertEquals("", problem(machine));
    assertEquals(2, snapshots().size());
  }

  @Test
  @DisabledOnOs(
      value = OS.WINDOWS,
      disabledReason = "a deleted file may keep its name while it is open")
  void filesThatAreDeletedUnderTheWriterAreReplaced() throws IOException {
    BackedUpReplica machine = start(1, shared);
    write(4);

    Files.delete(files().logs().get(0).path());
    write(2);
    assertEquals(List.of("1-1", "5-6"), ranges(shared));
    Files.delete(files().snapshots().get(1).file());
    write(2);

    assertEquals(List.of("1-1", "7-8"), ranges(shared));
    assertRestores(machine, shared);
  }

  /** To open a named pipe waits for its other end, as a call waits for a dead file server. */
  @Test
  @Timeout(120)
  @Tag("full")
  void aHangingDirectoryIsReportedAndDoesNotPreventAStop() throws Exception {
    Tools.need("mkfifo", "coreutils");
    BackedUpReplica machine = start(1, shared);
    write(3);
    running.remove(machine).finish();
    Path pipe = history(shared).path().resolve("log-0000000000000004-pipe");
    assertEquals(0, new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor());

    BackupThread thread = BackupThread.start(shared, schedule, machine);
    write(20);
    Optional<String> problem = thread.state().problem();
    thread.close();

    assertEquals(Optional.of("it has not answered for 20 s"), problem);
    var otherEnd = FileChannel.open(pipe, StandardOpenOption.READ, StandardOpenOption.WRITE);
    Files.delete(pipe);
    thread.close();
    otherEnd.close();
  }

  // ---------------------------------------------------------------- schedule

  @Test
  void keepsExactlyWhatRestoresTheGivenPast() throws IOException {
    schedule = schedule(Duration.ofSeconds(5), Duration.ofSeconds(8));
    BackedUpReplica machine = start(1, shared);
    write(2);
    Path foreign = Files.writeString(history(shared).path().resolve("notes.txt"), "mine");
    Files.writeString(BackupFiles.draft(history(shared).path(), "1-dead"), "half");

    write(21);

    assertEquals(List.of(11L, 16L, 21L), snapshots());
    assertEquals(List.of(12L, 17L, 22L), files().logs().stream().map(LogFile::first).toList());
    assertEquals(List.of(), files().drafts());
    assertEquals(6, files().receipts().size());
    assertEquals(List.of(), history(shared).lossesAfter(0));
    assertTrue(Files.exists(foreign));
    assertRestores(machine, shared);
  }

  @Test
  void oneWrongClockRemovesNothing() {
    schedule = schedule(Duration.ofSeconds(3), LONG);
    start(1, shared).clockAhead = Duration.ofDays(400).toMillis();

    write(8);

    assertEquals(List.of(1L, 4L, 7L), snapshots());
  }

  @Test
  void theLastPointStaysHoweverOldItIs() {
    schedule = schedule(Duration.ofSeconds(3), Duration.ofSeconds(3));
    BackedUpReplica machine = start(1, shared);
    write(6);

    machine.spareBytes = 0;
    now += LONG.toMillis();
    write(12);

    assertEquals(List.of("4-6"), ranges(shared));
  }

  @Test
  void anIdleStoreGetsOneSnapshotInTheTimeThatIsKept() {
    schedule = schedule(Duration.ofSeconds(2), Duration.ofSeconds(10));
    start(1, shared);
    write(1);

    idle(34);

    assertEquals(List.of(21L, 31L), snapshots());
    assertEquals(List.of("21-35"), ranges(shared));
  }

  // ---------------------------------------------------------------- content

  @Test
  void aSlotHasATimeOfDayAlsoIfNoMajorityOfTheClocksAgrees() {
    start(1, shared);
    write(2);
    second(Bytes.EMPTY, false);
    write(1);

    List<Instant> times = new ArrayList<>();
    try (SlotReader slots = history(shared).slotsAfter(1)) {
      Stream.generate(slots::next).limit(3).forEach(slot -> times.add(slot.orElseThrow().time()));
    }

    assertEquals(List.of(at(2).time(), at(3).time(), at(4).time()), times);
  }

  @Test
  void aGapAndAStrayBatchHaveTheTimeOfTheSlotBeforeThem() {
    BackedUpReplica machine = start(1, shared);
    write(2);
    Run other = new Run(new Ballot(7, new ReplicaId(2)), false);
    machine.apply(new Batch(Level.NEWEST, 0, TimeOfDay.UNKNOWN, Run.NONE, Bytes.EMPTY));
    machine.apply(new Batch(Level.NEWEST, now + 60_000, TimeOfDay.UNKNOWN, other, Bytes.EMPTY));
    write(1);

    List<Instant> times = new ArrayList<>();
    try (SlotReader slots = history(shared).slotsAfter(2)) {
      Stream.generate(slots::next).limit(3).forEach(slot -> times.add(slot.orElseThrow().time()));
    }

    assertEquals(List.of(at(2).time(), at(2).time(), at(3).time()), times);
  }

  @ParameterizedTest
  @CsvSource({"755, 700, 600", "707, 700, 600", "770, 2770, 640", "1777, 2770, 640"})
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "files have no group")
  void onlyAGroupThatMayWriteToTheDirectoryCanReadTheFiles(
      String ofDirectory, String ofFolder, String ofFiles) throws IOException {
    Files.setAttribute(shared, "unix:mode", Integer.parseInt(ofDirectory, 8));
    if (Files.getAttribute(shared, "unix:uid").equals(0)) {
      Files.setAttribute(shared, "unix:gid", 4711);
    }
    start(1, shared);
    write(3);

    assertEquals(ofFolder, mode(history(shared).path()));
    for (Path file : all(history(shared).path())) {
      assertEquals(ofFiles, mode(file));
      if (ofFiles.equals("640")) {
        assertEquals(Files.getAttribute(shared, "unix:gid"), Files.getAttribute(file, "unix:gid"));
      }
    }
  }

  private static String mode(Path path) throws IOException {
    return Integer.toOctalString((int) Files.getAttribute(path, "unix:mode") & 07777);
  }

  private void put(String key, byte[] value) {
    second(Transfers.put(now / 1_000 + 1, Bytes.of(value), key).commands(), true);
  }

  @Test
  void compressesTheLogAndTheSnapshots() throws IOException {
    schedule = schedule(Duration.ofSeconds(4), LONG);
    BackedUpReplica machine = start(1, shared);
    write(1);
    put("a", new byte[100_000]);
    write(1);
    put("b", new byte[100_000]);
    write(3);

    assertEquals(FileKind.GZIP, FileKind.of(files().snapshots().get(1).file()));
    assertTrue(history(shared).bytes() < 10_000, history(shared).bytes() + " bytes");
    assertEquals(Optional.of("shop"), history(shared).cluster());
    assertEquals(List.of("1-7"), ranges(shared));
    assertRestores(machine, shared);
  }

  // ---------------------------------------------------------------- the limit in bytes

  private void putRandom(int seconds, int keys) {
    Random random = new Random(1);
    for (int i = 0; i < seconds; i++) {
      byte[] value = new byte[1_000];
      random.nextBytes(value);
      put("key" + i % keys, value);
    }
  }

  @Test
  void aLimitShortensThePastAndLeavesOtherClustersAlone() throws IOException {
    WrittenHistory other = new WrittenHistory(shared, 0xa, WrittenHistory.START);
    other.slot("set a 1");
    other.snapshot();
    List<Path> ofOther = all(other.folder());
    schedule = new Schedule(LONG, LONG, OptionalLong.of(30_000));
    BackedUpReplica machine = start(1, shared);
    Path folder = BackupFiles.history(shared, machine.clusterId);
    putRandom(3, 2);

    for (int i = 0; i < 25; i++) {
      putRandom(2, 2);
      assertTrue(history(folder).bytes() <= 30_000, history(folder).bytes() + " bytes");
    }

    assertTrue(history(folder).bytes() > 20_000, history(folder).bytes() + " bytes");
    assertEquals(1, ranges(folder).size());
    assertEquals(List.of(), history(folder).lossesAfter(0));
    assertEquals("", problem(machine));
    assertRestores(machine, folder);
    assertEquals(ofOther, all(other.folder()));
  }

  @Test
  void aLimitThatIsTooSmallIsReportedAndThePresentStaysRestorable() {
    schedule = new Schedule(LONG, LONG, OptionalLong.of(5_000));
    BackedUpReplica machine = start(1, shared);

    putRandom(20, 10);

    assertTrue(problem(machine).startsWith("backup.max-bytes is too small"), problem(machine));
    assertEquals(1, snapshots().size());
    assertRestores(machine, shared);
  }

  // ---------------------------------------------------------------- damage

  private static void harm(String how, Path file) throws IOException {
    switch (how) {
      case "emptied" -> cut(file, (int) Files.size(file));
      case "cut" -> cut(file, (int) Files.size(file) / 2);
      case "changed" -> {
        WrittenHistory.damage(file, (int) Files.size(file) / 2);
        // The clock of the file system may not have moved since the file was written.
        Files.setLastModifiedTime(file, FileTime.fromMillis(0));
      }
      default -> Files.delete(file);
    }
  }

  /** The newest point that a reader of all files finds. */
  private Optional<RestorePoint> trulyRestorable() {
    return BackupDirectory.all(shared).get(0).verify().ranges().stream()
        .map(Range::last)
        .reduce((earlier, later) -> later);
  }

  @ParameterizedTest
  @CsvSource({
    "snapshot, emptied, 9", "snapshot, cut, 9", "snapshot, changed, 9", "snapshot, removed, 9",
    "snapshot, cut, 8", "log, emptied, 9", "log, cut, 9", "log, removed, 9"
  })
  void replicasReportOnlyWhatCanBeRestoredAndThenMendTheBackups(String kind, String how, int of)
      throws IOException {
    assumeFalse(
        OS.WINDOWS.isCurrentOs() && kind.equals("log") && how.equals("removed"),
        "a deleted file may keep its name while it is open");
    level = of;
    BackedUpReplica first = start(1, shared);
    BackedUpReplica second = start(2, shared);
    write(6);
    BackupWriter watcher = running.get(second);
    assertEquals(Optional.of(at(6)), watcher.restorable());

    BackupFiles files = files();
    harm(how, kind.equals("log") ? files.logs().get(0).path() : files.snapshots().get(0).file());
    watcher.pass();

    assertNotEquals(Optional.of(at(6)), watcher.restorable());
    assertEquals(trulyRestorable(), watcher.restorable());
    boolean isThere = kind.equals("snapshot") && !how.equals("removed");
    assertEquals(isThere, problem(second).contains("is damaged"), problem(second));

    write(4);

    assertEquals(Optional.of(at(10)), trulyRestorable());
    assertEquals(Optional.of(at(10)), watcher.restorable());
    assertEquals("", problem(first) + problem(second));
  }

  @Test
  void aLogThatWasCutIsNoticedAlsoIfItHasGrownAgain() throws IOException {
    start(1, shared);
    BackedUpReplica second = start(2, shared);
    write(6);
    Path log = files().logs().get(0).path();
    byte[] whole = Files.readAllBytes(log);

    Files.write(log, Arrays.copyOf(Arrays.copyOf(whole, 20), whole.length));
    running.get(second).pass();

    assertEquals(Optional.of(at(1)), running.get(second).restorable());
  }

  @Test
  void aBlockWithChangedSlotsIsNoticedByTheNextProcess() throws IOException {
    start(1, shared);
    write(6);
    WrittenHistory.damage(files().logs().get(0).path(), -1);

    BackupWriter watcher = running.get(start(2, shared));
    watcher.pass();

    assertEquals(Optional.of(at(5)), trulyRestorable());
    assertEquals(trulyRestorable(), watcher.restorable());
  }

  @Test
  void aDamagedSnapshotDoesNotReplaceAWholeOne() throws IOException {
    schedule = schedule(Duration.ofSeconds(5), Duration.ofSeconds(3));
    BackedUpReplica machine = start(1, shared);
    write(7);
    assertEquals(List.of(1L, 6L), snapshots());
    harm("emptied", files().snapshots().get(1).file());

    write(3);

    assertEquals(List.of(1L, 6L, 8L), snapshots());
    assertEquals(List.of(new Range(at(1), at(10))), history(shared).verify().ranges());
    write(2);
    assertEquals(List.of("8-12"), ranges(shared));
    assertRestores(machine, shared);
  }

  @Test
  void aStopRecordsWhereTheLogEnds() throws IOException {
    start(1, shared);
    write(3);
    Path log = files().logs().get(0).path();
    long size = Files.size(log);
    write(2);
    stopAll();

    cut(log, (int) (Files.size(log) - size));

    assertEquals(
        List.of(new Verification.Damage(log, "it is cut, and had slots 4 to 5")),
        history(shared).lossesAfter(0));
  }
}
