package synod.server.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import synod.server.SimulatedFixture;
import synod.tools.sim.net.Line;
import synod.tools.sim.script.Knob;
import synod.tools.sim.script.WorldSettings;
import synod.tools.sim.world.Observer;
import synod.tools.sim.world.SimulatedProcess;

/** A replica that goes on running after it was removed from the members as their leader. */
final class RemovedLeaderTest extends SimulatedFixture {
  @Override
  public WorldSettings worldSettings() {
    return threeReplicas().with(Knob.TICK, 5);
  }

  @BeforeEach
  void removeTheLeader() {
    lead(2);
    String reply = connect(machine(1), Line.FAST).ask("SYNOD MEMBER REMOVE 2");
    assertTrue(reply.endsWith("OK]"), reply);
    pass(2_000);
  }

  @Test
  void itNamesNoLeader() {
    assertEquals(Optional.empty(), replica.status().leader());
  }

  @Test
  void itDoesNotWarnOfAMissingLeader() {
    pass(6_000); // the warning takes ten suspect timeouts

    assertEquals(List.of(), takeLog().stream().filter(line -> line.contains("no leader")).toList());
  }

  /** It goes on fetching slots, and each heartbeat among them would wake it. */
  @Test
  void itIdlesWhileNoSlotArrives() {
    world.network().isolate(machine.self());
    pass(1_000);
    long[] wakes = {0};
    world.addObserver(
        new Observer() {
          @Override
          public void idle(SimulatedProcess process) {
            wakes[0] += process.machine() == machine ? 1 : 0;
          }
        });

    pass(2_000);

    long ticks = 2_000 / world.settings().number(Knob.TICK);
    assertTrue(wakes[0] < ticks / 2, wakes[0] + " times, and a busy replica ticks " + ticks);
  }
}
