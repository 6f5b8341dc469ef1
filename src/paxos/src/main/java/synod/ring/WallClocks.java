package synod.ring;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import synod.paxos.Event;
import synod.paxos.Event.ClockState;
import synod.paxos.Outbox;
import synod.paxos.ReplicaId;
import synod.paxos.time.LogClock;
import synod.paxos.time.TimeOfDay;

/**
 * Compares the wall clocks of the voters that answer pings. If those of a majority agree, this
 * process takes their median for the time of day, and not its own wall clock.
 *
 * <pre>{@code
 * this replica        another
 *    |--- Ping -------->|
 *    |<-- Pong ---------|   with its time of day, which belongs to the middle of the round trip
 * }</pre>
 *
 * <p>Source: Cristian, Probabilistic Clock Synchronization, 1989, section 3.
 */
final class WallClocks {
  private static final long NO_DISPUTE = Long.MIN_VALUE;

  private final ReplicaId self;
  private final Ring ring;
  private final LogClock log;

  /** The time of day at each replica, minus {@link LogClock.Source#elapsed} here. */
  private final Map<ReplicaId, Long> offsets = new TreeMap<>();

  private ClockState told = ClockState.RIGHT;
  private long toldAhead;

  /**
   * The time since which no majority of the wall clocks has agreed, in ms of the monotonic clock.
   * It is {@link #NO_DISPUTE} while a majority agrees.
   */
  private long disputedSince = NO_DISPUTE;

  WallClocks(ReplicaId self, Ring ring, LogClock log) {
    this.self = self;
    this.ring = ring;
    this.log = log;
  }

  long timeOfDay() {
    return log.source().timeOfDay();
  }

  /**
   * Estimates a voter's wall clock from the {@code timeOfDay} in its answer to a ping that left at
   * {@code askedAt}. Ignores a slow answer.
   */
  void answered(ReplicaId by, long askedAt, long timeOfDay) {
    long now = log.source().elapsed();
    boolean tellsEnough = askedAt <= now && now - askedAt < TimeOfDay.TOLERANCE_MS;
    if (tellsEnough && timeOfDay != TimeOfDay.UNKNOWN && ring.has(by)) {
      offsets.put(by, timeOfDay - askedAt - (now - askedAt) / 2);
    }
  }

  /** Compares the clocks of the replicas within reach. */
  void compare(List<ReplicaId> reach, Outbox out) {
    if (timeOfDay() == TimeOfDay.UNKNOWN) {
      return;
    }
    long own = timeOfDay() - log.source().elapsed();
    if (ring.has(self)) {
      offsets.put(self, own);
    }
    offsets.keySet().retainAll(reach);
    if (ring.isMajority(offsets.size())) {
      judge(own, out);
    }
  }

  private void judge(long own, Outbox out) {
    List<Long> closest = closestMajority();
    int last = closest.size() - 1;
    if (closest.get(last) - closest.get(0) > TimeOfDay.TOLERANCE_MS) {
      log.timeOfDay().disputed(ring.replicas());
      dispute(out);
      return;
    }
    disputedSince = NO_DISPUTE;
    long agreed = closest.get(last / 2);
    log.timeOfDay().agreed(agreed, ring.replicas());
    long ahead = own - agreed;
    boolean wrong = Math.abs(ahead) > TimeOfDay.TOLERANCE_MS;
    tell(wrong ? ClockState.WRONG : ClockState.RIGHT, wrong ? ahead : 0, out);
  }

  /**
   * Reports that the clocks disagree, but only if that lasts. After a start they may seem to
   * disagree until all replicas have answered.
   */
  private void dispute(Outbox out) {
    long now = log.source().elapsed();
    if (disputedSince == NO_DISPUTE) {
      disputedSince = now;
    }
    if (now - disputedSince >= TimeOfDay.TOLERANCE_MS) {
      tell(ClockState.DISPUTED, 0, out);
    }
  }

  private List<Long> closestMajority() {
    List<Long> all = new ArrayList<>(offsets.values());
    Collections.sort(all);
    int size = ring.size() / 2 + 1;
    int best = 0;
    for (int i = 1; i + size <= all.size(); i++) {
      if (spread(all, i, size) < spread(all, best, size)) {
        best = i;
      }
    }
    return all.subList(best, best + size);
  }

  private static long spread(List<Long> sorted, int from, int size) {
    return sorted.get(from + size - 1) - sorted.get(from);
  }

  private void tell(ClockState state, long ahead, Outbox out) {
    boolean moved = Math.abs(ahead - toldAhead) > TimeOfDay.TOLERANCE_MS;
    if (state != told || moved) {
      told = state;
      toldAhead = ahead;
      out.emit(new Event.ClockCompared(state, ahead));
    }
  }
}
