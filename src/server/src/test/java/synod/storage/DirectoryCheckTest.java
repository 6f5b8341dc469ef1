package synod.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import synod.base.StoreException;
import synod.paxos.Ballot;
import synod.paxos.DiskStatus;
import synod.paxos.Incarnation;
import synod.paxos.IncarnationHistory;
import synod.paxos.Members;
import synod.paxos.Quorums;
import synod.paxos.ReplicaId;
import synod.storage.log.BoundsRecord;
import synod.storage.log.LogBounds;
import synod.system.PrivateFiles;

/** Which directories open, with which status, and which are refused with which message. */
class DirectoryCheckTest {
  private static final Ballot BALLOT = new Ballot(4, new ReplicaId(2));
  private static final DiskStatus FRESH = DiskStatus.of(DiskStatus.Kind.FRESH);
  private static final DiskStatus VOTING = DiskStatus.of(DiskStatus.Kind.VOTING);
  private static final DiskStatus RETURNING = DiskStatus.of(DiskStatus.Kind.RETURNING);
  private static final Members ALONE = Directories.members(3);
  private static final Members LOPSIDED =
      new Members(Directories.OWNER.members().replicas(), new Quorums(4, 2));

  private Path path;
  private Path temporary;

  @BeforeEach
  void name(@TempDir Path fresh) {
    temporary = fresh;
    path = temporary.resolve("data");
  }

  private DiskStatus status(Path at) {
    try (DataDirectory data = DataDirectory.open(at, Directories.OWNER)) {
      assertEquals(List.of(), data.notes());
      return data.journal().diskStatus();
    }
  }

  private String refusal(Path at, DataDirectory.Owner owner) {
    StoreException refusal =
        assertThrows(StoreException.class, () -> DataDirectory.open(at, owner));
    return String.valueOf(refusal.getMessage());
  }

  private Incarnation vote() {
    try (DataDirectory data = DataDirectory.open(path, Directories.OWNER)) {
      data.journal().setDiskStatus(VOTING);
      data.journal().promise(BALLOT);
      data.journal().sync();
      return data.incarnation();
    }
  }

  @Test
  void aNewDirectoryIsFreshUntilItVotes() {
    assertEquals(FRESH, status(path));
    assertEquals(FRESH, status(path));
    vote();
    assertEquals(RETURNING, status(path));
    assertEquals(RETURNING, status(path));
  }

  @Test
  void newDirectoriesDifferAndLeaveRoomForLaterIncarnations() {
    Incarnation first = vote();
    path = temporary.resolve("second");
    Incarnation second = vote();

    assertNotEquals(first.directory(), second.directory());
    assertNotEquals(first.number(), second.number());
    for (Incarnation incarnation : List.of(first, second)) {
      assertTrue(
          incarnation.number() <= Identity.HIGHEST_FIRST_INCARNATION, incarnation.toString());
    }
  }

  /** The first start writes its files one by one. The process may die after each. */
  @Test
  void isFreshAfterACrashAtAnyStepOfItsFirstStart() throws IOException {
    DataDirectory.open(path, Directories.OWNER).close();
    Path half = temporary.resolve("half");
    List<String> steps =
        List.of("lock", "identity.new", "identity", "fence.1", "fence.2", "log/0000000000000001");

    for (int step = 0; step < steps.size(); step++) {
      for (boolean whole : new boolean[] {false, true}) {
        PrivateFiles.createDirectories(half.resolve("log"));
        if (step < 5) {
          Files.delete(half.resolve("log"));
        }
        for (String file : steps.subList(0, step + 1)) {
          boolean last = file.equals(steps.get(step)) && !file.equals("identity");
          write(half.resolve(file), last && !whole);
        }
        assertEquals(FRESH, status(half), steps.get(step));
        Directories.delete(half);
      }
    }
  }

  private void write(Path to, boolean empty) throws IOException {
    Path from = path.resolve(to.getFileName().toString().replace(".new", ""));
    Files.write(to, empty || !Files.exists(from) ? new byte[0] : Files.readAllBytes(from));
  }

  @Test
  void refusesAnotherClustersDirectory() {
    vote();

    String refusal = refusal(path, Directories.owner("other", 3));

    assertTrue(refusal.contains("belongs to the cluster synod"), refusal);
    assertTrue(refusal.contains("says cluster = other"), refusal);
  }

  @Test
  void refusesAStoreWithoutAWholeCopyOfTheBounds() throws IOException {
    vote();
    for (Path copy : LogBounds.paths(path)) {
      Files.write(copy, new byte[BoundsRecord.SIZE]);
    }

    String refusal = refusal(path, Directories.OWNER);

    assertTrue(refusal.contains("no whole copy of its bounds"), refusal);
    assertTrue(refusal.contains("move the directory aside"), refusal);
  }

  @Test
  void refusesTheBoundsOfAnotherDirectory() throws IOException {
    vote();
    Path first = path;
    path = temporary.resolve("other");
    vote();
    for (String copy : List.of("fence.1", "fence.2")) {
      Files.write(path.resolve(copy), Files.readAllBytes(first.resolve(copy)));
    }

    String refusal = refusal(path, Directories.OWNER);

    assertTrue(refusal.contains("identity of one directory and the bounds of another"), refusal);
  }

  @Test
  void refusesBoundsWithoutAnIdentity() throws IOException {
    vote();
    Directories.delete(path.resolve("log"));
    Directories.delete(path.resolve("snapshots"));
    Files.delete(path.resolve("identity"));

    assertTrue(refusal(path, Directories.OWNER).contains("no file named identity"));
  }

  @Test
  void refusesAnotherFormatAndSaysWhatToDo() throws IOException {
    vote();
    String text = Files.readString(path.resolve("identity"));
    for (int format : new int[] {1, 4, 10}) {
      writeIdentity(text.replaceAll("format=.*", "format=" + format).replaceAll("checksum=.*", ""));

      String refusal = refusal(path, Directories.OWNER);

      assertTrue(refusal.contains("has format " + format + ", and this version"), refusal);
      assertTrue(refusal.contains("start the version that wrote it"), refusal);
    }
  }

  private void writeIdentity(String text) throws IOException {
    String lines = text.strip() + "\n";
    CRC32C crc = new CRC32C();
    crc.update(lines.getBytes(StandardCharsets.ISO_8859_1));
    Files.writeString(
        path.resolve("identity"),
        lines + String.format(Locale.ROOT, "checksum=%08x\n", crc.getValue()));
  }

  /** Its cluster may have had other initial members than the file of today lists. */
  @Test
  void aReplicaWithoutAnySlotMayStillJoin() {
    vote();
    DataDirectory.Owner joining =
        new DataDirectory.Owner("synod", Directories.OWNER.replica(), ALONE, true);

    try (DataDirectory data = DataDirectory.open(path, joining)) {
      assertTrue(data.joins());
      data.setClusterId(7);
    }
    try (DataDirectory data = DataDirectory.open(path, Directories.OWNER)) {
      assertTrue(data.joins());
    }
  }

  private static DataDirectory.Owner with(Members members) {
    return new DataDirectory.Owner("synod", Directories.OWNER.replica(), members);
  }

  @Test
  void refusesOtherMembersOrQuorumsOnceItWasUsed() {
    vote();

    String alone = refusal(path, with(ALONE));
    String lopsided = refusal(path, with(LOPSIDED));

    assertTrue(alone.contains("replicas 1 2 3 4 5, and the configuration has the replicas 3:"));
    assertTrue(alone.contains("change them with 'member'"), alone);
    assertTrue(lopsided.contains("quorums 3 and 3, and the configuration has the quorums 4 and 2"));
    assertEquals(RETURNING, status(path));
  }

  /** A mistake in the first configuration must not cost the directory. */
  @Test
  void acceptsOtherMembersUntilItWasUsed() {
    DataDirectory.open(path, with(ALONE)).close();
    DataDirectory.open(path, with(LOPSIDED)).close();
    assertEquals(FRESH, status(path));

    try (DataDirectory data = DataDirectory.open(path, Directories.OWNER)) {
      data.setClusterId(7);
    }

    assertTrue(refusal(path, with(ALONE)).contains("the replicas 3"));
  }

  @Test
  void remembersAllItsIncarnations() {
    long first = incarnation(false);
    long second = incarnation(true);
    long third = incarnation(false);

    assertEquals(List.of(first, second, third), history().earlier());
  }

  private long incarnation(boolean votes) {
    return votes ? vote().number() : history().latest().number();
  }

  private IncarnationHistory history() {
    try (DataDirectory data = DataDirectory.open(path, Directories.OWNER)) {
      return data.journal().incarnations();
    }
  }

  /** The bounds were written by the new process, and the identity was not. */
  @Test
  void aCrashBeforeTheIdentityIsWrittenLosesNoIncarnation() throws IOException {
    incarnation(true);
    incarnation(false);
    long last = incarnation(true);
    byte[] identity = Files.readAllBytes(path.resolve("identity"));
    List<Long> known = new ArrayList<>(Identity.read(path).orElseThrow().history().earlier());
    incarnation(false);
    Files.write(path.resolve("identity"), identity);

    known.add(last);
    assertEquals(known, history().earlier());
  }

  @Test
  void recordsTheNumberOfTheClusterOnce() {
    vote();
    try (DataDirectory data = DataDirectory.open(path, Directories.OWNER)) {
      assertEquals(OptionalLong.empty(), data.clusterId());
      data.setClusterId(-7);
      data.setClusterId(-7);
      assertEquals(OptionalLong.of(-7), data.clusterId());
      assertEquals(data.journal().incarnations(), Identity.read(path).orElseThrow().history());
    }
    try (DataDirectory data = DataDirectory.open(path, Directories.OWNER)) {
      assertEquals(OptionalLong.of(-7), data.clusterId());
      StoreException refusal = assertThrows(StoreException.class, () -> data.setClusterId(8));
      assertTrue(String.valueOf(refusal.getMessage()).contains("fffffffffffffff9"));
    }
  }

  /** The process dies when the log has the bounds, and fence.1 and fence.2 have the old status. */
  @Test
  void repeatsARepairAfterACrash() throws IOException {
    DiskStatus repairing = DiskStatus.repairing(BALLOT, 70);
    try (DataDirectory data = DataDirectory.open(path, Directories.OWNER)) {
      data.journal().setDiskStatus(repairing);
      Directories.fill(data, 70);
      Path before = Directories.copy(path, temporary.resolve("before"));
      data.journal().setDiskStatus(VOTING);
      for (String copy : List.of("fence.1", "fence.2")) {
        Files.write(path.resolve(copy), Files.readAllBytes(before.resolve(copy)));
      }
    }

    try (DataDirectory data = DataDirectory.open(path, Directories.OWNER)) {
      assertEquals(repairing, data.journal().diskStatus());
      data.journal().setDiskStatus(VOTING);
      assertEquals(BALLOT, data.journal().promised());
      assertEquals(70, data.journal().truncated());
    }
    assertEquals(RETURNING, status(path));
  }
}
