package synod.links;

import static java.time.Duration.ofMillis;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The machine of replica 1 becomes slow while it leads, beside clients of replica 2 (rule 47). */
class SlowLeaderIT extends OnSlowLinks {
  private static final int PER_SECOND = 50;
  private static final int SIZE = 4 * KB;
  private static final LinkQuality LOSSY = new LinkQuality(ofMillis(1), 0, 0.05);

  /** Beside twice the healthy latency, for a busy machine. */
  private static final double SLACK_SECONDS = 0.010;

  private final ExecutorService throttle = Executors.newSingleThreadExecutor();

  @AfterEach
  void endThrottling() {
    throttle.shutdownNow();
  }

  private interface Fault {
    void begin() throws Exception;
  }

  private Load writeFor(int seconds) throws Exception {
    Load load = load(2, Requests.burst(seconds * PER_SECOND, SIZE, 16).pacedTo(PER_SECOND * SIZE));
    awaitSuccess(load);
    return load;
  }

  private void assertHandsOver(int size, String cause, Fault fault) throws Exception {
    create(size);
    replicas.start();
    double healthy = writeFor(5).p90();
    long elections = elections();
    fault.begin();

    writeFor(25);

    assertAtMost(2 * healthy + SLACK_SECONDS, writeFor(5).p90(), "p90, from " + healthy);
    assertFalse(replicas.leads(1));
    assertEquals(1, logged(1, "hands over, because leader 1 is slow: " + cause));
    assertEquals(elections + 1, elections());
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 5})
  void aLeaderWithASlowDiskHandsOver(int size) throws Exception {
    assertHandsOver(size, "its disk", () -> replicas.disk(1).setLatency(ofMillis(200)));
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 5})
  void aLeaderWithALossyLineHandsOver(int size) throws Exception {
    assertHandsOver(size, "its links", () -> network.site(1, LOSSY));
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 5})
  void aLeaderThatRunsForAThirdOfTheTimeHandsOver(int size) throws Exception {
    assertHandsOver(size, "its process", () -> throttle.execute(this::throttleTheLeader));
  }

  private void throttleTheLeader() {
    try {
      while (true) {
        Thread.sleep(100);
        replicas.pause(1, ofMillis(200));
      }
    } catch (InterruptedException ended) {
      Thread.currentThread().interrupt();
    }
  }

  @Test
  void theLeaderStaysIfAllDisksAndLinesAreAsBad() throws Exception {
    create(3);
    replicas.start();
    long elections = elections();
    network.everywhere(LOSSY);
    network.hosts().forEach(id -> replicas.disk(id).setLatency(ofMillis(60)));

    writeFor(25);

    assertTrue(replicas.leads(1));
    assertEquals(elections, elections());
  }
}
