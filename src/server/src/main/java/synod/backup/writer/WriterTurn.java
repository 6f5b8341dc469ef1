package synod.backup.writer;

/**
 * Decides when a replica that only watches the folder begins to write. That is when the folder
 * lacks slots that the replica has applied, and no other replica seems to add them.
 */
final class WriterTurn {
  /** A writer adds a slot within a pass of one second. */
  static final long TIMEOUT_MS = 2_000;

  /** Replicas take over one after the other, so that one of them is enough. */
  static final long PER_RANK_MS = 1_000;

  private static final int MAX_RANKS = 5;

  /** A replica that would leave a gap first waits for all that would not. */
  static final long BEFORE_GAP_MS = (MAX_RANKS + 1) * PER_RANK_MS;

  /** A writer that is so far behind loses its turn, although it makes progress. */
  static final long MAX_LAG_MS = 30_000;

  private long lastEnd = -1;
  private long stillSince;

  /** A slot that the folder has lacked since {@link #wantedSince}. */
  private long wanted;

  private long wantedSince;

  /**
   * The state of the folder and of the replica in one pass.
   *
   * @param end the last slot in the log of the folder; 0 if it has none
   * @param leavesGap whether the replica lacks the slot after that
   */
  record View(long end, long applied, boolean leavesGap, int rank) {}

  boolean hasCome(View view, long now) {
    if (view.end() != lastEnd || view.end() >= view.applied()) {
      lastEnd = view.end() >= view.applied() ? -1 : view.end();
      stillSince = now;
    }
    if (view.end() >= wanted) {
      wanted = view.applied();
      wantedSince = now;
    }
    long wait = Math.min(view.rank(), MAX_RANKS) * PER_RANK_MS;
    if (view.end() > 0) {
      wait += TIMEOUT_MS + (view.leavesGap() ? BEFORE_GAP_MS : 0);
    }
    return view.end() < view.applied()
        && (now - stillSince >= wait || now - wantedSince >= MAX_LAG_MS + wait);
  }
}
