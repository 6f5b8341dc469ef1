package synod.ring;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import synod.paxos.Figures;
import synod.paxos.ReplicaId;
import synod.paxos.Slowness;
import synod.paxos.Slowness.Cause;

/**
 * Compares the leader with the other voters, by their {@link Figures}. A voter is <em>clearly
 * faster</em> if {@code delay >= 3 x time + 40 ms}.
 *
 * <ul>
 *   <li>The <em>delay</em> is what the leader's machine adds to a write: two syncs, the stalls of
 *       its process, and a retransmission timeout if it cannot form a quorum without a lossy link.
 *       Its own work and full links do not count, because they would follow the leadership.
 *       Distance does not count, because the operator has chosen it.
 *   <li>The <em>time</em> is all that a write would take if that voter led, with a quorum that does
 *       not include the present leader. Work and distance count here, and so does any loss.
 * </ul>
 *
 * <p>A write takes two syncs because it first waits for the one that is running.
 */
final class LeaderComparison {
  private static final int FACTOR = 3;
  private static final long MARGIN_MS = 40;

  /** The shortest retransmission timeout of Linux: {@code TCP_RTO_MIN} in its net/tcp.h. */
  private static final long RETRANSMISSION_MS = 200;

  private final Ring ring;
  private final Figures own;
  private final List<Figures.Loss> losses;

  /** {@code own}: the figures of the leader. */
  LeaderComparison(Ring ring, Figures own) {
    this.ring = ring;
    this.own = own;
    this.losses =
        own.peers().stream().filter(peer -> ring.has(peer.id())).map(Figures.Peer::loss).toList();
  }

  /** Returns whether the delay is so long that any voter could be clearly faster. */
  boolean mayBeSlow() {
    return own.isSettled() && delayMs() >= MARGIN_MS;
  }

  private long delayMs() {
    return diskMs(own) + stallMs(own) + (needsLossyLink() ? RETRANSMISSION_MS : 0);
  }

  private boolean needsLossyLink() {
    long sound = losses.stream().filter(loss -> !loss.isHigh()).count();
    return sound < losses.size() && sound < followersInQuorum();
  }

  private int followersInQuorum() {
    return ring.quorums().phase2() - 1;
  }

  /**
   * Returns the best of the clearly faster voters: by priority, then by time.
   *
   * @param others the figures of the followers that could lead or vote now
   */
  Optional<Slowness> compare(Map<ReplicaId, Figures> others) {
    return others.entrySet().stream()
        .flatMap(voter ->
            timeMs(voter.getKey(), voter.getValue(), others).stream()
                .filter(time -> (delayMs() - MARGIN_MS) / FACTOR >= time)
                .mapToObj(time -> slowness(voter.getKey(), time)))
        .max(
            Comparator.comparingInt((Slowness one) -> ring.priority(one.successor()))
                .thenComparingLong(one -> -one.successorMs())
                .thenComparing(Slowness::successor));
  }

  /** Returns empty if the voter reaches no quorum among the others. */
  private OptionalLong timeMs(ReplicaId id, Figures voter, Map<ReplicaId, Figures> others) {
    long[] votes =
        others.entrySet().stream()
            .flatMapToLong(other ->
                voter.peer(other.getKey()).stream()
                    .mapToLong(link -> voteMs(id, link, other.getValue())))
            .sorted()
            .limit(followersInQuorum())
            .toArray();
    if (votes.length < followersInQuorum()) {
      return OptionalLong.empty();
    }
    long lastVote = Math.max(diskMs(voter), votes.length == 0 ? 0 : votes[votes.length - 1]);
    return OptionalLong.of(Math.max(1, voter.loop().delayMicros() / 1_000 + lastVote));
  }

  /** Returns the time until the voter {@code id} has the vote of an acceptor. */
  private static long voteMs(ReplicaId id, Figures.Peer link, Figures acceptor) {
    boolean losesPackets =
        link.loss().perMille() > 0
            || acceptor.peer(id).filter(back -> back.loss().perMille() == 0).isEmpty();
    return link.roundTripMs()
        + diskMs(acceptor)
        + stallMs(acceptor)
        + (losesPackets ? RETRANSMISSION_MS : 0);
  }

  private static long diskMs(Figures figures) {
    return 2 * figures.syncMicros() / 1_000;
  }

  private static long stallMs(Figures figures) {
    return figures.loop().stallMicros() / 1_000;
  }

  /** A stall also prolongs the sync that it interrupts, so it is the cause if they are alike. */
  private Slowness slowness(ReplicaId successor, long time) {
    long syncMs = own.syncMicros() / 1_000;
    if (needsLossyLink() && Math.max(diskMs(own), stallMs(own)) < RETRANSMISSION_MS) {
      int perMille = losses.stream().mapToInt(Figures.Loss::perMille).max().orElseThrow();
      return new Slowness(Cause.LINKS, perMille / 10, delayMs(), successor, time);
    }
    return syncMs > stallMs(own)
        ? new Slowness(Cause.DISK, syncMs, delayMs(), successor, time)
        : new Slowness(Cause.PROCESSOR, stallMs(own), delayMs(), successor, time);
  }
}
