package synod;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import synod.server.SimulatedFixture;
import synod.tools.sim.script.WorldSettings;
import synod.transport.EventLoop;

/** When a replica tells its service manager that it is ready. */
@Tag("slow")
final class ReadinessTest extends SimulatedFixture {
  private final List<String> heard = new ArrayList<>();

  @Override
  public WorldSettings worldSettings() {
    return threeReplicas();
  }

  @Test
  void aReplicaThatCatchesUpIsNotReadyYet() {
    tap.hold();
    EventLoop loop = machine.process().orElseThrow().loop();
    ServiceReport.begin(tap.front(), loop, heard::addAll, Duration.ZERO);

    pass(5_000);
    assertEquals(List.of("STATUS=follows replica 1, which leads"), heard);
    tap.releaseAll();
    pass(10);
    assertTrue(heard.contains("READY=1"), heard::toString);
  }
}
