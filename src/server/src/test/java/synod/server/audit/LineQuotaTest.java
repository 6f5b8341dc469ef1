package synod.server.audit;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LineQuotaTest {
  private static final Act ACT =
      new Act(
          new Act.Author("ann", "10.0.0.1:1", ""),
          "FLUSHALL",
          "",
          new Act.Place(0, ""),
          Act.Result.DONE,
          "");

  private final List<Long> counts = new ArrayList<>();
  private final LineQuota quota = new LineQuota(omitted -> counts.add(omitted.count()));

  private long admitted(int acts, int minute) {
    quota.sweep(minute * LineQuota.PERIOD);
    return IntStream.range(0, acts)
        .filter(i -> quota.admits(ACT, minute * LineQuota.PERIOD))
        .count();
  }

  @Test
  void aFloodGetsOneLineAMinuteAndQuietMinutesGiveLinesBack() {
    assertEquals(LineQuota.BURST, admitted(1000, 0));
    assertEquals(0, admitted(1000, 1));
    assertEquals(0, admitted(0, 2));
    assertEquals(List.of(1000L - LineQuota.BURST, 1000L), counts);

    admitted(0, 3);
    assertEquals(2, admitted(1000, 4));
  }
}
