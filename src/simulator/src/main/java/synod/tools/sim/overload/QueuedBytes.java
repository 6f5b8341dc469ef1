package synod.tools.sim.overload;

import static synod.tools.sim.saturation.Testbed.SECOND;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import synod.base.Invariant;
import synod.heap.Accounts;
import synod.heap.HeapPlan;
import synod.tools.sim.checks.HeapCensus;
import synod.tools.sim.saturation.Testbed;
import synod.tools.sim.world.SimulatedProcess;

/**
 * I48: the objects that a load adds to the queues of a replica fit into the plan for the heap. It
 * measures the objects themselves, because the replica's own accounts may be wrong.
 */
final class QueuedBytes {
  /** A long task stops its process for longer, so the check also sees what such a task leaves. */
  private static final long POLL = SECOND / 50;

  /** A census is slow. It runs after this time, or when the accounts have grown by half. */
  private static final long MAX_PAUSE = 4 * SECOND;

  /**
   * Prefixes of the fields that lead to disks and other machines, to the state, and to the
   * diagnostics. The plan has other parts for those.
   */
  private static final List<String> NO_QUEUES =
      List.of(
          "synod.memory.",
          "synod.diagnostics.",
          "synod.store.tables.",
          "synod.store.events.ChangeHistory",
          "synod.tools.sim.net.",
          "synod.tools.sim.world.World.",
          "synod.tools.sim.world.Scheduler",
          "synod.tools.sim.world.SimulatedConnection.",
          "synod.tools.sim.world.SimulatedJournal.",
          "synod.tools.sim.world.SimulatedNetwork",
          "synod.tools.sim.world.SimulatedReplica.",
          "synod.tools.sim.world.State",
          "synod.tools.sim.world.Storage.");

  private final Testbed bed;
  private final SimulatedProcess process;
  private final long whenIdle;
  private long measuredAt;
  private long countedThen;

  /** Checks the replica for the rest of the run. It must have no load yet. */
  QueuedBytes(Testbed bed, SimulatedProcess process) {
    this.bed = bed;
    this.process = process;
    this.whenIdle = sum(census());
    this.measuredAt = bed.now();
    poll();
  }

  private void poll() {
    Accounts accounts = process.service().accounts();
    boolean hasGrown = accounts.used() > Math.max(accounts.size() / 4, countedThen / 2 * 3);
    if (hasGrown || bed.now() - measuredAt >= MAX_PAUSE) {
      measuredAt = bed.now();
      countedThen = accounts.used();
      check(accounts.size() + new HeapPlan(process.service().heap(), 0).replication());
    }
    bed.world().timeline().in(POLL, this::poll);
  }

  private void check(long planned) {
    SortedMap<String, Long> bytes = census();
    long real = sum(bytes) - whenIdle;
    var largest = Collections.max(bytes.entrySet(), Map.Entry.comparingByValue());
    Invariant.check(
        real <= planned,
        "I48: %s plans %s bytes for its queues, and has %s; most are in %s",
        process.machine().self(),
        planned,
        real,
        largest);
  }

  private SortedMap<String, Long> census() {
    List<Object> roots = List.of(process, process.server(), process.service());
    return HeapCensus.of(roots, field -> NO_QUEUES.stream().anyMatch(field::startsWith)).bytes();
  }

  private static long sum(Map<String, Long> bytes) {
    return bytes.values().stream().mapToLong(Long::longValue).sum();
  }
}
