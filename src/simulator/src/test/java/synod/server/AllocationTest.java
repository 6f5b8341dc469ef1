package synod.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.Arrays;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import synod.tools.sim.net.Line;
import synod.tools.sim.script.WorldSettings;

/**
 * Bounds the bytes that a request allocates at three replicas, the simulator's included. Each limit
 * is about 3 % above the measured value. {@code src/benchmarks/run.sh counts java} shows which
 * methods allocate.
 */
@Tag("full")
final class AllocationTest extends SimulatedFixture {
  private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();
  private static final String VALUE = "v".repeat(100);
  private static final int DEPTH = 16;

  @Override
  public WorldSettings worldSettings() {
    return threeReplicas();
  }

  @Test
  void aLoneWriteStaysWithinItsBudget() {
    long bytes = allocatedBy(RawClient.frame("SET", "key", VALUE), "+OK\r\n");

    assertTrue(bytes <= 28_500, bytes + " bytes");
  }

  @Test
  void aPipelinedReadStaysWithinItsBudget() {
    ask("SET", "key", VALUE);
    String replies = ("$100\r\n" + VALUE + "\r\n").repeat(DEPTH);

    long bytes = allocatedBy(RawClient.frame("GET", "key").repeat(DEPTH), replies) / DEPTH;

    assertTrue(bytes <= 2_310, bytes + " bytes");
  }

  /** Returns the lower quartile of many rounds, since some include a timer or a snapshot. */
  private long allocatedBy(String requests, String replies) {
    TestClient client = connect(machine(1), Line.FAST);
    long[] rounds = new long[400];
    for (int i = 0; i < rounds.length; i++) {
      long before = THREADS.getCurrentThreadAllocatedBytes();
      client.send(requests);
      rounds[i] = THREADS.getCurrentThreadAllocatedBytes() - before;
      assertEquals(replies, client.read(replies.length()));
    }
    Arrays.sort(rounds);
    return rounds[rounds.length / 4];
  }
}
