package synod.store;

import synod.memory.state.MemoryState;
import synod.paxos.learner.Snapshots;

class MemorySnapshotsTest extends SnapshotsContractTest {
  private final MemoryState maker = new MemoryState();
  private final MemoryState taker = new MemoryState();

  @Override
  protected KvStateMachine.Storage maker() {
    return maker;
  }

  @Override
  protected KvStateMachine.Storage taker() {
    return taker;
  }

  @Override
  protected void await(Snapshots snapshots) {}
}
