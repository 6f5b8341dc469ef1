package synod.tools.sim.saturation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import synod.tools.sim.checks.Invariants;
import synod.tools.sim.script.WorldSettings;
import synod.tools.sim.world.SimulatedReplica;
import synod.tools.sim.world.World;

/** A gateway stretches its timeouts while commands move. Without a quorum, none of them moves. */
@Tag("slow")
class NoQuorumTest {
  private static final long SECOND = Testbed.SECOND;

  /** The shipped {@code gateway.command-timeout}, and two ticks. */
  private static final long TIMEOUT = 10 * SECOND + SECOND / 10;

  /** What happens to the third voter of five, after two have died. */
  enum Loss {
    DIES,
    IS_WIPED,
    HANGS;

    void hit(SimulatedReplica replica) {
      if (this == HANGS) {
        replica.hang();
        return;
      }
      replica.kill("killed");
      if (this == IS_WIPED) {
        replica.wipe();
        replica.start();
      }
    }
  }

  /** The writes begin at all phases of the elections that fail. */
  @ParameterizedTest
  @EnumSource
  void aWriteGetsItsErrorWithinTheCommandTimeout(Loss loss) {
    WorldSettings settings = Testbed.settings(1, 5);
    Testbed bed = new Testbed(new World(settings, List.of(new Invariants(settings))));
    bed.start();
    bed.replica(4).kill("killed");
    bed.replica(5).kill("killed");
    loss.hit(bed.replica(3));

    List<Writers> writes = new ArrayList<>();
    for (int second = 0; second < 20; second++) {
      writes.add(bed.write(1, Writers.Load.burst(1, 10, 1)));
      writes.add(bed.write(2, Writers.Load.burst(1, 10, 1)));
      bed.pass(SECOND);
    }
    bed.await("all have ended", 10 * TIMEOUT, () -> writes.stream().allMatch(Writers::haveEnded));

    for (Writers write : writes) {
      assertEquals(1, write.errors().size());
      assertTrue(write.slowest() <= TIMEOUT, () -> write.slowest() + " us: " + write.errors());
    }
  }
}
