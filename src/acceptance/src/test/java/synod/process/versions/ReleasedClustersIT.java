package synod.process.versions;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import synod.base.Level;
import synod.fixtures.Release;
import synod.process.Processes;
import synod.process.Stores;

/**
 * Starts this version on the directories of a {@link KilledCluster} of each earlier level. Two
 * replicas start first, so their logs decide whether the last slot of the old leader is chosen.
 */
@Tag("full")
@Tag("disks")
class ReleasedClustersIT {
  private final Processes processes = new Processes();

  @TempDir Path directory = Path.of("");

  static IntStream levels() {
    return IntStream.rangeClosed(Level.FIRST, Release.last().level()).filter(Level::isKnown);
  }

  @AfterEach
  void stop() {
    processes.close();
  }

  @ParameterizedTest(name = "level {0}")
  @MethodSource("levels")
  void aQuorumWithTheOldLeaderChoosesItsLastSlot(int level) throws IOException {
    KilledCluster cluster = KilledCluster.unpack(level, directory);
    int follower = Processes.THREE.stream().filter(id -> id != leaderOf(cluster)).toList().get(0);

    startWithALateReplica(cluster, follower);

    assertServes(cluster, Optional.of("1"));
  }

  @ParameterizedTest(name = "level {0}")
  @ValueSource(ints = {1, 12})
  void aQuorumWithoutTheOldLeaderReplacesItsLastSlot(int level) throws IOException {
    KilledCluster cluster = KilledCluster.unpack(level, directory);

    startWithALateReplica(cluster, leaderOf(cluster));

    assertServes(cluster, Optional.empty());
  }

  private static int leaderOf(KilledCluster cluster) {
    List<Integer> accepted = Processes.THREE.stream().filter(cluster::hasAccepted).toList();
    assertEquals(1, accepted.size(), "the slot must not be chosen");
    return accepted.get(0);
  }

  private void startWithALateReplica(KilledCluster cluster, int late) {
    cluster.giveTo(processes);
    processes.startSomeOfThree(
        directory, "", Processes.THREE.stream().filter(id -> id != late).toList());
    processes.start(late);
    processes.awaitSettled(Processes.THREE);
  }

  private void assertServes(KilledCluster cluster, Optional<String> unchosen) throws IOException {
    for (int id : Processes.THREE) {
      assertEquals("" + Level.OLDEST_SPOKEN, processes.fields(id, "UPGRADE").get("log"));
      assertEquals(unchosen, processes.get(id, KilledCluster.UNCHOSEN));
      cluster.assertIsServedBy(processes, id);
    }
    Stores.areEqual(processes);

    processes.synod(1, "UPGRADE", "FINISH");

    assertEquals("" + Level.NEWEST, processes.fields(1, "UPGRADE").get("log"));
    cluster.assertIsServedBy(processes, 1);
  }
}
