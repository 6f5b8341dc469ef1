package synod.replica.api;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.LongSupplier;
import synod.diagnostics.Subscription;

/**
 * The first ticks after a pause of the event loop. Clients may have given up during the pause, and
 * written newer values elsewhere. So writes wait until the server has read its sockets, and knows
 * which clients have left. Only the event loop uses it, and times are those of its clock.
 *
 * <p>Work is no pause, however long it delays the next tick. A long slot {@linkplain #works
 * reports} its progress, and other work shows in the processor time of the loop.
 */
public final class Wakeup {
  /** The loop reads its sockets between two ticks, and accepts a socket before it reads it. */
  private static final int QUIET_TICKS = 3;

  /** Neither clients nor further pauses can delay the writes beyond this. */
  private static final int MAX_TICKS = 10;

  /** A loop that gets less than this part of a processor stands still. */
  private static final int MIN_SHARE_DIVISOR = 10;

  private final long minPauseNanos;
  private final LongSupplier cpuNanos;
  private final List<Runnable> followers = new CopyOnWriteArrayList<>();
  private boolean hasTicked;
  private long tickedAt;
  private long ranAt;
  private long cpuNanosThen;
  private boolean hasPaused;
  private int ticks;
  private int ticksLeft;

  /**
   * {@code minPause}: a shorter gap is no pause. {@code cpuNanos}: the processor time of the loop.
   */
  public Wakeup(Duration minPause, LongSupplier cpuNanos) {
    this.cpuNanos = cpuNanos;
    this.minPauseNanos = minPause.toNanos();
  }

  /** Also true before the first tick after a pause, since the loop may serve sockets first. */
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

  /** The loop runs, although it cannot tick. A pause before this moment still counts. */
  public void works(long now) {
    hasPaused = followsPause(now);
    ranAt = now;
    cpuNanosThen = cpuNanos.getAsLong();
  }

  /** Input that may stem from the pause was read at this time, and more may follow. */
  public void extend(long readAt) {
    if (ticksLeft > 0 && readAt - tickedAt >= 0) {
      ticksLeft = QUIET_TICKS;
    }
  }

  /** The follower runs at the first and at the last tick of each wake-up. */
  public Subscription follow(Runnable follower) {
    followers.add(follower);
    return () -> followers.remove(follower);
  }

  /** Precedes each tick of the roles. */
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
      followers.forEach(Runnable::run);
    }
  }
}
