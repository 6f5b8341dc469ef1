package synod.ring;

import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import synod.base.ClockRate;
import synod.paxos.Message;
import synod.paxos.ReplicaId;

/**
 * Finds the replicas whose monotonic clocks run faster or slower than this one by more than {@link
 * ClockRate#MAX_DRIFT}. It only listens to pings and pongs, and any thread may call it.
 *
 * <p>A ping carries a reading of its sender's clock, which is old by the ping's delay. In each
 * window of five seconds, only the ping with the least delay is kept. The window's shortest round
 * trip bounds the error of that reading. Two such readings are compared once they lie so far apart
 * that the error cannot change the verdict. A slow network therefore delays a verdict, and does not
 * falsify it.
 *
 * <p>A clock seems to jump when its process starts again. That spoils one comparison, so a report
 * needs three in a row.
 */
public final class ClockRates {
  private static final long WINDOW_MS = 5_000;
  private static final int IN_A_ROW = 3;

  /** The rounding error of a comparison, which reads each of the two clocks twice in whole ms. */
  private static final long ROUNDING_MS = 2;

  /** A silent peer is forgotten after this time, which exceeds twice the longest ping interval. */
  private static final long FORGET_MS = 125_000;

  private final Map<ReplicaId, Peer> peers = new TreeMap<>();

  /**
   * Records the clock reading of a peer's ping, or the round trip of its pong. Ignores other
   * messages, and negative times, which mark pings that have another purpose.
   *
   * @param now the current time in ms, by the clock whose readings this replica's pings carry
   */
  public synchronized void hear(ReplicaId from, Message message, long now) {
    if (message instanceof Message.Ping ping && ping.at() >= 0) {
      peers.computeIfAbsent(from, id -> new Peer(now)).pinged(new Reading(ping.at(), now));
    } else if (message instanceof Message.Pong pong && pong.at() >= 0 && pong.at() <= now) {
      peers.computeIfAbsent(from, id -> new Peer(now)).answered(now - pong.at());
    }
  }

  /**
   * Returns the replicas whose clocks drift from the local one by more than {@link
   * ClockRate#MAX_DRIFT}, each with its relative rate: 1.18 is 18 % faster than the local clock.
   */
  public synchronized SortedMap<ReplicaId, Double> apart(long now) {
    peers.values().removeIf(peer -> now - peer.windowFrom > FORGET_MS);
    SortedMap<ReplicaId, Double> apart = new TreeMap<>();
    peers.forEach((id, peer) -> peer.wrongRate.ifPresent(rate -> apart.put(id, rate)));
    return apart;
  }

  /** The sender's clock when a ping left, and this one when it arrived. */
  private record Reading(long theirs, long ours) {
    long lag() {
      return ours - theirs;
    }
  }

  /**
   * The reading with the least delay in a window of five seconds. {@code error} bounds that delay,
   * in ms.
   */
  private record Sample(Reading reading, long error) {}

  private static final class Peer {
    private long windowFrom;
    private Optional<Reading> best = Optional.empty();
    private long roundTrip = Long.MAX_VALUE;

    /** The sample that ended the last comparison, and begins the next one. */
    private Optional<Sample> last = Optional.empty();

    /**
     * The number of consecutive comparisons that found the peer's clock too fast (positive) or too
     * slow (negative).
     */
    private int row;

    private Optional<Double> wrongRate = Optional.empty();

    Peer(long now) {
      windowFrom = now;
    }

    void answered(long ms) {
      roundTrip = Math.min(roundTrip, ms);
    }

    void pinged(Reading reading) {
      Reading least = best.filter(old -> old.lag() < reading.lag()).orElse(reading);
      best = Optional.of(least);
      if (reading.ours() - windowFrom >= WINDOW_MS && roundTrip != Long.MAX_VALUE) {
        Sample sample = new Sample(least, roundTrip + ROUNDING_MS);
        if (last.isEmpty() || judge(last.get(), sample)) {
          last = Optional.of(sample);
        }
        windowFrom = reading.ours();
        best = Optional.empty();
        roundTrip = Long.MAX_VALUE;
      }
    }

    /**
     * Compares the rates of the peer's clock and the local one between two samples. Returns false
     * if the samples are too imprecise for a verdict.
     */
    private boolean judge(Sample from, Sample to) {
      double theirs = (double) to.reading().theirs() - from.reading().theirs();
      double ours = (double) to.reading().ours() - from.reading().ours();
      double shortest = ours - to.error();
      double longest = ours + from.error();
      double bound = 1 + ClockRate.MAX_DRIFT;
      if (theirs > bound * longest) {
        row = Math.max(row, 0) + 1;
      } else if (shortest > bound * theirs) {
        row = Math.min(row, 0) - 1;
      } else if (theirs <= bound * shortest && longest <= bound * theirs) {
        row = 0;
        wrongRate = Optional.empty();
      } else {
        return false;
      }
      if (Math.abs(row) >= IN_A_ROW) {
        wrongRate = Optional.of(theirs / ours);
      }
      return true;
    }
  }
}
