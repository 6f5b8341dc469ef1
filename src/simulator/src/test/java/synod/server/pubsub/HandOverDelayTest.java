package synod.server.pubsub;

import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import synod.server.SimulatedFixture;
import synod.server.TestClient;
import synod.tools.sim.net.Line;
import synod.tools.sim.script.Knob;
import synod.tools.sim.script.WorldSettings;

/**
 * Under a stream of writes, the leader tells replicas without requests of slots only in batches.
 */
final class HandOverDelayTest extends SimulatedFixture {
  private static final int HAND_OVERS = 20;

  @Override
  public WorldSettings worldSettings() {
    return threeReplicas().with(Knob.TICK, 50);
  }

  private long nowMicros() {
    return world.timeline().now();
  }

  @ParameterizedTest
  @CsvSource({"2, WAIT", "3, WAIT", "2, BLOCK 0", "3, BLOCK 0"})
  void aWaiterAtAFollowerHearsOfItsLockWithinARoundTrip(int follower, String option) {
    lead(1);
    TestClient holder = connect(machine(1), Line.FAST);
    for (int i = 0; i < HAND_OVERS; i++) {
      TestClient waiter = connect(machine(follower), Line.FAST);
      holder.ask("SYNOD ACQUIRE k" + i + " ann PX 60000");
      waiter.call(("SYNOD ACQUIRE k" + i + " bob PX 60000 " + option).split(" "));
      if (option.equals("WAIT")) {
        waiter.reply();
        waiter.ask("SYNOD WATCH k" + i + " OWNER bob");
      }
      long begin = nowMicros();
      for (int write = 0; write < 10 + i; write++) {
        holder.ask("INCR other");
      }
      long roundTrip = (nowMicros() - begin) / (10 + i);

      holder.ask("SYNOD RELEASE k" + i + " ann");
      world.timeline().run(nowMicros() + roundTrip);

      assertTrue(waiter.hasReply(), "hand-over " + i + " after " + roundTrip + " µs");
    }
  }
}
