package synod.paxos.proposer;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import synod.paxos.ReplicaId;

/**
 * Selects the acceptors that a leader asks to accept: a bare quorum, itself included. The other
 * replicas receive the batches too, since they have to learn them. They do not accept them, and no
 * answer waits for their disks. This spares two of five replicas most of their work for a slot.
 *
 * <p>The first quorum is the leader and the replicas after it. When a quorum is too slow, or has
 * been distant for long, there is a <em>trial</em>: all acceptors are asked for a while. Those that
 * were most often among the first to accept are the next quorum. After a trial without a chosen
 * slot, the quorum stays.
 *
 * <p>Source: "thrifty" operation, There Is More Consensus in Egalitarian Parliaments (SOSP 2013),
 * 6.
 */
final class QuorumSelector {
  /** A trial lasts this many times {@link #timeoutMs}. */
  private static final int TRIAL = 10;

  private final List<ReplicaId> replicas;
  private final int size;
  private final long timeoutMs;

  /** How many slots each acceptor has helped to choose in the last trial. */
  private final TreeMap<ReplicaId, Integer> helped = new TreeMap<>();

  /** The silent replicas, or the quorum that was too slow. They lose ties in the next selection. */
  private List<ReplicaId> suspects = List.of();

  /** The selected quorum. It is computed lazily, and is empty until then. */
  private List<ReplicaId> quorum = List.of();

  private long trialUntil = Long.MIN_VALUE;

  /**
   * Creates a selector among these voters.
   *
   * @param size the number of acceptors in a quorum
   * @param timeoutMs how long a quorum may take to answer; with 0, all acceptors are always asked
   */
  QuorumSelector(List<ReplicaId> replicas, int size, long timeoutMs) {
    this.replicas = replicas;
    this.size = size;
    this.timeoutMs = timeoutMs;
  }

  /**
   * Makes the quorum of a new ballot avoid these replicas where possible. Otherwise the first slot
   * of a new leader might wait for the dead one.
   */
  void avoid(List<ReplicaId> silent) {
    suspects = silent;
    helped.clear();
    quorum = List.of();
  }

  /**
   * Returns the acceptors that the leader should ask now: the selected quorum, or all acceptors
   * during a trial or if the timeout is 0.
   */
  List<ReplicaId> quorum(ReplicaId leader, long now) {
    if (timeoutMs == 0 || now < trialUntil) {
      return replicas;
    }
    if (quorum.isEmpty()) {
      quorum = fastest(leader);
    }
    return quorum;
  }

  private List<ReplicaId> fastest(ReplicaId leader) {
    int own = replicas.indexOf(leader);
    List<ReplicaId> ranking = new ArrayList<>(replicas.subList(own + 1, replicas.size()));
    ranking.addAll(replicas.subList(0, Math.max(0, own)));
    ranking.sort(
        Comparator.comparingInt((ReplicaId acceptor) -> -helped.getOrDefault(acceptor, 0))
            .thenComparing(suspects::contains));
    ranking.add(0, leader);
    return List.copyOf(ranking.subList(0, size));
  }

  /** The replicas outside the {@link #quorum}. */
  List<ReplicaId> others(ReplicaId leader, long now) {
    List<ReplicaId> others = new ArrayList<>(replicas);
    others.removeAll(quorum(leader, now));
    return others;
  }

  /**
   * Returns whether a request that was sent at {@code sentAt}, and has no quorum yet, has timed
   * out.
   */
  boolean isOverdue(long sentAt, long now) {
    return timeoutMs > 0 && now >= trialUntil && now - sentAt >= timeoutMs;
  }

  /**
   * Begins a trial, during which all acceptors are asked, because the current quorum may be too
   * slow.
   */
  void selectAll(ReplicaId leader, long now) {
    suspects = quorum(leader, now);
    helped.clear();
    trialUntil = now + TRIAL * timeoutMs;
  }

  /**
   * During a trial, credits the acceptors that were the first to accept a chosen slot. Those with
   * the most credits form the next quorum. {@code acceptors} is in the order of their answers. It
   * holds more than a quorum if the leader's own acceptor was slow, so only the first {@code size -
   * 1} other than the leader are credited.
   */
  void chosenBy(ReplicaId leader, List<ReplicaId> acceptors, long now) {
    if (now < trialUntil) {
      acceptors.stream()
          .filter(acceptor -> !acceptor.equals(leader))
          .limit(size - 1L)
          .forEach(acceptor -> helped.merge(acceptor, 1, Integer::sum));
      quorum = List.of();
    }
  }
}
