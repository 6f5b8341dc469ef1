package synod.paxos.learner;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Objects;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class SlotRingTest {
  private final SlotRing<Long> ring = new SlotRing<>(5);

  private List<Long> values() {
    return LongStream.range(0, 100).mapToObj(ring::get).filter(Objects::nonNull).toList();
  }

  @Test
  void holdsConsecutiveSlotsUpToItsCapacity() {
    LongStream.range(6, 11).forEach(slot -> ring.put(slot, slot));

    assertEquals(List.of(6L, 7L, 8L, 9L, 10L), values());
  }

  @Test
  void forgetsASlotWhosePlaceALaterOneTakes() {
    ring.put(3, 3L);
    ring.put(4, 4L);

    ring.put(11, 11L);

    assertEquals(List.of(4L, 11L), values());
  }
}
