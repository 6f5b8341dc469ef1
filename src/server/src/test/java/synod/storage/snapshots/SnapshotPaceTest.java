package synod.storage.snapshots;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import synod.storage.files.Job;
import synod.storage.files.Progress;

/** How a long task rests, and how it tells its progress. */
class SnapshotPaceTest {
  private final List<Long> rests = new ArrayList<>();
  private final List<String> log = new ArrayList<>();
  private long ms;
  private boolean isUrgent;
  private final Progress progress = new Progress(() -> ms, log::add);
  private final Progress.Task task = progress.begin("writes", 40 << 20);
  private final Job job =
      new SnapshotPace(
          task.of(() -> false),
          () -> isUrgent,
          new SnapshotPace.Timer(() -> TimeUnit.MILLISECONDS.toNanos(ms), this::rest));

  private void rest(long nanos) {
    rests.add(TimeUnit.NANOSECONDS.toMillis(nanos));
    ms += TimeUnit.NANOSECONDS.toMillis(nanos);
  }

  private void work(int mebibytes, long msEach) {
    for (int i = 0; i < mebibytes; i++) {
      ms += msEach;
      job.passed(1 << 20);
    }
  }

  @Test
  void restsAsLongAsItHasWorkedUnlessSomebodyWaits() {
    work(4, 5);
    work(4, 30);
    isUrgent = true;
    work(8, 7);
    isUrgent = false;
    work(4, 10);
    work(4, 900);

    assertEquals(List.of(20L, 120L, 40L, 1000L), rests);
  }

  @Test
  void logsEveryFewSecondsAndShowsATaskUntilItEndsOrFallsSilent() {
    isUrgent = true;
    work(12, 1_000);
    assertEquals(List.of("writes: 12 % of 40 MiB", "writes: 25 % of 40 MiB"), log);
    assertEquals(List.of("writes: 30 % of 40 MiB"), progress.lines());

    ms += Progress.SILENCE_MS + 1;
    assertEquals(List.of(), progress.lines());
    work(8, 1);
    assertEquals(List.of("writes: 50 % of 40 MiB"), progress.lines());
    task.close();
    assertEquals(List.of(), progress.lines());
  }
}
