package synod.replica;

import java.util.List;
import java.util.concurrent.TimeUnit;
import synod.store.StoreReader;
import synod.store.held.StoredPops.Holding;

/**
 * Delays the shutdown of a replica while blocking pops are in progress. If all replicas stop at
 * once, the one with the workers still needs a quorum for its last delivery report. Without that
 * report, its last jobs would be delivered again.
 */
final class LastReports {
  /**
   * The interval between checks. It exceeds the time that a slot takes to reach a replica outside
   * the quorum.
   */
  private static final long QUIET_MS = 100;

  /** Limits the wait, because the pops never cease if the other replicas keep running. */
  private static final int MAX_CHECKS = 20;

  private LastReports() {}

  /**
   * Blocks until no blocking pop awaits its delivery report, and the held pops have not changed for
   * {@link #QUIET_MS}. It waits for two seconds at most.
   */
  static void await(StoreReader state) {
    try {
      for (int looks = 0; looks < MAX_CHECKS; looks++) {
        List<Holding> before = state.holdings();
        TimeUnit.MILLISECONDS.sleep(QUIET_MS);
        if (state.heldPops() == 0 && state.holdings().equals(before)) {
          return;
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
