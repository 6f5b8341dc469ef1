package synod.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.storage.FirstReleaseTest.read;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import synod.backup.WrittenHistory;
import synod.base.Bytes;
import synod.base.StoreException;
import synod.paxos.Ballot;
import synod.paxos.DiskStatus;
import synod.paxos.Members;
import synod.paxos.ReplicaId;
import synod.storage.files.DurableFiles;
import synod.storage.files.WholeFile;
import synod.store.KvStateMachine;
import synod.store.StoreReader;
import synod.store.Transfers;
import synod.store.tables.StateSummary;
import synod.tools.offline.directories.BackupRestore;

/** Backups, and data directories that are restored from them. */
class BackupTest {
  /** The number of a cluster that was restored in the autumn of 2026. */
  private static final long CLUSTER = 25_000_000_000L << 24 | 0x5eed;

  private static final DataDirectory.Owner SELF = owner(3);

  private Path temporary;
  private Path backup;
  private DataDirectory data;
  private StateSummary state;

  @BeforeEach
  void fill(@TempDir Path fresh) {
    temporary = fresh;
    backup = temporary.resolve("backup");
    data = DataDirectory.open(temporary.resolve("data"), SELF);
    data.journal().promise(new Ballot(7, SELF.replica()));
    data.journal().sync();
    state = Directories.fill(data, 500);
  }

  @AfterEach
  void close() {
    data.close();
  }

  private static DataDirectory.Owner owner(int replica) {
    return Directories.owner("synod", replica);
  }

  private Backups.Result backUpTo(Path path) {
    List<Backups.Result> results = new ArrayList<>();
    data.backups().backup(path, results::add);
    data.backups().await();
    assertEquals(1, results.size());
    return results.get(0);
  }

  private String refusal(Path path) {
    return ((Backups.Result.Refused) backUpTo(path)).why();
  }

  private static String restoring(Path from) {
    return String.valueOf(
        assertThrows(StoreException.class, () -> BackupRestore.read(from)).getMessage());
  }

  @Test
  void aRestoredDirectoryHasTheStateAndAnEmptyLog() {
    assertEquals(new Backups.Result.Done(state), backUpTo(backup));
    Path fresh = temporary.resolve("fresh");

    BackupRestore restore = BackupRestore.read(backup);
    StateSummary begun = restore.write(fresh, owner(1), CLUSTER);

    assertEquals(state, restore.state());
    assertEquals(state.keys(), begun.keys());
    assertEquals(state.digest(), begun.digest());
    try (DataDirectory restored = DataDirectory.open(fresh, owner(1))) {
      KvStateMachine machine = restored.machine();
      assertEquals(begun, machine.audit().counted());
      assertEquals(begun.applied(), restored.journal().truncated());
      assertEquals(begun.applied(), restored.journal().highest());
      assertEquals(DiskStatus.Kind.FRESH, restored.journal().diskStatus().kind());
      assertEquals(OptionalLong.of(CLUSTER), restored.clusterId());
      assertEquals(Ballot.NONE, restored.journal().promised());
      machine.apply(begun.applied() + 1, Transfers.put(501, "a"));
    }
  }

  @Test
  void aRestoreKeepsTheOrderOfSmallHashesAndSets() throws IOException {
    Path backups = Files.createDirectory(temporary.resolve("backups"));
    WrittenHistory history = new WrittenHistory(backups, 0xa, WrittenHistory.START);
    history.slot("hset hash name 1 email 2 age 3", "sadd integers 10 9 100");
    history.slot("sadd mixed gone 9 100 10 b a", "srem mixed gone");
    Path fresh = temporary.resolve("fresh");

    BackupRestore.read(history.snapshot()).write(fresh, owner(1), CLUSTER);

    try (DataDirectory restored = DataDirectory.open(fresh, owner(1))) {
      StoreReader store = restored.machine().reader(summary -> 0);
      assertEquals(List.of("name", "email", "age"), read(store, "hkeys", "hash"));
      assertEquals(List.of("9", "10", "100"), read(store, "smembers", "integers"));
      assertEquals(List.of("9", "100", "10", "b", "a"), read(store, "smembers", "mixed"));
    }
  }

  @Test
  void aBackupOfFiveReplicasIsRestoredAsThree() {
    backUpTo(backup);
    Members three = Directories.members(1, 2, 3);
    DataDirectory.Owner one = new DataDirectory.Owner("synod", new ReplicaId(1), three);
    Path fresh = temporary.resolve("fresh");

    StateSummary begun = BackupRestore.read(backup).write(fresh, one, CLUSTER);

    assertEquals(state.digest(), begun.digest());
    assertEquals(three, Identity.read(fresh).orElseThrow().members());
    assertThrows(StoreException.class, () -> DataDirectory.open(fresh, owner(1)));
    try (DataDirectory restored = DataDirectory.open(fresh, one)) {
      assertEquals(begun, restored.machine().audit().counted());
    }
  }

  /**
   * A client that knows a version of the lost store could otherwise overwrite a new value unseen.
   */
  @Test
  void aRestoredStoreGivesNoVersionThatTheLostOneHasGiven() {
    backUpTo(backup);
    KvStateMachine lost = data.machine();
    lost.apply(501, Transfers.put(501, "f"));
    long known = version(lost);

    long restored = versionAfterRestore("first", CLUSTER);
    long again = versionAfterRestore("second", CLUSTER + (5_000L << 24));

    assertTrue(restored > known, restored + " after " + known);
    assertTrue(again > restored, again + " after " + restored);
  }

  private long versionAfterRestore(String name, long cluster) {
    Path fresh = temporary.resolve(name);
    BackupRestore.read(backup).write(fresh, SELF, cluster);
    try (DataDirectory restored = DataDirectory.open(fresh, SELF)) {
      KvStateMachine machine = restored.machine();
      machine.apply(machine.applied() + 1, Transfers.put(501, "f"));
      return version(machine);
    }
  }

  private static long version(KvStateMachine machine) {
    return machine.versions(List.of(Bytes.utf8("f"))).get(0);
  }

  /** On five machines the replicas are restored one by one, some minutes apart. */
  @Test
  void replicasWithTheSameClusterIdBeginWithEqualStates() {
    backUpTo(backup);
    long cluster =
        BackupRestore.read(backup)
            .newClusterId(BackupRestore.Known.fromClock(OptionalLong.empty()));

    StateSummary one = BackupRestore.read(backup).write(temporary.resolve("1"), owner(1), cluster);
    StateSummary two = BackupRestore.read(backup).write(temporary.resolve("2"), owner(2), cluster);

    assertEquals(one, two);
  }

  @Test
  void aClockOutsideTheRangeIsRefusedUnlessATokenIsNamed() {
    backUpTo(backup);
    BackupRestore restore = BackupRestore.read(backup);
    long token = 3_000_000_000_000_000_000L;

    for (String day : List.of("1999-01-01", "2050-01-01")) {
      long now = Instant.parse(day + "T00:00:00Z").toEpochMilli();
      var clock = new BackupRestore.Known(now, OptionalLong.empty(), 0);
      var named = new BackupRestore.Known(now, OptionalLong.of(token), 0);
      var refusal = assertThrows(StoreException.class, () -> restore.newClusterId(clock));

      assertTrue(refusal.getMessage().contains("--above"), refusal.getMessage());
      assertEquals(
          1, (BackupRestore.nextSlot(restore.newClusterId(named)) - (token >> 20) + 16) >> 32);
      assertThrows(StoreException.class, () -> restore.requireAbove(named, CLUSTER));
      assertThrows(StoreException.class, () -> restore.requireAbove(clock, -1));
    }
  }

  @Test
  void refusesABackupWithADamagedOrMissingByte() throws IOException {
    backUpTo(backup);
    byte[] whole = Files.readAllBytes(backup);
    for (int at = 0; at < whole.length; at += 1 + whole.length / 100) {
      byte[] flipped = whole.clone();
      flipped[at] ^= 1;
      Files.write(backup, flipped);
      assertTrue(restoring(backup).startsWith("cannot restore " + backup), "byte " + at);
      Files.write(backup, Arrays.copyOf(whole, at));
      assertTrue(restoring(backup).startsWith("cannot restore " + backup), "length " + at);
    }
    Files.delete(backup);
    assertTrue(restoring(backup).contains("there is no file"));
    Files.write(backup, whole);
    assertEquals(state, BackupRestore.read(backup).state());
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "no path has control characters")
  void showsTheNameOfAMissingBackupWithoutItsControlCharacters() {
    String error = restoring(Path.of("no\033[31m\nfile"));

    assertTrue(error.contains("no\\x1b[31m\\nfile"), error);
  }

  @Test
  void namesTheCommandForABackupOfCommitD908e0a() throws IOException {
    Files.createDirectories(backup);

    assertTrue(restoring(backup).contains("./run-cluster.sh migrate --to"), restoring(backup));
  }

  @Test
  void refusesToRestoreIntoADirectoryThatIsNotEmpty() throws IOException {
    backUpTo(backup);
    Path other = Files.createDirectory(temporary.resolve("other"));
    BackupRestore restore = BackupRestore.read(backup);
    restore.write(other, SELF, CLUSTER);

    StoreException refusal =
        assertThrows(StoreException.class, () -> restore.write(other, SELF, CLUSTER));

    assertTrue(String.valueOf(refusal.getMessage()).contains("is not empty"));
  }

  @Test
  void refusesPathsThatCannotHoldABackup() throws IOException {
    Path file = Files.writeString(temporary.resolve("file"), "x");
    Path full = temporary.resolve("full");
    Files.createDirectories(full.resolve("of"));

    assertTrue(refusal(Path.of("there")).contains("is no absolute path"));
    assertTrue(refusal(full).contains("is there already"));
    assertTrue(refusal(file).contains("is there already"));
    assertTrue(refusal(file.resolve("below")).contains("there is no directory " + file));
    assertTrue(refusal(temporary.resolve("data/x")).contains("within the data directory"));
    assertEquals(state, data.machine().audit().counted());
    assertEquals(new Backups.Result.Done(state), backUpTo(backup));
  }

  /** The data directory may be a mount point, which contains {@code lost+found}. */
  @Test
  void restoresIntoAnExistingEmptyDirectory() throws IOException {
    backUpTo(backup);
    Path mounted = Files.createDirectory(temporary.resolve("mounted"));
    Files.createDirectory(mounted.resolve("lost+found"));
    Object before = Files.getAttribute(mounted, "fileKey");

    BackupRestore.read(backup).write(mounted, owner(1), CLUSTER);

    assertEquals(before, Files.getAttribute(mounted, "fileKey"));
    try (DataDirectory restored = DataDirectory.open(mounted, owner(1))) {
      assertEquals(state.digest(), restored.machine().audit().counted().digest());
    }
  }

  /** It would lie on the wrong disk, and the answer would say that all is well. */
  @Test
  void makesNoDirectoryForADiskThatIsNotMounted() {
    Path mount = temporary.resolve("not/mounted");

    assertEquals(
        "there is no directory " + mount + ": mount its disk, or make the directory",
        refusal(mount.resolve("x")));
    assertFalse(Files.exists(temporary.resolve("not")));
  }

  @Test
  void replacesNoDirectory() throws IOException {
    Files.createDirectories(backup);

    assertEquals(backup + " is there already: name a file that is not there yet", refusal(backup));
    assertTrue(Files.isDirectory(backup));
  }

  @Test
  void twoBackupsToOneFileDoNotReplaceEachOther() throws IOException {
    List<Backups.Result> results = new ArrayList<>();
    data.backups().backup(backup, results::add);
    data.backups().backup(backup, results::add);
    data.backups().await();

    assertEquals(new Backups.Result.Done(state), results.get(0));
    assertTrue(results.get(1).toString().contains("is there already"), results::toString);
  }

  @Test
  @DisabledOnOs(
      value = OS.WINDOWS,
      disabledReason = "a deleted file may keep its name while it is open")
  void aBackupThatWasInterruptedCanBeRepeated() throws IOException {
    Path ofVersion020 = Files.writeString(Path.of(backup + ".tmp"), "or another file");
    try (WholeFile killed = new WholeFile(backup)) {
      Path part = killed.sync();

      assertEquals(new Backups.Result.Done(state), backUpTo(backup));

      assertFalse(Files.exists(part));
    }
    assertEquals("or another file", Files.readString(ofVersion020));
  }

  /** Without a quorum nothing is applied between the snapshot and the backup. */
  @Test
  void makesABackupOfASlotThatHasASnapshot() {
    data.backups().snapshot(ignored -> {});
    data.close();
    data = DataDirectory.open(temporary.resolve("data"), SELF);

    assertEquals(new Backups.Result.Done(state), backUpTo(backup));
    assertEquals(1, DurableFiles.list(temporary.resolve("data/snapshots")).size());
  }

  @Test
  void aSnapshotOnDemandReportsItsState() {
    List<Backups.Result> made = new ArrayList<>();

    data.backups().snapshot(made::add);
    data.backups().await();

    assertEquals(List.of(new Backups.Result.Done(state)), made);
    assertEquals(500, data.machine().snapshots().newest().orElseThrow().slot());
  }
}
