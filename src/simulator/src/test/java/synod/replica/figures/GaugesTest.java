package synod.replica.figures;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.tools.sim.saturation.Testbed.SECOND;

import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import synod.paxos.Figures;
import synod.paxos.ReplicaId;
import synod.tools.sim.saturation.Testbed;
import synod.tools.sim.saturation.Writers;
import synod.tools.sim.world.SimulatedProcess;
import synod.tools.sim.world.World;

/** Compares the figures of three simulated replicas with their machines. Replica 1 leads. */
@Tag("slow")
class GaugesTest {
  private static final long MS = 1_000;

  private final Testbed bed = new Testbed(new World(Testbed.settings(1, 3), List.of()));

  private SimulatedProcess process(int replica) {
    return bed.replica(replica).process().orElseThrow();
  }

  private Figures figures(int replica) {
    return process(replica).service().figures();
  }

  private Figures.Peer link(int from, int to) {
    return figures(from).peer(new ReplicaId(to)).orElseThrow();
  }

  private static void assertBetween(long least, long value, long most) {
    assertTrue(least <= value && value <= most, () -> value + " is not in " + least + ".." + most);
  }

  private void repeat(int times, long micros, Runnable action) {
    for (int i = 0; i < times; i++) {
      action.run();
      bed.pass(micros);
    }
  }

  @Test
  void aYoungProcessIsNotSettled() {
    bed.start();
    bed.probe(1);
    bed.pass(2 * SECOND);
    assertFalse(figures(1).isSettled());

    bed.pass(3 * SECOND);

    assertTrue(figures(1).isSettled());
  }

  @Test
  void aReplicaOutsideTheQuorumKnowsItsDiskToo() {
    bed.start();
    bed.probe(1);
    bed.replica(3).slow(400 * MS);

    bed.pass(10 * SECOND);

    assertBetween(150 * MS, figures(3).syncMicros(), 250 * MS);
    assertBetween(1, figures(1).syncMicros(), 5 * MS);
    assertBetween(9, figures(3).slotsPerSecond(), 11);
  }

  @Test
  void aThinLinkIsFullAndShowsItsRateAndQueue() {
    bed.replica(3).line().set(500_000, 15 * MS);
    bed.start();
    bed.write(1, Writers.Load.steady(8, 20_000, 800_000));

    bed.pass(12 * SECOND);

    assertTrue(link(1, 3).isFull());
    assertBetween(450_000, link(1, 3).bytesPerSecond(), 510_000);
    assertBetween(20_000, link(1, 3).queuedBytes(), 2_000_000);
    assertBetween(30, link(1, 3).roundTripMs(), 200);
    assertFalse(link(1, 2).isFull());
    assertBetween(780_000, link(1, 2).bytesPerSecond(), 850_000);
  }

  @Test
  void aLossyLinkShowsItsLoss() {
    bed.start();
    bed.write(3, Writers.Load.steady(8, 4_000, 100_000));
    bed.replica(3).line().lose(80, new SplittableRandom(1));

    bed.pass(12 * SECOND);

    assertTrue(link(1, 3).loss().isHigh());
    assertBetween(50, link(1, 3).loss().perMille(), 110);
    assertEquals(Figures.Loss.NONE, link(1, 2).loss());
  }

  @Test
  void aPauseIsAStallAndWorkIsNot() {
    bed.start();

    repeat(
        30,
        300 * MS,
        () -> {
          bed.replica(2).pause(200 * MS);
          process(3).request(replica -> process(3).loop().work(200 * MS));
        });

    assertBetween(100 * MS, figures(2).loop().stallMicros(), 200 * MS);
    assertBetween(100 * MS, figures(3).loop().delayMicros(), 200 * MS);
    assertBetween(0, figures(3).loop().stallMicros(), 5 * MS);
    assertBetween(55, figures(3).loop().busyPercent(), 75);
  }

  @Test
  void rareLongPausesMoveNoFigure() {
    bed.start();

    repeat(5, 4 * SECOND, () -> bed.replica(2).pause(700 * MS));

    assertBetween(0, figures(2).loop().delayMicros(), 5 * MS);
  }
}
