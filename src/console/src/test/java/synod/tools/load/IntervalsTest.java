package synod.tools.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Tests {@link Intervals} and {@link Measurements} with given times. */
final class IntervalsTest {
  private static final long START = ms(5000);
  private static final long INTERVAL = ms(100);

  private final Measurements metrics = new Measurements();
  private final Intervals timeline = new Intervals(metrics, INTERVAL, START);

  IntervalsTest() {
    metrics.start(START);
  }

  private static long ms(long ms) {
    return TimeUnit.MILLISECONDS.toNanos(ms);
  }

  private void done(long atMs, long tookMs) {
    metrics.recordDone(START + ms(atMs - tookMs), START + ms(atMs));
  }

  private void endInterval(long atMs) {
    timeline.endInterval(START + ms(atMs));
  }

  private static void assertMs(double expected, double ms) {
    assertEquals(expected, ms, expected / 500);
  }

  @Test
  void eachIntervalHasItsOwnCountsAndPercentiles() {
    for (int i = 1; i <= 100; i++) {
      done(i, i);
    }
    endInterval(100);
    done(150, 7);
    metrics.recordRefused("BUSY");
    metrics.recordUnknown("gone");
    metrics.recordUnknown("gone");
    endInterval(200);

    List<Interval> intervals = timeline.intervals();

    assertEquals(2, intervals.size());
    assertEquals(new Interval.Counts(100, 0, 0), intervals.get(0).counts());
    assertMs(50, intervals.get(0).latency().p50());
    assertMs(99, intervals.get(0).latency().p99());
    assertMs(100, intervals.get(0).latency().max());
    assertEquals(1000, intervals.get(0).rate());
    assertEquals(new Interval.Counts(1, 1, 2), intervals.get(1).counts());
    assertMs(7, intervals.get(1).latency().p99());
    assertEquals(10, intervals.get(1).rate());
  }

  @Test
  void theTotalIsTheSumOfAllIntervals() {
    for (int i = 1; i <= 10; i++) {
      done(100L * i - 50, i);
      metrics.recordRefused("BUSY");
      endInterval(100L * i);
    }

    Interval total = timeline.total();

    assertEquals(new Interval.Counts(10, 10, 0), total.counts());
    assertEquals(10, total.counts().errors());
    assertEquals(10, total.rate());
    assertMs(5, total.latency().p50());
    assertMs(10, total.latency().p999());
  }

  @Test
  void anIntervalWithoutASuccessIsAnOutage() {
    endInterval(100);
    done(150, 1);
    endInterval(200);

    assertTrue(timeline.intervals().get(0).isOutage());
    assertFalse(timeline.intervals().get(1).isOutage());
    assertEquals(0, timeline.intervals().get(0).latency().p99());
  }

  @Test
  void aLateEndDoesNotShiftTheNextOne() {
    assertEquals(START + ms(100), timeline.nextEndNs());
    endInterval(103);
    assertEquals(START + ms(200), timeline.nextEndNs());
    endInterval(340);
    assertEquals(START + ms(400), timeline.nextEndNs());
    endInterval(470);
    assertEquals(START + ms(600), timeline.nextEndNs());
  }

  @Test
  void aShortLastIntervalCountsOnlyInTheTotal() {
    endInterval(100);
    done(104, 1);
    endInterval(105);

    assertEquals(1, timeline.intervals().size());
    assertEquals(1, timeline.total().counts().done());
    assertEquals(START + ms(105), timeline.total().toNs());
  }

  @Test
  void reportsProgressOnceASecond() {
    for (int i = 1; i <= 25; i++) {
      done(100L * i - 50, i);
      endInterval(100L * i);

      boolean whole = i % 10 == 0;
      assertEquals(whole, timeline.progress().filter(p -> isOfTen(p)).isPresent());
    }
  }

  private static boolean isOfTen(Result.Progress progress) {
    return progress.lastSecond().counts().done() == 10 && progress.lastSecond().rate() == 10;
  }

  @Test
  void progressHasTheLastSecondAndTheTotal() {
    done(50, 900);
    endInterval(1000);
    assertTrue(timeline.progress().isPresent());
    done(1500, 3);
    endInterval(2000);

    Result.Progress progress = timeline.progress().orElseThrow();

    assertMs(3, progress.lastSecond().latency().p99());
    assertEquals(2, progress.total().counts().done());
    assertEquals(2, progress.seconds());
  }

  @Test
  void findsTheLongestOutage() {
    assertEquals(new Result.Outage(START, ms(700)), metrics.longestOutage(START + ms(700)));
    done(710, 1);
    done(1500, 1);
    assertEquals(
        new Result.Outage(START + ms(710), ms(790)), metrics.longestOutage(START + ms(1600)));
    assertEquals(
        new Result.Outage(START + ms(1600), ms(800)), metrics.longestOutage(START + ms(2400)));
  }

  @Test
  void aLateReportDoesNotExtendAnOutage() {
    done(500, 1);
    done(100, 1);
    done(600, 1);

    assertEquals(new Result.Outage(START, ms(500)), metrics.longestOutage(START + ms(650)));
  }

  @Test
  void keepsTheFirstErrors() {
    metrics.recordRefused("BUSY first");
    metrics.recordRefused("BUSY second");
    metrics.recordUnknown("first");
    metrics.recordUnknown("second");

    assertEquals("BUSY first", metrics.firstRefusal());
    assertEquals("first", metrics.firstUnknown());
  }
}
