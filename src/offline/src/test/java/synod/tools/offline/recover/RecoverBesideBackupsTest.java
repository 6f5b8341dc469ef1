package synod.tools.offline.recover;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import synod.backup.BackupDirectory;
import synod.backup.StoredSnapshot;
import synod.backup.WrittenHistory;
import synod.base.UserText;
import synod.fixtures.QuickSyncs;
import synod.tools.offline.HandReplicas;
import synod.tools.offline.OperatorFixture;

/** Replica 3 was stopped after the key k1 in slot 2. The others have gone on to k3 in slot 4. */
class RecoverBesideBackupsTest extends OperatorFixture {
  private static final String LOSS = "WRITES MAY BE LOST";

  private WrittenHistory backups;

  @BeforeEach
  void leaveOneBehind(@TempDir(factory = QuickSyncs.class) Path root) throws Exception {
    begin(root, true);
    replicas.stop(3);
    replicas.write();
    replicas.write();
    backups = replicas.serving().orElseThrow().backups();
  }

  private void assertServes(String... keys) throws IOException {
    site.startAll();
    assertEquals(Set.of(keys), replicas.serving().orElseThrow().keys());
  }

  @Test
  void theBackupsBringASurvivorUpToDate() throws IOException {
    site.lose(1, 2);

    site.type("recover").is(0, "backups up to slot 4", LOSS + ": all after slot 4");

    assertServes("k1", "k2", "k3");
  }

  @Test
  void aSnapshotLeadsOverAGapInTheirLog() throws IOException {
    backups.snapshot();
    Files.delete(backups.log(3));
    site.lose(1, 2);

    site.type("recover").is(0);

    assertServes("k1", "k2", "k3");
  }

  @Test
  void ofDamagedBackupsTheWholePartCounts() throws IOException {
    WrittenHistory.damage(backups.snapshot(), 100);
    WrittenHistory.damage(backups.log(4), -1);
    site.lose(1, 2);

    site.type("recover").is(0, "warning: ", backups.log(4).toString(), "all after slot 3");

    assertServes("k1", "k2");
  }

  @Test
  void aLogWhoseSnapshotsAreLostContinuesASurvivor() throws IOException {
    for (StoredSnapshot snapshot : BackupDirectory.all(backups.folder()).get(0).snapshots()) {
      Files.delete(snapshot.file());
    }
    site.lose(1, 2);

    site.type("recover").is(0, LOSS + ": all after slot 4");

    assertServes("k1", "k2", "k3");
  }

  @Test
  void aCutLogAndAnEmptyDirectoryAreTold() throws Exception {
    byte[] whole = Files.readAllBytes(backups.log(4));
    Files.write(backups.log(4), Arrays.copyOf(whole, whole.length - 1));
    site.lose(1, 2);
    site.type("recover --dry-run").is(0, "warning: " + backups.log(4), "all after slot 3");

    Files.createDirectory(site.root().resolve("unmounted"));
    site.configure(HandReplicas.ALL, "backup.directory = unmounted");
    site.type("recover --dry-run").is(0, "unmounted has no backups of this cluster");
  }

  @Test
  void aSurvivorThatIsAheadOfThemWins() throws IOException {
    Files.delete(backups.log(4));
    site.lose(1);
    replicas.close();

    site.type("recover").is(0, "no acknowledged write is lost");

    assertServes("k1", "k2", "k3");
  }

  @Test
  void backupsBeyondAllDirectoriesShowThatTheseAreOldCopies() throws IOException {
    replicas.close();
    backups.slot("set later 1");

    site.type("recover").is(0, LOSS + ": all after slot 5");
  }

  @Test
  void backupsThatAreNotConfiguredCanBeNamedAndMissingOnesAreTold() throws Exception {
    site.lose(1, 2);
    site.configure(HandReplicas.ALL, "backup.directory = unmounted");

    site.type("recover --dry-run").is(0, "the backups are left out", "1 keys");
    site.type("recover backups").is(0, "3 keys");
  }

  @Test
  void theOperatorCanLeaveThemOut() throws IOException {
    site.lose(1, 2);

    site.type("recover --no-backups").is(0, LOSS + ": all after slot 2");

    assertServes("k1");
  }

  @Test
  void anotherMachineWithNewerBackupsDoesNotTakeTheResult() throws IOException {
    site.lose(1, 2);
    site.type("recover 3 --to result --no-backups").is(0);

    site.type("recover 1 --from result").is(3, "have slots up to 4");
    site.type("recover 1 --from result --no-backups").is(0);
  }

  @Test
  void withoutASurvivorItNamesTheBackups() throws IOException {
    site.lose(1, 2, 3);

    site.type("recover")
        .is(
            3,
            "no directory has a state",
            "'backups " + UserText.quoteForShell("" + site.root().resolve("backups")));
  }

  @Test
  void aDirectoryFromBeforeARestoreDoesNotPassForTheNewestState() throws IOException {
    String old = site.moveAside(3);
    site.lose(1, 2);
    site.type("restore backups").is(0);
    site.startAll();
    replicas.write();
    WrittenHistory restored = replicas.serving().orElseThrow().backups();
    site.lose(1, 2, 3);

    site.type("recover " + old)
        .is(3, "'restore " + UserText.quoteForShell("" + restored.folder()), "--no-backups");
    restored.name("another");
    site.type("recover " + old).is(0, "3 keys");
  }

  /** The first snapshot of the restored cluster is older than the directory. */
  @Test
  void norDoesItAfterARestoreToAnEarlierSlot() throws IOException {
    replicas.close();
    String old = site.moveAside(1);
    site.lose(2, 3);
    site.type("restore backups --until-slot 2").is(0);
    site.startAll();
    replicas.write();
    WrittenHistory restored = replicas.serving().orElseThrow().backups();
    site.lose(1, 2, 3);

    site.type("recover " + old).is(3, "'restore " + UserText.quoteForShell("" + restored.folder()));
  }

  @Test
  void backupsThatWereLeftOutAreNamedByTheNextRecovery() throws IOException {
    site.lose(1, 2);
    site.type("recover --no-backups").is(0);

    site.type("recover --dry-run").is(0, backups.folder() + ": left out");
  }

  @Test
  void aStoreThatServesIsNotRecovered() {
    site.type("recover 3 --to result").is(1, "The store serves");
  }

  @Test
  void aResultBeginsOneClusterOnly() throws IOException {
    replicas.close();
    site.type("recover 1 --to result").is(0);
    site.type("recover 2 --from result").is(0);
    site.type("recover 3 --from result").is(0);
    assertServes("k1", "k2", "k3");
    site.lose(1, 2, 3);

    site.type("recover 1 --from result").is(3, "it was made for replica 1");
    site.type("recover 2 --from result").is(3, "the backups have its slots");
  }

  /** The second result has far higher slots than replica 2, and lacks its keys. */
  @Test
  void aResultOfAnotherClusterReplacesNoDirectory() {
    replicas.close();
    site.type("recover 3 --to first --no-backups").is(0);
    site.type("recover 3 --to second --no-backups").is(0);

    site.type("recover 2 --from second").is(3, "may have newer writes");
  }
}
