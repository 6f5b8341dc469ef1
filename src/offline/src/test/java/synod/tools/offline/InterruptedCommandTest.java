package synod.tools.offline;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;
import static synod.storage.disk.MortalDisk.after;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import synod.base.StoreException;
import synod.fixtures.QuickSyncs;

/** A command that was killed is typed again. The stopped cluster has the key k1. */
class InterruptedCommandTest extends OperatorFixture {
  private String file;

  @BeforeEach
  void serveAndStop(@TempDir(factory = QuickSyncs.class) Path root) throws Exception {
    begin(root, false);
    file = site.backUp();
    replicas.close();
  }

  private void killWhen(String line, String appears) {
    site.type(line, () -> exists(appears)).is(OperatorDirectory.KILLED);
  }

  /**
   * Each run meets what all earlier ones have left. Until the command has decided, it begins anew,
   * and is killed one step later each time. From then on each run does one step.
   */
  private void killAtEachStep(String line, String decided) {
    for (int steps = 0; !exists(decided); steps++) {
      BooleanSupplier late = after(steps);
      site.type(line, () -> late.getAsBoolean() || exists(decided)).is(OperatorDirectory.KILLED);
    }
    for (int runs = 0; runs < 100; runs++) {
      OperatorDirectory.Result result = site.type(line, after(stepsToLock(line) + 1));
      if (result.exitCode() != OperatorDirectory.KILLED) {
        result.is(0);
        return;
      }
    }
    fail("the command does not come to an end");
  }

  /** Each lock file takes two steps. */
  private static int stepsToLock(String line) {
    return line.contains("--") ? 2 : 2 * HandReplicas.ALL.size();
  }

  private boolean exists(String name) {
    return Files.exists(site.root().resolve(name));
  }

  private void assertNewClusterServes(String... keys) throws IOException {
    site.startAll();
    HandReplicas.Cluster cluster = replicas.serving().orElseThrow();
    assertTrue(cluster.id() != 1);
    assertEquals(HandReplicas.ALL, replicas.voters(cluster));
    HandReplicas.ALL.forEach(id -> assertEquals(Set.of(keys), replicas.keys(id)));
  }

  @Test
  void restoreIsFinishedAfterAKillAtEachStep() throws IOException {
    site.lose(1, 2, 3);

    killAtEachStep("restore " + file, "data/3/restored");

    assertNewClusterServes("k1");
  }

  @Test
  @Tag("full")
  void recoverIsFinishedAfterAKillAtEachStep() throws IOException {
    site.lose(2);

    killAtEachStep("recover", "data/3/recovering");

    assertNewClusterServes("k1");
    assertTrue(exists("data/1/before-recovery.1/log"));
    assertFalse(exists("data/1/before-recovery.2"));
  }

  @Test
  void recoverOnSeveralMachinesIsFinishedAfterAKillAtEachStep() throws IOException {
    killWhen("recover 1 --to result", "data/1/recovering.tmp");
    site.type("recover 2 --from result").is(3, "was interrupted");

    killAtEachStep("recover 1 --to result", "data/1/recovering");
    killAtEachStep("recover 2 --from result", "data/2/recovering");
    site.type("recover 3 --from result").is(0);

    assertNewClusterServes("k1");
  }

  @Test
  void noEmptyStoreStartsInThePlaceOfAnInterruptedRestore() throws IOException {
    site.lose(1, 2, 3);
    killWhen("restore " + file, "data/1/restoring");

    String said = assertThrows(StoreException.class, () -> site.start(1)).getMessage();

    assertTrue(String.valueOf(said).contains("'restore' was interrupted"), said);
  }

  @Test
  void anotherCommandDoesNotPassForTheInterruptedOne() throws IOException {
    site.lose(1, 2, 3);
    killWhen("restore " + file, "data/3/restored");

    site.type("restore backups --until-slot 1").is(3, "another restore was interrupted");
    site.type("recover").is(3, "'restore' was interrupted");

    site.type("restore " + file).is(0, "1 keys", "cluster-id");
  }

  @Test
  void aResultThatTheInterruptedRecoveryHasNotWrittenIsNotPromised() {
    killWhen("recover 1 --to result", "data/1/recovering");

    site.type("recover 1 --to elsewhere").is(3, "is not its result");
  }

  @Test
  void writesOfReplicasThatTheInterruptedRecoveryHadNotReachedAreKept() throws IOException {
    killWhen("recover", "data/1/recovering");
    site.start(2);
    site.start(3);
    replicas.write();
    replicas.close();

    site.type("recover").is(0, "no acknowledged write is lost");

    assertNewClusterServes("k1", "k2");
  }
}
