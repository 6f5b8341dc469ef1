package synod.client.core;

import java.util.NavigableSet;
import java.util.TreeSet;

/** The time of the present step, and the tasks that are due later. */
final class Timers {
  static final long MILLISECOND = 1_000_000;
  static final long SECOND = 1000 * MILLISECOND;

  /** A longer delay would overflow the clock. This one has over a hundred years. */
  private static final long MAX_DELAY = Long.MAX_VALUE / 2;

  private final NavigableSet<Timer> running = new TreeSet<>();
  private Moment now = new Moment(0, 0, 0);
  private long starts;

  /** Runs its task once after each start, unless it is stopped or started again before. */
  final class Timer implements Comparable<Timer> {
    private final Runnable task;
    private long due;
    private long order;

    private Timer(Runnable task) {
      this.task = task;
    }

    void start(long delay) {
      stop();
      due = now() + delay;
      order = ++starts;
      running.add(this);
    }

    /** Moves a running timer forward, and never back. */
    void shortenTo(long delay) {
      start(Math.min(delay, due - now()));
    }

    void stop() {
      running.remove(this);
    }

    @Override
    public int compareTo(Timer other) {
      return due == other.due ? Long.compare(order, other.order) : Long.compare(due, other.due);
    }
  }

  /** Makes a delay of the application safe for a timer. */
  static long bounded(long delay) {
    return Math.max(0, Math.min(delay, MAX_DELAY));
  }

  Timer timer(Runnable task) {
    return new Timer(task);
  }

  void after(long delay, Runnable task) {
    timer(task).start(delay);
  }

  /** See {@link Moment#monotonic}. */
  long now() {
    return now.monotonic();
  }

  /** See {@link Moment#elapsed}. */
  long elapsed() {
    return now.elapsed();
  }

  /** Returns whether the time has leapt since the last step. */
  boolean advanceTo(Moment next) {
    boolean hasLeapt = next.leaps() != now.leaps();
    now = next;
    return hasLeapt;
  }

  void runDue() {
    while (nextDue() <= now()) {
      Timer first = running.first();
      first.stop();
      first.task.run();
    }
  }

  long nextDue() {
    return running.isEmpty() ? Long.MAX_VALUE : running.first().due;
  }

  void stopAll() {
    running.clear();
  }
}
