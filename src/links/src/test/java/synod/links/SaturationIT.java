package synod.links;

import static java.time.Duration.ofMillis;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Clients write more than a link or a disk carries. */
class SaturationIT extends OnSlowLinks {
  @Test
  void fiveReplicasWithTlsServeSmallRequestsWhileLargeValuesFillTheUplink() throws Exception {
    LinkQuality uplink = LinkQuality.of(ofMillis(2), 50);
    Requests values = Requests.burst(24, MB, 8);
    create(5);
    replicas.useTls();
    replicas.start();
    network.uplinks(uplink);
    long elections = elections();
    long before = network.delivered();
    Load[] small = {
      load(1, Requests.SMALL_WRITES),
      load(2, Requests.SMALL_WRITES),
      load(1, Requests.READS),
      load(3, Requests.READS)
    };

    Stopwatch clock = new Stopwatch();
    Load large = load(1, values);
    awaitSuccess(large);
    stopWithoutErrors(small);
    replicas.awaitAllApplied();

    long needed = 4 * values.totalBytes();
    double limit = uplink.secondsFor(needed);
    assertNearLimit(clock.seconds(), limit);
    assertOneCopy((double) (network.delivered() - before) / needed, "to each follower");
    for (Load load : small) {
      assertAtMost(0.5, load.longestWait() / limit, "wait of a small request / limit");
    }
    assertEquals(elections, elections());
    assertEquals(values.count(), large.storedAt(5));
  }

  @Test
  void aBurstOfLargeValuesIsWrittenOnceToASlowDisk() throws Exception {
    writeToSlowDisks(30 * MB, Requests.burst(16, 2 * MB, 2), List.of(1, 2, 3));
  }

  /** One sync of the value would take twice as long as the leader's timeout. */
  @Test
  void theLargestValueOnAVerySlowDiskCausesNoElection() throws Exception {
    writeToSlowDisks(4 * MB, Requests.burst(1, LARGEST_VALUE, 1), List.of(1));
  }

  /** The log holds the whole burst, so no snapshot adds to the bytes. */
  private void writeToSlowDisks(int bytesPerSecond, Requests values, List<Integer> through)
      throws Exception {
    create(3);
    replicas.configure("log.max-bytes = 256 MiB");
    replicas.start();
    network.hosts().forEach(id -> replicas.disk(id).limitTo(bytesPerSecond));
    long elections = elections();
    List<Long> before = network.hosts().stream().map(id -> replicas.disk(id).synced()).toList();
    Load small = load(2, Requests.SMALL_WRITES);

    Stopwatch clock = new Stopwatch();
    List<Load> large = new ArrayList<>();
    for (int id : through) {
      large.add(load(id, values));
    }
    awaitSuccess(large.toArray(Load[]::new));
    double seconds = clock.seconds();
    stopWithoutErrors(small);
    replicas.awaitAllApplied();

    double bytes = (double) through.size() * values.totalBytes();
    assertNearLimit(seconds, bytes / bytesPerSecond);
    for (int id : network.hosts()) {
      assertOneCopy((replicas.disk(id).synced() - before.get(id - 1)) / bytes, "on disk " + id);
    }
    assertEquals(elections, elections());
  }
}
