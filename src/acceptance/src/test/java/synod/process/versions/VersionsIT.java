package synod.process.versions;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.exceptions.JedisDataException;
import synod.base.Level;
import synod.fixtures.Release;
import synod.process.Away;
import synod.process.Processes;
import synod.process.Writers;

/**
 * Upgrades a cluster of the last release under load, goes back, and upgrades it for good. The Java
 * clients of both versions stay connected, and use all their features with each mix of replicas.
 */
@Tag("full")
class VersionsIT {
  private static final int WRITES_PER_STEP = 20;
  private static final Release RELEASE = Release.last();
  private static final int NEXT_LEVEL = RELEASE.level() + 1;

  private final Processes processes = new Processes();

  /** Each of these must succeed before the first restart, and after each one. */
  private final List<Runnable> load = new ArrayList<>();

  /** Chooses the code with which a replica starts next, and names the level that it knows. */
  private record Version(IntConsumer choice, int level) {}

  @Test
  void anUpgradeGoesForwardAndBackUntilItIsFinished(@TempDir Path directory) throws Exception {
    Path checkout = ReleaseBuild.of(RELEASE);
    Version released = new Version(id -> processes.useCheckout(id, checkout), RELEASE.level());
    Version current = new Version(processes::useThisVersion, Level.NEWEST);
    Version next = current.level == NEXT_LEVEL ? current : withAnotherLevel(directory);

    try (processes) {
      Processes.THREE.forEach(released.choice::accept);
      processes.startThree(directory);
      try (Writers writers = new Writers(processes, "versions");
          var oldClient = new ReleasedClient(checkout, processes.addresses(), "old/");
          var newClient = new ClientTour(processes.addresses(), "new/")) {
        load.add(() -> writers.awaitMoreThan(WRITES_PER_STEP));
        load.add(oldClient);
        load.add(newClient);
        load.forEach(Runnable::run);

        rollTo(current);
        rollTo(released);
        if (!next.equals(current)) {
          restart(1, next);
          restart(1, released);
        }
        rollAndTryToFinishEarly(next);
        finish();

        new Away(processes).endEqual(writers);
      }
      theReleaseRefusesTheData(released);
    }
  }

  /**
   * The release runs on the directories of the one before, and its upgrade was never finished. This
   * version does not serve at that level, and raises it to that of the release.
   */
  @Test
  void anUnfinishedUpgradeToTheReleaseFinishesByItself(@TempDir Path directory) throws Exception {
    Path checkout = ReleaseBuild.of(RELEASE);
    Version released = new Version(id -> processes.useCheckout(id, checkout), RELEASE.level());
    Version current = new Version(processes::useThisVersion, Level.NEWEST);
    KilledCluster cluster = KilledCluster.unpack(RELEASE.level() - 1, directory);

    try (processes) {
      Processes.THREE.forEach(released.choice::accept);
      cluster.giveTo(processes);
      processes.startThree(directory);
      assertLevels(1, RELEASE.level() - 1, RELEASE.level());
      try (Writers writers = new Writers(processes, "versions");
          var oldClient = new ReleasedClient(checkout, processes.addresses(), "old/");
          var newClient = new ClientTour(processes.addresses(), "new/")) {
        load.add(() -> writers.awaitMoreThan(WRITES_PER_STEP));
        load.add(oldClient);
        load.forEach(Runnable::run);

        int first = new Away(processes).aFollower();
        load.add(newClient); // its semaphores need the level that this restart brings
        restart(first, current);
        restart(processes.others(first).get(0), released);
        processes.others(first).forEach(id -> restart(id, current));

        new Away(processes).endEqual(writers);
      }
      cluster.assertIsServedBy(processes, 1);
    }
  }

  /** Until this version has a level of its own, another one takes its place in raising it. */
  private Version withAnotherLevel(Path directory) {
    assertEquals(RELEASE.level(), Level.NEWEST, "a release adds at most one level");
    Path classes = NextVersion.compile(directory);
    return new Version(id -> processes.usePatch(id, classes), NEXT_LEVEL);
  }

  /** Restarts all replicas, the leader last. */
  private void rollTo(Version version) {
    int leader = processes.awaitLeader(processes.ids());
    processes.others(leader).forEach(id -> restart(id, version));
    restart(leader, version);
  }

  /** The next process reads a snapshot of this one, and the log after it. */
  private void restart(int id, Version version) {
    processes.synod(id, "SNAPSHOT");
    processes.set(id, "after the snapshot", "1");
    processes.process(id).terminate();
    version.choice.accept(id);
    processes.start(id);
    processes.awaitSettled(processes.ids());
    assertLevels(id, RELEASE.level(), version.level);
    load.forEach(Runnable::run);
  }

  /** Restarts all replicas. Before the last one, the cluster must refuse to finish. */
  private void rollAndTryToFinishEarly(Version next) {
    int old = processes.awaitLeader(processes.ids());
    processes.others(old).forEach(id -> restart(id, next));

    int asked = processes.others(old).get(0);
    String refusal =
        assertThrows(JedisDataException.class, () -> processes.synod(asked, "UPGRADE", "FINISH"))
            .getMessage();

    assertTrue(String.valueOf(refusal).contains("runs an older version"), refusal);
    restart(old, next);
  }

  private void finish() {
    processes.synod(1, "UPGRADE", "FINISH");
    assertLevels(1, NEXT_LEVEL, NEXT_LEVEL);
    load.forEach(Runnable::run);
  }

  /** A level may also bring a new format of the directory, which is read before the log. */
  private void theReleaseRefusesTheData(Version released) {
    processes.process(3).terminate();
    released.choice.accept(3);
    processes.start(3);

    assertEquals(3, processes.process(3).exitCode());
    assertFalse(
        processes.told(3, "needs level " + NEXT_LEVEL + " of the log").isEmpty()
            && processes.told(3, "start the version that wrote it").isEmpty(),
        processes.lastLines());
  }

  private void assertLevels(int id, int ofLog, int ofVersion) {
    assertEquals(
        "{log=" + ofLog + ", version=" + ofVersion + "}",
        processes.fields(id, "UPGRADE").toString());
  }
}
