package synod.diagnostics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class LeaderlessWarningTest {
  private final List<String> log = new ArrayList<>();
  private final LeaderlessWarning warning =
      new LeaderlessWarning(Duration.ofSeconds(1), 0, log::add);

  @Test
  void warnsOnceInEachLongTimeWithoutALeader() {
    warning.check(9_000, true, () -> true);
    warning.check(9_500, false, () -> true);
    warning.check(19_000, true, () -> true);
    assertEquals(List.of(), log);

    warning.check(19_500, true, () -> true);
    warning.check(60_000, true, () -> true);
    assertEquals(1, log.size());
    assertTrue(log.get(0).matches("no leader for 10 s: .*'recover'.*"), log::toString);

    warning.check(61_000, false, () -> true);
    warning.check(71_000, true, () -> true);
    assertEquals(2, log.size());
  }

  @Test
  void namesRecoverOnceTooManyHaveEnded() {
    warning.check(10_000, true, () -> false);
    warning.check(20_000, true, () -> false);
    assertEquals(List.of("no leader for 10 s: 'status' and 'explain leader' tell why"), log);

    warning.check(30_000, true, () -> true);

    assertTrue(log.get(1).matches("no leader for 30 s: .*'recover'.*"), log::toString);
  }
}
