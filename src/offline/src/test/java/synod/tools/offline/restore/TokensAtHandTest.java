package synod.tools.offline.restore;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import synod.commands.Versions;
import synod.fixtures.QuickSyncs;
import synod.storage.DirectoryLock;
import synod.tools.offline.HandReplicas;
import synod.tools.offline.OperatorDirectory;
import synod.tools.offline.OperatorFixture;

/** A restore of last night's backup, after which the tokens may have been raised. */
class TokensAtHandTest extends OperatorFixture {
  private static final long FENCE = 5_000_000_000_000_000L;
  private static final String RAISED = "Make a new backup";

  private String nightly;

  @BeforeEach
  void serve(@TempDir(factory = QuickSyncs.class) Path root) throws Exception {
    begin(root, false);
    nightly = site.backUp();
  }

  private long fence() throws IOException {
    replicas.apply("synod fence " + FENCE);
    return lock();
  }

  private long lock() throws IOException {
    return replicas.apply("synod lock disk ann px 1");
  }

  /** Stops all replicas, and takes their directories where no restore looks. */
  private void loseAll() throws IOException {
    HandReplicas.ALL.forEach(replicas::stop);
    Path away = Files.createDirectories(site.root().resolve(site.fresh("away")).resolve("lost"));
    Files.move(site.root().resolve("data"), away.resolve("data"));
  }

  private OperatorDirectory.Result restore(String arguments) {
    return site.type(("restore " + nightly + " " + arguments).strip());
  }

  private long assertContinuesExactlyAbove(long token) throws IOException {
    site.startAll();
    long next = lock();
    assertTrue(token < next && next < Versions.FIRST_INEXACT, token + ", then " + next);
    return next;
  }

  @Test
  void tokensStayExactThroughRestoresAndNeedNoLongerId() throws IOException {
    long token = lock();
    for (int restores = 0; restores < 3; restores++) {
      site.lose(1, 2, 3);
      OperatorDirectory.Result result = restore("").is(0);

      assertEquals(16, result.clusterId().orElseThrow().length());
      assertFalse(result.said().contains(RAISED), result.said());
      token = assertContinuesExactlyAbove(token);
      site.backUp();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"data.old/#", "data/#.old", "data/old/#", "replica-#"})
  void continuesAboveDirectoriesThatWereMovedAside(String place) throws IOException {
    long token = fence();
    for (int id : HandReplicas.ALL) {
      replicas.stop(id);
      Path aside = site.root().resolve(place.replace("#", Integer.toString(id)));
      Files.createDirectories(aside.getParent());
      Files.move(replicas.data(id), aside);
    }

    restore("").is(0, RAISED);

    assertContinuesExactlyAbove(token);
  }

  @Test
  void aDirectoryInUseBelongsToAnotherStoreAndRaisesNothing() throws IOException {
    fence();
    HandReplicas.ALL.forEach(replicas::stop);
    Path other = Files.move(replicas.data(1), site.root().resolve("billing"));
    loseAll();

    DirectoryLock inUse = DirectoryLock.take(other);
    try (inUse) {
      restore("").is(0);
    }

    site.startAll();
    assertTrue(lock() < FENCE);
  }

  @Test
  void continuesAboveTheContinuousBackups() throws Exception {
    long token = fence();
    loseAll();
    site.configure(HandReplicas.ALL, "backup.directory = backups");

    restore("").is(0, RAISED);

    assertContinuesExactlyAbove(token);
  }

  @Test
  void aBackupFromAfterTheFenceIsEnoughForEachLaterRestore() throws IOException {
    long token = fence();
    nightly = site.backUp();
    for (int restores = 0; restores < 2; restores++) {
      loseAll();
      restore("").is(0);
      token = assertContinuesExactlyAbove(token);
    }
  }

  @Test
  void namesALaterBackupBesideTheFileAndItsAdviceWorks() throws IOException {
    fence();
    String later = site.backUp();
    long token = lock();
    loseAll();

    String said = restore("").is(3, later, "--above").said();
    restore(
            Pattern.compile("--above [0-9]+")
                .matcher(said)
                .results()
                .findAny()
                .orElseThrow()
                .group())
        .is(0);

    assertContinuesExactlyAbove(token);
  }

  @Test
  void otherMachinesNeedOnlyThePrintedIdAndAllOfItsDigits() throws IOException {
    long token = fence();
    loseAll();
    String id = restore("1 --above " + token).is(0).clusterId().orElseThrow();

    restore("2 --cluster-id " + id.substring(0, 16)).is(3, "all digits");
    restore("2 --cluster-id " + id).is(0);
    restore("3 --cluster-id " + id + " --above " + token).is(0);

    assertContinuesExactlyAbove(token);
  }

  @Test
  void aMachineThatKnowsHigherTokensThanTheFirstRefusesItsId() throws IOException {
    long token = fence();
    loseAll();
    String id = restore("1").is(0).clusterId().orElseThrow();

    restore("2 --cluster-id " + id + " --above " + token).is(3, "restore first on this machine");
  }

  @Test
  void anInterruptedRestoreAboveATokenIsFinishedByTheSameLine() throws IOException {
    long token = fence();
    loseAll();
    String line = "restore " + nightly + " --above " + token;
    site.type(line, () -> Files.exists(replicas.data(1).resolve("identity")))
        .is(OperatorDirectory.KILLED);

    site.type(line).is(0);

    assertContinuesExactlyAbove(token);
  }
}
