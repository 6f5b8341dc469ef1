package synod.paxos.time;

import synod.base.Level;
import synod.paxos.Ballot;
import synod.paxos.Batch;
import synod.paxos.Run;

/**
 * The time of the log after a slot. It is a part of the replicated state, and keys expire by it.
 *
 * <p>Each leader stamps by its own monotonic clock, and Multi-Paxos can choose a batch after slots
 * that its stamper never saw. The time of such a <em>stray</em> batch may be far ahead. So only an
 * unbroken {@link Run} advances the time, and no key expires early ({@code Time.tla}):
 *
 * <ol>
 *   <li>A gap or a stray adds no time.
 *   <li>An opening adds time that was measured after the slot before it was applied ({@code
 *       Stamper}), and so after every earlier batch was stamped.
 *   <li>Any other batch that counts directly follows one of its own run, and adds the time since
 *       that stamp.
 *   <li>So the steps after slot i measure disjoint intervals, all after i was stamped.
 *   <li>A key of slot i expires only when these steps exceed its time to live.
 * </ol>
 *
 * <p>Step 2 trusts the wall clocks if the opening counts downtime. Locks do not: the state
 * postpones them by {@link #downtimeOf}.
 *
 * @param time ms that have passed since the log began; it never falls
 * @param timeOfDay ms since 1970 at that time, or {@link TimeOfDay#UNKNOWN}
 * @param keeper the stamper of the unbroken run that ends in this slot, or {@link Ballot#NONE}
 */
public record LogTime(long time, long timeOfDay, Ballot keeper) {
  /** The log time before the first slot. */
  public static final LogTime ZERO = new LogTime(0, TimeOfDay.UNKNOWN, Ballot.NONE);

  /**
   * Returns the log time that results from applying {@code batch} in the next slot.
   *
   * @param level the log's level before that slot. Below {@code Level.RUNS}, a batch advances the
   *     time even if it belongs to no run
   */
  public LogTime after(Batch batch, int level) {
    if (counts(batch)) {
      return new LogTime(Math.max(time, batch.time()), batch.timeOfDay(), batch.run().stamper());
    }
    if (level < Level.RUNS) {
      return batch.time() < time ? this : new LogTime(batch.time(), batch.timeOfDay(), Ballot.NONE);
    }
    return new LogTime(time, batch.noOp() ? timeOfDay : dayAfterStray(batch), Ballot.NONE);
  }

  /**
   * Returns whether the batch's timestamp counts: the batch either opens a {@link Run}, or
   * continues the unbroken run of the previous slot.
   */
  public boolean counts(Batch batch) {
    Run run = batch.run();
    return run.opens() || (!keeper.equals(Ballot.NONE) && keeper.equals(run.stamper()));
  }

  /**
   * Returns the ms that the batch adds in the next slot if they may come from wall clocks, or else
   * 0. An opening that counts downtime adds less than the difference of the times of day minus
   * {@link TimeOfDay#MARGIN_MS}: see {@code Stamper}. Any other opening that adds so little has
   * missed a part of an outage too.
   */
  public long downtimeOf(Batch batch) {
    long step = Math.max(0, batch.time() - time);
    boolean hasDays = timeOfDay != TimeOfDay.UNKNOWN && batch.timeOfDay() != TimeOfDay.UNKNOWN;
    boolean isDowntime =
        batch.run().opens()
            && hasDays
            && step < batch.timeOfDay() - timeOfDay - TimeOfDay.MARGIN_MS;
    return isDowntime ? step : 0;
  }

  /**
   * Returns the log's time of day after a stray batch. The next run may count downtime from there,
   * so it must not lie before the stray's commands were sent.
   */
  private long dayAfterStray(Batch stray) {
    return timeOfDay == TimeOfDay.UNKNOWN || stray.timeOfDay() == TimeOfDay.UNKNOWN
        ? TimeOfDay.UNKNOWN
        : Math.max(timeOfDay, stray.timeOfDay());
  }
}
