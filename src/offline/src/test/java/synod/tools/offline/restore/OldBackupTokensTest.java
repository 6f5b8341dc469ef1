package synod.tools.offline.restore;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import synod.backup.WrittenHistory;
import synod.base.Level;
import synod.commands.Versions;
import synod.fixtures.QuickSyncs;
import synod.tools.offline.HandReplicas;
import synod.tools.offline.OperatorDirectory;
import synod.tools.offline.OperatorFixture;

/** A restore of the backup from before an upgrade, whose versions follow from its slots. */
class OldBackupTokensTest extends OperatorFixture {
  private String beforeUpgrade;

  @BeforeEach
  void serveAtAnOldLevel(@TempDir(factory = QuickSyncs.class) Path root) throws Exception {
    site = new OperatorDirectory(root, false);
    replicas = site.replicas();
    replicas.beginAt(Level.COUNTED_VERSIONS - 1);
    site.startAll();
    replicas.write();
    replicas.beginAt(Level.NEWEST);
    beforeUpgrade = site.backUp();
  }

  private WrittenHistory history() {
    return replicas.serving().orElseThrow().backups();
  }

  private long lock() throws IOException {
    return replicas.apply("synod lock disk ann px 1");
  }

  private long upgradeAndLock() throws IOException {
    history().atLevel(Level.NEWEST);
    return lock();
  }

  /** Stops all replicas, and takes their directories where no restore looks. */
  private void loseAll() throws IOException {
    HandReplicas.ALL.forEach(replicas::stop);
    Path away = Files.createDirectories(site.root().resolve(site.fresh("away")).resolve("lost"));
    Files.move(site.root().resolve("data"), away.resolve("data"));
  }

  private OperatorDirectory.Result restore(String arguments) {
    return site.type(("restore " + beforeUpgrade + " " + arguments).strip()).is(0);
  }

  private long assertContinuesAbove(long token, boolean isExact) throws IOException {
    site.startAll();
    long next = lock();
    assertTrue(token < next, token + ", then " + next);
    assertEquals(isExact, next < Versions.FIRST_INEXACT, "continues at " + next);
    return next;
  }

  @Test
  void staysExactBesideTheUpgradedDirectoriesAlsoTheSecondTime() throws IOException {
    long token = upgradeAndLock();
    for (int restores = 0; restores < 2; restores++) {
      site.lose(1, 2, 3);
      restore("");
      token = assertContinuesAbove(token, true);
    }
  }

  @Test
  void staysExactBesideDirectoriesOfTheOldLevel() throws IOException {
    long token = lock();
    site.lose(1, 2, 3);

    restore("");

    assertContinuesAbove(token, true);
  }

  @Test
  void directoriesOfTheOldLevelTellNothingAWeekLater() throws IOException {
    long token = lock();
    site.lose(1, 2, 3);
    site.pass(Duration.ofDays(7));

    restore("");

    assertContinuesAbove(token, false);
  }

  @Test
  void staysExactWithTheContinuousBackups() throws Exception {
    long token = upgradeAndLock();
    loseAll();
    site.configure(HandReplicas.ALL, "backup.directory = backups");

    restore("");

    assertContinuesAbove(token, true);
  }

  @Test
  void staysExactBesideALaterBackupFileOfTheSameStore() throws IOException {
    upgradeAndLock();
    site.backUp();
    long token = lock();
    loseAll();

    restore("");

    assertContinuesAbove(token, true);
  }

  @Test
  void aFileThatSharesNoKeyMayBeOfAnotherStore() throws IOException {
    upgradeAndLock();
    long token = replicas.apply("set k1 value");
    site.backUp();
    loseAll();

    restore("");

    assertContinuesAbove(token, false);
  }

  @Test
  void withoutEvidenceEachRestoreExceedsAllThatAnOldReleaseCanHaveGiven() throws IOException {
    long token = upgradeAndLock();
    for (int restores = 0; restores < 2; restores++) {
      loseAll();
      assertEquals(16, restore("").clusterId().orElseThrow().length());
      token = assertContinuesAbove(token, false);
    }
    site.lose(1, 2, 3);
    restore("");
    assertContinuesAbove(token, false);
  }

  @Test
  void otherMachinesFollowTheFirstByItsIdAlone() throws IOException {
    long token = upgradeAndLock();
    HandReplicas.ALL.forEach(replicas::stop);
    Path aside = site.root().resolve(site.moveAside(1));
    loseAll();
    String id = restore("1").clusterId().orElseThrow();
    Files.move(aside, Files.createDirectories(site.root().resolve("far/away")).resolve("old"));

    restore("2 --cluster-id " + id);
    restore("3 --cluster-id " + id);

    assertContinuesAbove(token, true);
  }
}
