package synod.paxos.learner;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static synod.paxos.Probe.ballot;
import static synod.paxos.Probe.batch;

import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import synod.paxos.Acceptance;
import synod.paxos.Batch;
import synod.paxos.flow.Progress;

class HeldSlotsTest {
  private static final Batch BATCH = batch("a");

  /** Three batches fit: two within the bound, and one beyond it. */
  private final HeldSlots held = new HeldSlots(2 * Progress.memoryOf(BATCH));

  private void put(long... slots) {
    LongStream.of(slots).forEach(slot -> held.put(new Acceptance(slot, ballot(1, 1), BATCH)));
  }

  private List<Long> slots() {
    return LongStream.range(0, 20).filter(slot -> held.get(slot) != null).boxed().toList();
  }

  @Test
  void laterSlotsGiveWayToEarlierOnes() {
    put(5, 6, 7, 8);
    assertEquals(List.of(5L, 6L, 7L), slots());

    put(1);

    assertEquals(List.of(1L, 5L, 6L), slots());
  }

  @Test
  void theFirstSlotFitsWhateverItsSize() {
    put(5, 6, 7);

    held.put(new Acceptance(1, ballot(1, 1), batch("x".repeat(10_000))));
    put(2);

    assertEquals(List.of(1L), slots());
  }

  @Test
  void aReplacedOrRemovedBatchFreesItsMemory() {
    put(1, 1, 1, 2, 3);
    assertEquals(List.of(1L, 2L, 3L), slots());

    held.removeUpTo(2);
    put(4, 5, 6);

    assertEquals(List.of(3L, 4L, 5L), slots());
  }
}
