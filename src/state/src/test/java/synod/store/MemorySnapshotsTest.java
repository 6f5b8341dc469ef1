package synod.store;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Optional;
import org.junit.jupiter.api.Test;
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

  @Test
  void makesNoSnapshotOfAStateThatHasGivenUpItsKeys() {
    Transfers.filled(maker, 500);
    KvStateMachine loading = Transfers.filled(taker, 70);
    taker.snapshots().receive(made(maker));
    sendAll(maker.snapshots(), taker.snapshots());
    loading.load();

    taker.snapshots().make();

    assertEquals(Optional.empty(), taker.snapshots().newest());
  }
}
