package synod.replica;

import java.util.List;
import java.util.concurrent.TimeUnit;
import synod.store.StoreReader;
import synod.store.held.StoredPops.Holding;

/**
 * Keeps a replica that stops in its quorum while blocking pops go on. If all replicas stop at once,
 * the one with the workers needs the others for its last report. Without that report its last jobs
 * would come again.
 */
final class LastReports {
  /** Longer than a slot takes to reach a replica outside the quorum. */
  private static final long QUIET_MS = 100;

  /** The pops never end if the other replicas keep running. */
  private static final int MAX_CHECKS = 20;

  private LastReports() {}

  /** Blocks until nothing is held and no pop has come for a moment, or for two seconds. */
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
