package synod.replica;

import synod.gateway.Capacities;
import synod.heap.HeapPlan;
import synod.store.KvStateMachine;

/** What the state takes of the heap of this replica. That may be more than the log counts. */
record StateMemory(KvStateMachine machine, Capacities capacities) implements ResourceGuard.Memory {
  private static final boolean HAS_REGIONS = Boolean.getBoolean(HeapPlan.HAS_REGIONS);
  private static final long TOLERATED_WASTE = Runtime.getRuntime().maxMemory() / 10;

  @Override
  public long used() {
    return machine.memory() + waste(machine.regionWaste());
  }

  @Override
  public long fixed() {
    return machine.fixedMemory() + waste(machine.regionWaste());
  }

  @Override
  public long limit() {
    return Math.min(capacities.own().maxMemory(), agreedLimit());
  }

  @Override
  public boolean isFullInLog() {
    long counted = machine.footprint() - machine.caches().spareBytes();
    return counted > agreedLimit() && fixed() - counted <= counted / 8;
  }

  private long agreedLimit() {
    return capacities.stored().get().agreed().maxMemory();
  }

  /**
   * What large values waste in the heap beyond what its reserves absorb. It would end the process
   * before the agreed limit is reached.
   */
  private static long waste(long bytes) {
    return HAS_REGIONS ? Math.max(0, bytes - TOLERATED_WASTE) : 0;
  }
}
