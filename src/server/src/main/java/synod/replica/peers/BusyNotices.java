package synod.replica.peers;

import java.util.function.LongSupplier;
import synod.store.KvStateMachine;

/**
 * Decides when a replica says that it is busy: when the state machine expects a long slot, and
 * whenever a slot has worked for {@link #INTERVAL_MS}. Counting script steps would not be enough.
 * Code that is not compiled yet takes fifty times as long for them on a busy machine, and the peers
 * wait only {@link LongSlots#TIMEOUT_MS} after each notice.
 */
public final class BusyNotices implements KvStateMachine.ApplyListener {
  static final long INTERVAL_MS = 100;

  private final LongSupplier clock;
  private final Runnable notice;
  private long since;

  /**
   * {@code clock} tells the elapsed time in ms. {@code notice} reports that the replica is busy,
   * and is called while the slot is still being applied.
   */
  public BusyNotices(LongSupplier clock, Runnable notice) {
    this.clock = clock;
    this.notice = notice;
  }

  @Override
  public void takesLong() {
    since = clock.getAsLong();
    notice.run();
  }

  @Override
  public void works(boolean isFirst) {
    if (isFirst) {
      since = clock.getAsLong();
    } else if (clock.getAsLong() - since >= INTERVAL_MS) {
      takesLong();
    }
  }

  @Override
  public void skipped() {}
}
