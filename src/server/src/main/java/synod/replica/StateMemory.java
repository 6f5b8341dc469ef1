package synod.replica;

import synod.gateway.Capacities;
import synod.store.KvStateMachine;

/** The memory of the state and its limit, as the last applied slot has left them. */
record StateMemory(KvStateMachine machine, Capacities capacities) implements ResourceGuard.Memory {
  @Override
  public long used() {
    return machine.memory();
  }

  @Override
  public long fixed() {
    return machine.fixedMemory();
  }

  @Override
  public long limit() {
    return Math.min(capacities.own().maxMemory(), agreedLimit());
  }

  @Override
  public boolean isLimitInLog() {
    return agreedLimit() <= capacities.own().maxMemory();
  }

  private long agreedLimit() {
    return capacities.stored().get().agreed().maxMemory();
  }
}
