package synod.replica.resources;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RefusalLogTest {
  private final List<String> log = new ArrayList<>();
  private final RefusalLog refusals = new RefusalLog((begins, text) -> log.add(text));

  /** At the limit, each deleted key lets one command pass. */
  @Test
  void tellsTheLastStateOnceAMinute() {
    refusals.check(Optional.empty(), 0);
    for (int ms = 0; ms < 50_000; ms += 100) {
      refusals.check(ms % 200 == 0 ? Optional.of("no space") : Optional.empty(), ms);
    }
    assertEquals(List.of("refuses commands that add data: no space"), log);

    refusals.check(Optional.empty(), 59_999);
    refusals.check(Optional.empty(), 60_000);

    assertEquals("accepts commands that add data again", log.get(1));
  }
}
