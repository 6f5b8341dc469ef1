package synod.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import synod.base.Bytes;
import synod.base.StoreException;
import synod.paxos.Ballot;
import synod.paxos.Batch;
import synod.paxos.Incarnation;

class DataDirectoryTest {
  private static final DataDirectory.Owner OWNER = Directories.OWNER;
  private static final Ballot BALLOT = new Ballot(4, OWNER.replica());

  private Path temporary;
  private Path path;
  private Path identity;

  @BeforeEach
  void name(@TempDir Path fresh) {
    temporary = fresh;
    path = temporary.resolve("deep/down/data");
    identity = path.resolve("identity");
  }

  @Test
  void givesEachProcessItsOwnIncarnation() {
    Incarnation first = incarnation();
    Incarnation second = incarnation();
    Incarnation third = incarnation();

    assertEquals(first.directory(), second.directory());
    assertEquals(first.directory(), third.directory());
    assertTrue(second.number() > first.number());
    assertTrue(third.number() > second.number());
  }

  @Test
  void givesProcessesOnTwoCopiesDifferentIncarnations() {
    Incarnation before = incarnation();
    Path copy = Directories.copy(path, temporary.resolve("copy"));
    Incarnation here = incarnation();
    path = copy;
    Incarnation there = incarnation();

    assertTrue(here.number() > before.number());
    assertTrue(there.number() > before.number());
    assertNotEquals(here.number(), there.number());
  }

  @Test
  void remembersTheIncarnationOfAKilledProcess() {
    try (DataDirectory killed = DataDirectory.open(path, OWNER)) {
      Path copy = Directories.copy(path, temporary.resolve("killed"));

      try (DataDirectory next = DataDirectory.open(copy, OWNER)) {
        assertEquals(
            List.of(killed.incarnation().number()), next.journal().incarnations().earlier());
      }
    }
  }

  @Test
  void keepsLogAndStateAcrossProcesses() {
    try (DataDirectory data = DataDirectory.open(path, OWNER)) {
      data.journal().promise(BALLOT);
      data.journal().sync();
      Directories.apply(data, Batch.noOp(5));
    }

    try (DataDirectory data = DataDirectory.open(path, OWNER)) {
      assertEquals(BALLOT, data.journal().promised());
      assertEquals(1, data.machine().applied());
    }
  }

  @Test
  void refusesASecondProcessAndDoesNotRecordIt() {
    Incarnation opened;
    try (DataDirectory first = DataDirectory.open(path, OWNER)) {
      assertTrue(refusal(OWNER).contains("is in use"));

      first.journal().promise(BALLOT);
      first.journal().sync();
      opened = first.incarnation();
    }
    assertEquals(List.of(opened.number()), earlier());
  }

  @Test
  void refusesAnotherReplicasDirectoryAndLeavesItToItsOwner() {
    Incarnation before = incarnation();

    String refusal = refusal(Directories.owner("synod", 4));

    assertTrue(refusal.contains("of replica 3, this is replica 4"), refusal);
    assertEquals(List.of(before.number()), earlier());
  }

  /** Version 0.2.0 reads the formats up to 7. */
  @Test
  void getsFormat8WithItsFirstSnapshotOfLevel9AndKeepsIt() throws IOException {
    try (DataDirectory data = DataDirectory.open(path, OWNER)) {
      assertTrue(identityAfterSnapshot(data, 8).contains("format=6"));
      assertTrue(identityAfterSnapshot(data, 9).contains("format=8"));
      data.setClusterId(7);
    }
    DataDirectory.open(path, OWNER).close();

    assertTrue(Files.readString(identity).contains("format=8"));
  }

  /** Version 0.3.0 reads the formats up to 8. */
  @Test
  void getsFormat9WithItsFirstSnapshotOfLevel10AndKeepsIt() throws IOException {
    try (DataDirectory data = DataDirectory.open(path, OWNER)) {
      assertTrue(identityAfterSnapshot(data, 9).contains("format=8"));
    }
    try (DataDirectory data = DataDirectory.open(path, OWNER)) {
      assertTrue(Files.readString(identity).contains("format=8"));
      assertTrue(identityAfterSnapshot(data, 10).contains("format=9"));
      data.setClusterId(7);
    }
    DataDirectory.open(path, OWNER).close();

    assertTrue(Files.readString(identity).contains("format=9"));
  }

  private String identityAfterSnapshot(DataDirectory data, int level) throws IOException {
    Directories.apply(data, new Batch(level, 1, 1, Bytes.EMPTY));
    data.machine().snapshots().make();
    CompletableFuture<Boolean> made = new CompletableFuture<>();
    data.backups().read(0, 0, none -> made.complete(true));
    made.join();
    return Files.readString(identity);
  }

  @Test
  void refusesALaterFormat() throws IOException {
    DataDirectory.open(path, OWNER).close();
    String lines = Files.readString(identity).replaceAll("checksum=.*\n", "");

    write(lines.replace("format=6", "format=10") + "colour=unheard of\n");

    assertTrue(refusal(OWNER).contains("has format 10, and this version of Synod reads format 9"));
  }

  @Test
  void namesTheCommandForADirectoryOfCommitD908e0a() throws IOException {
    DataDirectory.open(path, OWNER).close();
    String lines = Files.readString(identity).replaceAll("checksum=.*\n", "");

    write(lines.replace("format=6", "format=3"));

    assertTrue(refusal(OWNER).contains("'./run-cluster.sh migrate'"), refusal(OWNER));
  }

  /** Otherwise it would begin on an empty one, beside its data. */
  @Test
  void waitsForAMigrationThatWasInterrupted() throws IOException {
    Files.createDirectories(DataDirectory.migrated(path));

    assertTrue(refusal(OWNER).contains("repeat './run-cluster.sh migrate'"), refusal(OWNER));
  }

  @Test
  void refusesADamagedIdentity() throws IOException {
    DataDirectory.open(path, OWNER).close();
    byte[] whole = Files.readAllBytes(identity);

    for (int i = 0; i < whole.length; i++) {
      byte[] bytes = whole.clone();
      bytes[i] ^= 4;
      Files.write(identity, bytes);
      assertTrue(refusal(OWNER).contains("is damaged"), "byte " + i);
    }
    Files.write(identity, new byte[0]);
    assertTrue(refusal(OWNER).contains("is damaged"));
  }

  @Test
  void refusesAStoreWithoutAnIdentity() throws IOException {
    DataDirectory.open(path, OWNER).close();
    Files.delete(identity);

    assertTrue(refusal(OWNER).contains("no file named identity"));
  }

  @Test
  void aHalfWrittenIdentityLeavesTheOldOne() throws IOException {
    Incarnation before = incarnation();
    Files.writeString(path.resolve("identity.new"), "This direc");

    assertEquals(List.of(before.number()), earlier());
    assertFalse(Files.exists(path.resolve("identity.new")));
  }

  @Test
  void canBeClosedTwiceAndTheLogFailsAfterwards() {
    DataDirectory data = DataDirectory.open(path, OWNER);

    data.close();
    data.close();

    assertThrows(StoreException.class, () -> data.journal().promise(BALLOT));
    assertThrows(StoreException.class, () -> data.journal().apply(1));
  }

  @Test
  void releasesTheLockWhenItCannotOpen() throws IOException {
    DataDirectory.open(path, OWNER).close();
    Path damaged = path.resolve("snapshots/7-00000000000000aa");
    Files.writeString(damaged, "no snapshot");
    assertTrue(refusal(OWNER).contains("cannot open the state: " + damaged + " is damaged"));

    Files.delete(damaged);

    DataDirectory.open(path, OWNER).close();
  }

  /** Opens and closes the directory, as a short-lived process does. */
  private Incarnation incarnation() {
    try (DataDirectory data = DataDirectory.open(path, OWNER)) {
      return data.incarnation();
    }
  }

  private List<Long> earlier() {
    try (DataDirectory data = DataDirectory.open(path, OWNER)) {
      return data.journal().incarnations().earlier();
    }
  }

  private String refusal(DataDirectory.Owner owner) {
    StoreException refusal =
        assertThrows(StoreException.class, () -> DataDirectory.open(path, owner));
    return String.valueOf(refusal.getMessage());
  }

  private void write(String lines) throws IOException {
    CRC32C crc = new CRC32C();
    crc.update(lines.getBytes(StandardCharsets.ISO_8859_1));
    Files.writeString(
        identity, lines + String.format(Locale.ROOT, "checksum=%08x\n", crc.getValue()));
  }
}
