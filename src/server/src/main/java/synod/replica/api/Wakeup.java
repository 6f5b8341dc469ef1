package synod.replica.api;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import synod.diagnostics.Subscription;

/**
 * The first ticks after a pause of the event loop. Clients may have given up during the pause, and
 * written newer values elsewhere. So writes wait until the server has read its sockets, and knows
 * which clients have left. Only the event loop uses it, and times are those of its clock.
 */
public final class Wakeup {
  /** The loop reads its sockets between two ticks, and accepts a socket before it reads it. */
  private static final int QUIET_TICKS = 3;

  /** Neither clients nor further pauses can delay the writes beyond this. */
  private static final int MAX_TICKS = 10;

  private final long minPauseNanos;
  private final List<Runnable> followers = new CopyOnWriteArrayList<>();
  private boolean hasTicked;
  private long tickedAt;
  private int ticks;
  private int ticksLeft;

  /** {@code minPause}: a longer gap between two ticks is a pause. */
  public Wakeup(Duration minPause) {
    this.minPauseNanos = minPause.toNanos();
  }

  /** Also true before the first tick after a pause, since the loop may serve sockets first. */
  public boolean isInProgress(long now) {
    return ticksLeft > 0 || followsPause(now);
  }

  private boolean followsPause(long now) {
    return hasTicked && now - tickedAt > minPauseNanos;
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
    int wanted = followsPause(now) ? QUIET_TICKS : Math.max(0, ticksLeft - 1);
    ticksLeft = Math.min(wanted, MAX_TICKS - ticks);
    hasTicked = true;
    tickedAt = now;
    if (wasInProgress != isInProgress(now)) {
      followers.forEach(Runnable::run);
    }
  }
}
