package synod.server.aging;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;
import synod.heap.HeapPlan;
import synod.server.SimulatedFixture;
import synod.tools.sim.script.Knob;

/** The change history outlasts its keys, so the plan for the heap counts it (rule 31). */
final class HistoryMemoryTest extends SimulatedFixture {
  private static final int HEAP = 72;

  @Test
  void theHistoryTakesMemoryFromClientsButLeavesTheirReserve() {
    startAnew(worldSettings().with(Knob.HEAP, HEAP));
    long maxHistory = new HeapPlan(HEAP * MIB, 0).maxHistory();
    long ofClients = replica.accounts().size();

    for (int i = 0; i < 80; i++) {
      write("set", "k", i + "v".repeat(100_000));
    }
    write("del", "k");
    pass(1000);

    assertEquals(maxHistory, replica.changes().memory(), MIB / 2.0);
    assertEquals(ofClients - maxHistory, replica.accounts().size(), MIB / 2.0);
  }
}
