package synod.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import synod.base.Level;
import synod.paxos.Batch;
import synod.paxos.learner.Snapshots;
import synod.store.log.Command;
import synod.store.tables.Tables;

class HeapTooSmallTest {
  private static final long MIB = 1 << 20;
  private static final int SLOTS = 10;

  private final StateMachineFixture source = new StateMachineFixture();

  /** A log of the level before, each of whose slots adds 50 MB. */
  private Batch slot(long number) {
    String script = "return redis.pcall('setrange', KEYS[1], 1e6, 'x')";
    Command[] commands =
        IntStream.range(0, 50)
            .mapToObj(i -> Command.Call.of("eval", script, "1", number + ":" + i))
            .toArray(Command[]::new);
    return new Batch(Level.APPLIED_LIMITS - 1, 0, 0, source.batch(commands).commands());
  }

  private final class SmallHeap implements KvStateMachine.Storage {
    @Override
    public Tables tables() {
      return source.store.tables();
    }

    @Override
    public Snapshots snapshots() {
      return source.store.snapshots();
    }

    @Override
    public void install() {}

    @Override
    public long heap() {
      return 32 * MIB;
    }

    @Override
    public boolean hasHeapFor(long bytes) {
      return bytes < 10 * MIB;
    }

    @Override
    public Optional<Batch> batch(long slot) {
      return slot <= SLOTS ? Optional.of(slot(slot)) : Optional.empty();
    }
  }

  @Test
  void aSlotThatDoesNotFitIsNotAppliedAndTheEstimateCoversTheRestOfTheLog() {
    KvStateMachine machine = KvStateMachine.open(new SmallHeap());

    HeapTooSmall end = assertThrows(HeapTooSmall.class, () -> machine.apply(1, slot(1)));

    assertEquals(0, machine.applied());
    assertTrue(end.needed() > 700 * MIB && end.needed() <= 1024 * MIB, end.getMessage());
  }
}
