package synod.replica.resources;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static synod.replica.resources.UpgradeReminder.INTERVAL_MS;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import synod.base.Level;

class UpgradeReminderTest {
  private final List<String> lines = new ArrayList<>();
  private final UpgradeReminder reminder =
      new UpgradeReminder(
          (warns, text) -> lines.add((warns ? "warn: " : "info: ") + text.split(",", -1)[0]));

  private void checkEachMinute(int level, long from, long to) {
    for (long now = from; now <= to; now += 60_000) {
      reminder.check(level, now);
    }
  }

  @Test
  void warnsEachHourUntilTheUpgradeIsFinished() {
    checkEachMinute(Level.NEWEST - 1, 0, 2 * INTERVAL_MS);
    checkEachMinute(Level.NEWEST, 2 * INTERVAL_MS, 4 * INTERVAL_MS);

    assertEquals(
        List.of(
            "info: the upgrade is unfinished",
            "warn: the upgrade is unfinished",
            "warn: the upgrade is unfinished",
            "info: the upgrade is finished"),
        lines);
  }

  @Test
  void saysNothingOfANewStore() {
    checkEachMinute(0, 0, INTERVAL_MS);
    checkEachMinute(Level.NEWEST, INTERVAL_MS, 3 * INTERVAL_MS);

    assertEquals(List.of(), lines);
  }
}
