package synod.waiting;

import java.util.Comparator;
import java.util.TreeSet;

/** The tasks that are due at a later tick. Tasks of the same time run in the order they came. */
final class Timers {
  /** A task that runs at the time {@code due}, in ms. {@code number} breaks ties. */
  record Timer(long due, long number, Runnable task) {}

  private final TreeSet<Timer> timers =
      new TreeSet<>(Comparator.comparingLong(Timer::due).thenComparingLong(Timer::number));
  private long now;
  private long numbers;

  /** The time of the current step, in ms. */
  long now() {
    return now;
  }

  Timer after(long ms, Runnable task) {
    Timer timer = new Timer(now + ms, numbers++, task);
    timers.add(timer);
    return timer;
  }

  void cancel(Timer timer) {
    timers.remove(timer);
  }

  /** Returns when the next task is due, or {@code MAX_VALUE} if there is none. */
  long nextDue() {
    return timers.isEmpty() ? Long.MAX_VALUE : timers.first().due();
  }

  void runDue(long time) {
    now = time;
    while (nextDue() <= now) {
      Timer first = timers.first();
      timers.remove(first);
      first.task().run();
    }
  }
}
