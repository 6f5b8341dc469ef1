package synod.client.host;

import synod.client.core.Moment;

/**
 * Counts the time that has passed, also while the machine slept.
 *
 * <p>The monotonic clock stands still during a sleep, and the wall clock does not. So if the wall
 * clock has got ahead of the other one, that time is added. It may have been set forward instead:
 * nobody can tell from inside, and time that is counted in vain only causes an early renewal. A
 * wall clock that is set back changes nothing.
 */
final class ElapsedTime {
  /** Some wall clocks move in steps of up to 16 ms. */
  private static final long MAX_STEP = 20_000_000;

  private final Machine machine;
  private final Runnable onLeap;
  private final long begin;

  /** How far the wall clock is ahead of the monotonic one, but for the time that was added. */
  private long offset;

  private long added;
  private long leaps;

  /**
   * Begins at 0.
   *
   * @param onLeap is called when time has passed that the monotonic clock does not know of. It must
   *     not wait
   */
  ElapsedTime(Machine machine, Runnable onLeap) {
    this.machine = machine;
    this.onLeap = onLeap;
    this.begin = machine.monotonicTime();
    this.offset = machine.wallTime() - begin;
  }

  Moment now() {
    Moment time;
    boolean hasLeapt;
    synchronized (this) {
      // Between two readings of the monotonic clock, so that a pause in between is no leap.
      long before = machine.monotonicTime();
      long wall = machine.wallTime();
      long after = machine.monotonicTime();
      long ahead = wall - after - offset;
      hasLeapt = ahead > MAX_STEP;
      if (hasLeapt) {
        leaps++;
        added += ahead;
        offset += ahead;
      } else if (wall - before - offset < -MAX_STEP) {
        offset = wall - before;
      }
      long monotonic = after - begin;
      time = new Moment(monotonic, monotonic + added + (hasLeapt ? 0 : Math.max(0, ahead)), leaps);
    }
    if (hasLeapt) {
      onLeap.run();
    }
    return time;
  }
}
