package synod.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SnapshotScheduleTest {
  /** Sizes are in MiB, except that of a value. */
  @ParameterizedTest
  @CsvSource({
    // retained, snapshot, bytes of a value, log when the next snapshot is due
    "64,    0,     100,   16",
    "64,   40,     100,   40",
    "64,   40,    1024,   80",
    "64,   40,    4096,  104",
    "64,    0,    4096,   64",
    "64, 1000, 1048576, 1064",
    " 0,   40,    4096,   40",
    "999,  40, 1048576,  160"
  })
  void aLogOfLargeValuesMayGrowIntoTheSpaceThatItKeepsAnyway(
      long retained, long snapshot, long value, long due) {
    SnapshotSchedule schedule = new SnapshotSchedule(retained << 20);
    long log = 0;

    while (!schedule.isDue(snapshot << 20, new SnapshotSchedule.Growth(log, log / value))) {
      log += 1 << 16;
    }

    assertEquals(due, log >> 20);
  }
}
