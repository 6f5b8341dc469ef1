package synod.replica.figures;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import synod.paxos.Figures;

/** Measures the event loop by the lateness of its ticks. Times are in ns. */
final class LoopGauge {
  /**
   * Work may take so many times its processor time: on shared cores the loop competes with the
   * collector, the compilers and other replicas. Only a delay beyond that is a stall.
   */
  private static final int WORK_FACTOR = 5;

  private final Samples delays = new Samples();
  private final Samples stalls = new Samples();
  private final Samples busyPercents = new Samples();
  private long tickedAt;
  private long workedAtTick;
  private boolean hasAppliedLongSlot;

  // Of the present second.
  private long longestDelay;
  private long longestStall;
  private long worked;

  LoopGauge(long now, long cpuTime) {
    this.tickedAt = now;
    this.workedAtTick = cpuTime;
  }

  /** A long slot counts as work, also if it mostly waits for the collector. */
  void appliesLongSlot() {
    hasAppliedLongSlot = true;
  }

  /** {@code interval}: the time after the last tick at which this one was due. */
  void tick(long now, long cpuTime, long interval) {
    long delay = now - tickedAt - interval;
    long work = Math.max(0, cpuTime - workedAtTick);
    longestDelay = Math.max(longestDelay, delay);
    longestStall = Math.max(longestStall, hasAppliedLongSlot ? 0 : delay - WORK_FACTOR * work);
    worked += work;
    tickedAt = now;
    workedAtTick = cpuTime;
    hasAppliedLongSlot = false;
  }

  /** Ends a second that has lasted for {@code elapsed}. Stalls during a snapshot do not count. */
  Figures.Loop endSecond(long elapsed, boolean isOrdinary) {
    delays.add(NANOSECONDS.toMicros(longestDelay));
    busyPercents.add(Math.min(100, 100 * worked / elapsed));
    if (isOrdinary) {
      stalls.add(NANOSECONDS.toMicros(longestStall));
    }
    longestDelay = 0;
    longestStall = 0;
    worked = 0;
    return new Figures.Loop(delays.median(), stalls.median(), (int) busyPercents.median());
  }
}
