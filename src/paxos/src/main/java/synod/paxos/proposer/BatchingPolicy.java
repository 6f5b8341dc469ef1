package synod.paxos.proposer;

import synod.paxos.Batch;
import synod.paxos.Message;
import synod.paxos.Outbox;

/**
 * Decides how long commands are collected into a batch while slots are open. A lone command never
 * waits, and neither does a full batch. No slot follows a large one that is open: it would wait for
 * that one anyway.
 *
 * <ul>
 *   <li>With a near quorum ({@link NetworkDelay}) the processor is the limit, and a slot costs all
 *       replicas the same whatever its size. So another slot is opened only for as many bytes as
 *       the largest open one holds. A few commands share a slot, and many fill the window.
 *   <li>With a distant quorum the slots of the window are spread evenly over the round trip.
 *       Otherwise the first commands of a burst would take all of them, and the rest would wait for
 *       a whole round trip. An {@link Message.Alarm} ends the pause, since a tick is too late. A
 *       batch grows to an equal share of all open and waiting bytes, so the window holds as many as
 *       the path needs.
 * </ul>
 */
final class BatchingPolicy {
  private final ProposerSettings.Sizes sizes;
  private final NetworkDelay delay;

  /** The time of the last proposal, by {@link NetworkDelay#now}. */
  private long lastProposal;

  private boolean hasAlarm;

  BatchingPolicy(ProposerSettings.Sizes sizes, NetworkDelay delay) {
    this.sizes = sizes;
    this.delay = delay;
  }

  /** Records the time of a proposal, and forgets any earlier alarm, which may have been lost. */
  void proposed(long time) {
    lastProposal = time;
    hasAlarm = false;
  }

  void alarmRang() {
    hasAlarm = false;
  }

  /** Whether this many bytes of commands should get a slot now. If not, it may set an alarm. */
  boolean isOver(int bytes, Window window, Outbox out) {
    if (window.openSlots() == 0) {
      return true;
    }
    int largest = window.largestOpen();
    if (Batch.isLarge(largest)) {
      return false;
    }
    if (bytes >= maxBytes(bytes, window)) {
      return true;
    }
    return delay.isDistant() ? hasPaused(out) : bytes >= largest;
  }

  /** The size of a full batch, while so many bytes of commands wait. */
  int maxBytes(int waiting, Window window) {
    long share = delay.isDistant() ? (window.openBytes() + waiting) / sizes.window() : 0;
    return (int) Math.max(sizes.batchBytes(), Math.min(share, sizes.distantBatchBytes()));
  }

  private boolean hasPaused(Outbox out) {
    long pause = (delay.roundTripMs() + sizes.window() - 1) / sizes.window();
    long left = lastProposal + pause - delay.now();
    if (left > 0 && !hasAlarm) {
      hasAlarm = true;
      out.sendSelf(new Message.Alarm(left));
    }
    return left <= 0;
  }
}
