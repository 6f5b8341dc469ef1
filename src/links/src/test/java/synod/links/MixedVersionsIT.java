package synod.links;

import static java.time.Duration.ofMillis;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import synod.fixtures.Release;
import synod.links.CatchUp.Follower;
import synod.process.versions.ReleaseBuild;

/**
 * This version and the last release in one cluster, as during an upgrade. Replicas 1 and 2 run one
 * version, and replica 3 the other. The load is one that the release carries by itself.
 */
class MixedVersionsIT extends OnSlowLinks {
  private static final LinkQuality LINE = LinkQuality.of(ofMillis(10), 100);

  @Test
  void theReleaseLeadsAndThisVersionFollows() throws Exception {
    startTheReleaseAndUpgrade(List.of(3));
    exchangeLargeValuesAndCatchUp();
  }

  @Test
  void thisVersionLeadsAndTheReleaseFollows() throws Exception {
    startTheReleaseAndUpgrade(List.of(1, 2));
    exchangeLargeValuesAndCatchUp();
  }

  private void startTheReleaseAndUpgrade(List<Integer> upgraded) throws Exception {
    Path release = ReleaseBuild.of(Release.last());
    create(3);
    network.hosts().forEach(id -> replicas.useCheckout(id, release));
    network.everywhere(LINE);
    replicas.start();
    for (int id : upgraded) {
      replicas.kill(id);
      replicas.useCheckout(id, HOME);
      replicas.launch(id);
    }
    replicas.settle();
  }

  private void exchangeLargeValuesAndCatchUp() throws Exception {
    long elections = elections();
    writeWithAQuorumOfBothVersions();
    catchUpFromTheOtherVersion();
    assertEquals(elections, elections());
  }

  private void writeWithAQuorumOfBothVersions() throws Exception {
    replicas.kill(2);
    for (int id : List.of(1, 3)) {
      for (Requests values : List.of(Requests.burst(10, MB, 1), Requests.burst(1, 4 * MB, 1))) {
        Load load = load(id, values);
        awaitSuccess(load);
        assertEquals(values.count(), load.storedAt(1));
        assertEquals(values.count(), load.storedAt(3));
      }
    }
    replicas.launch(2);
    replicas.settle();
  }

  private void catchUpFromTheOtherVersion() throws Exception {
    replicas.kill(3);
    Load backlog = fill(30 * MB, 500 * KB);
    replicas.launch(3);
    replicas.await("replica 3 answers", () -> replicas.applied(3) >= 0);
    Load small = load(1, Requests.SMALL_WRITES);

    CatchUp catchUp = new Follower(replicas, 3, LINE).catchUp(backlog.bytes(), small);

    System.out.println(catchUp);
    assertTrue(catchUp.isComplete(), catchUp::toString);
    stopWithoutErrors(small);
    assertEquals(backlog.done(), backlog.storedAt(3));
  }
}
