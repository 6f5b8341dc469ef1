package synod.replica.peers;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class BusyNoticesTest {
  private final List<Long> noticesAt = new ArrayList<>();
  private long now = 5000;
  private final BusyNotices notices = new BusyNotices(() -> now, () -> noticesAt.add(now));

  private void workFor(long ms) {
    notices.works(true);
    for (long end = now + ms; now < end; notices.works(false)) {
      now += 10;
    }
  }

  @Test
  void aSlotIsAnnouncedForAsLongAsItWorks() {
    workFor(350);

    assertEquals(List.of(5100L, 5200L, 5300L), noticesAt);
  }

  @Test
  void shortSlotsDoNotAddUp() {
    workFor(90);
    workFor(90);

    assertEquals(List.of(), noticesAt);
  }
}
