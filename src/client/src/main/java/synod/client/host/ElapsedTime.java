package synod.client.host;

import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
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

  private final AtomicReference<Correction> correction;

  /**
   * The leaps so far. Callers read the time too, so it changes without a lock.
   *
   * @param offset how far the wall clock was ahead of the monotonic one at the last change
   * @param added the sum of all leaps
   */
  private record Correction(long offset, long added, long leaps) {}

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
    this.correction = new AtomicReference<>(new Correction(machine.wallTime() - begin, 0, 0));
  }

  Moment now() {
    while (true) {
      Correction known = Objects.requireNonNull(correction.get());
      // Between two readings of the monotonic clock, so that a pause in between is no leap.
      long before = machine.monotonicTime();
      long wall = machine.wallTime();
      long after = machine.monotonicTime();
      long ahead = wall - after - known.offset();
      long monotonic = after - begin;
      long elapsed = monotonic + known.added() + Math.max(0, ahead);
      if (ahead <= MAX_STEP) {
        if (wall - before - known.offset() < -MAX_STEP) {
          correction.compareAndSet(
              known, new Correction(wall - before, known.added(), known.leaps()));
        }
        return new Moment(monotonic, elapsed, known.leaps());
      }
      var next = new Correction(wall - after, known.added() + ahead, known.leaps() + 1);
      if (correction.compareAndSet(known, next)) {
        onLeap.run();
        return new Moment(monotonic, elapsed, next.leaps());
      }
    }
  }
}
