package synod.client.core;

import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;

/**
 * Tracks until when a connection or a copy of keys counts as current: for {@link #MAX_AGE} after
 * the sending of the last request that has confirmed it.
 *
 * <p>The listener gets that {@link Moment#elapsed} time whenever it changes, and again when it has
 * passed. Its first call comes with the first confirmation, or after {@link #MAX_AGE} without one.
 */
public final class Freshness {
  /** The time between two probes, and twice the default suspect timeout for an election. */
  private static final long MAX_AGE = 3 * Timers.SECOND;

  private final ClientCore core;
  private final BooleanSupplier isUpToDate;
  private final LongConsumer listener;
  private final Timers.Timer lapse;
  private long until = Long.MIN_VALUE;

  /** {@code isUpToDate}: whether the owner has passed on all that the connection has brought. */
  Freshness(ClientCore core, BooleanSupplier isUpToDate, LongConsumer listener) {
    this.core = core;
    this.isUpToDate = isUpToDate;
    this.listener = listener;
    this.lapse = core.timers.timer(this::report);
    lapse.start(MAX_AGE);
  }

  void probed(long sentAt) {
    if (isUpToDate.getAsBoolean()) {
      confirm(sentAt);
    }
  }

  void confirm(long sentAt) {
    until = Math.max(until, sentAt + MAX_AGE);
    report();
  }

  void report() {
    if (core.timers.elapsed() < until) {
      lapse.start(until - core.timers.elapsed());
    }
    listener.accept(until);
  }

  public void close() {
    core.probes.remove(this);
    lapse.stop();
    until = Long.MIN_VALUE;
    report();
  }
}
