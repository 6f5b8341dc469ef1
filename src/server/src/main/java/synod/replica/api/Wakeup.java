package synod.replica.api;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.LongSupplier;
import synod.diagnostics.Subscription;

/**
 * Tracks the wake-up period: the first ticks after the event loop was paused. Clients may have
 * given up during the pause, and written newer values elsewhere. So writes wait until the server
 * has read its sockets, and knows which clients have left. Only the event loop uses it, and times
 * are those of its clock.
 *
 * <p>A busy loop does not count as paused, however long it delays the next tick. A long slot
 * {@linkplain #works reports} its progress, and other work shows in the processor time of the loop.
 */
public final class Wakeup {
  /**
   * The wake-up lasts this many ticks. The loop polls its sockets between ticks, and needs one poll
   * to accept a connection and another to read it.
   */
  private static final int QUIET_TICKS = 3;

  /**
   * A wake-up lasts at most this many ticks, so neither clients nor further pauses can delay the
   * writes any longer.
   */
  private static final int MAX_TICKS = 10;

  /**
   * The loop counts as paused if its processor time is below the elapsed time divided by this
   * number.
   */
  private static final int MIN_SHARE_DIVISOR = 10;

  private final long minPauseNanos;
  private final LongSupplier cpuNanos;
  private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
  private boolean hasTicked;
  private long tickedAt;
  private long ranAt;
  private long cpuNanosThen;
  private boolean hasPaused;
  private int ticks;
  private int ticksLeft;

  /**
   * Only a gap above {@code minPause} counts as a pause. {@code cpuNanos} reads the loop's
   * processor time.
   */
  public Wakeup(Duration minPause, LongSupplier cpuNanos) {
    this.cpuNanos = cpuNanos;
    this.minPauseNanos = minPause.toNanos();
  }

  /**
   * Returns whether the wake-up is in progress. That is also true before the first tick after a
   * pause, since the loop may serve sockets first.
   */
  public boolean isInProgress(long now) {
    return ticksLeft > 0 || followsPause(now);
  }

  private boolean followsPause(long now) {
    hasPaused = hasPaused || (hasTicked && hasStoodStill(now - ranAt));
    return hasPaused;
  }

  private boolean hasStoodStill(long gap) {
    return gap > minPauseNanos && cpuNanos.getAsLong() - cpuNanosThen < gap / MIN_SHARE_DIVISOR;
  }

  /**
   * Records that the loop is running, although it is too busy to tick. An earlier pause still
   * counts.
   */
  public void works(long now) {
    hasPaused = followsPause(now);
    ranAt = now;
    cpuNanosThen = cpuNanos.getAsLong();
  }

  /**
   * Extends a wake-up in progress if {@code readAt}, the time at which a connection was read, is
   * not before the last tick. That input may have been sent during the pause, and more may follow.
   */
  public void extend(long readAt) {
    if (ticksLeft > 0 && readAt - tickedAt >= 0) {
      ticksLeft = QUIET_TICKS;
    }
  }

  /** Calls the listener at the first and the last tick of each wake-up. */
  public Subscription follow(Runnable listener) {
    listeners.add(listener);
    return () -> listeners.remove(listener);
  }

  /** Advances the wake-up. It must be called before each tick of the roles. */
  public void tick(long now) {
    boolean wasInProgress = ticksLeft > 0;
    ticks = wasInProgress ? ticks + 1 : 0;
    works(now);
    int wanted = hasPaused ? QUIET_TICKS : Math.max(0, ticksLeft - 1);
    ticksLeft = Math.min(wanted, MAX_TICKS - ticks);
    hasPaused = false;
    hasTicked = true;
    tickedAt = now;
    if (wasInProgress != isInProgress(now)) {
      listeners.forEach(Runnable::run);
    }
  }
}
