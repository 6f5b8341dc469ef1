package synod.backup;

import java.time.Instant;
import java.util.OptionalLong;
import synod.paxos.Batch;
import synod.store.tables.StateSummary;

/**
 * One slot of a backup directory.
 *
 * @param time the time of day on which a majority of the clocks agreed, or else the estimate of the
 *     writer. It steps back when the clocks are set back
 * @param checksum the {@link StateSummary#checksum} that the writer had after this slot. Only the
 *     last slot of a block can have one
 */
public record ChosenSlot(long slot, Instant time, Batch batch, OptionalLong checksum) {
  public RestorePoint point() {
    return new RestorePoint(slot, time);
  }

  /** The {@link StateSummary#chain} after this slot. */
  public long chainAfter(long chainBefore) {
    return chainAfter(slot, batch, chainBefore);
  }

  /** The {@link StateSummary#chain} after any slot. It depends on the log alone. */
  public static long chainAfter(long slot, Batch batch, long chainBefore) {
    var before = new StateSummary(slot - 1, chainBefore, 0, 0, 0, 0, 0, batch.level());
    return before.next(batch, 0, 0, 0).chain();
  }
}
