package synod.paxos.proposer;

import java.util.Optional;
import synod.base.Bytes;
import synod.paxos.Ballot;
import synod.paxos.Batch;
import synod.paxos.Epoch;
import synod.paxos.Event;
import synod.paxos.Outbox;
import synod.paxos.Run;
import synod.paxos.time.LogClock;
import synod.paxos.time.TimeOfDay;

/**
 * Makes the batches of a leader, and gives them their level, their times and their {@link Run}.
 *
 * <ol>
 *   <li>A run opens only when this replica has applied all slots before it. The opening adds the
 *       time since then, which no earlier slot can have counted: see {@link
 *       synod.paxos.time.LogTime}.
 *   <li>No clock counts while all replicas are down. The opening adds that time if the wall clocks
 *       prove it. It does not count against locks: see {@link synod.paxos.time.LogTime#downtimeOf}.
 *   <li>A batch is stamped after all of its commands have arrived, by the clock. The last tick may
 *       lie before a stall, and a key would then end before its time to live is over.
 * </ol>
 *
 * <p>If downtime counts, an opening adds max(M, W - 4 s). M is the time since the last slot by the
 * monotonic clock, and W is that time by the wall clocks.
 *
 * <p>A leader change pauses the time of the log. The pause begins at the last stamp that set the
 * time, and ends when the new leader has applied the slot with that stamp.
 */
final class Stamper {
  /**
   * Subtracted from a measured interval, because readings in whole ms can overstate it by almost 1
   * ms.
   */
  private static final long ROUNDING_MS = 1;

  private final ProposerSettings settings;
  private final LogClock clock;
  private int level;
  private Run run = Run.NONE;

  Stamper(ProposerSettings settings, LogClock clock) {
    this.settings = settings;
    this.clock = clock;
  }

  /**
   * Returns a no-op without a timestamp, to fill a gap: a slot that no promise has reported. It
   * keeps the level, so that the adopted batches after it are applied by the rules of their time.
   *
   * @param adopted an adopted batch after the gap. If the local log is empty, the no-op has the
   *     level of this batch
   */
  Batch gap(Batch adopted) {
    int reached = clock.last().level();
    int ofGap = reached == 0 ? adopted.level() : reached;
    return new Batch(ofGap, 0, TimeOfDay.UNKNOWN, Run.NONE, Bytes.EMPTY);
  }

  /**
   * Opens the ballot's {@link Run} in this slot: starts the clock from which its batches are
   * stamped, and returns its first batch, a no-op. Returns empty, and opens nothing, until this
   * replica has applied all earlier slots. The learner then sends the leader an alarm.
   */
  Optional<Batch> open(Ballot ballot, long slot, Outbox out) {
    return clock.await(slot - 1).map(before -> open(ballot, before, out));
  }

  private Batch open(Ballot ballot, LogClock.Applied before, Outbox out) {
    level = settings.stamps().levels().after(before.level());
    long today = clock.timeOfDay().now();
    long byDay = clock.timeOfDay().passedBetween(before.time().timeOfDay(), today);
    long now = clock.source().elapsed();
    long passed = now - before.at();
    if (byDay > passed) {
      boolean counts = settings.stamps().countsDowntime();
      out.emit(new Event.Downtime(byDay - passed, counts));
      passed = counts ? byDay : passed;
    }
    long time = clock.open(ballot, before.time().time() + Math.max(0, passed - ROUNDING_MS), now);
    run = new Run(ballot, false);
    // Later readings of the clocks could hide the downtime from LogTime.downtimeOf.
    return new Batch(level, time, today, new Run(ballot, true), Bytes.EMPTY);
  }

  Batch noOp() {
    return stamp(Bytes.EMPTY);
  }

  Batch stamp(Bytes commands) {
    return stamp(level, clock.timeOfDay().now(), commands);
  }

  /**
   * The batch that ends the current epoch, and may raise the level. It has no time of day: a
   * majority of the next members need not share a clock with one of the current members, so the two
   * may agree on times that lie years apart.
   */
  Batch change(Epoch next) {
    return stamp(Math.max(level, next.level()), TimeOfDay.UNKNOWN, next.encode());
  }

  private Batch stamp(int at, long timeOfDay, Bytes commands) {
    return new Batch(at, clock.timeOfRun(), timeOfDay, run, commands);
  }

  /** Returns the log time for a read index. */
  long timeOfRead() {
    return clock.timeOfRun();
  }
}
