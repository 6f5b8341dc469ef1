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
  /** A trial lasts this many times the patience. */
  private static final int TRIAL = 10;

  private final List<ReplicaId> replicas;
  private final int size;
  private final long patience;

  /** How many slots each acceptor has helped to choose in the last trial. */
  private final TreeMap<ReplicaId, Integer> helped = new TreeMap<>();

  /** Silent replicas, or the quorum that was too slow. Others with the same count go first. */
  private List<ReplicaId> suspects = List.of();

  /** Empty until it is needed. */
  private List<ReplicaId> quorum = List.of();

  private long trialUntil = Long.MIN_VALUE;

  /**
   * @param size acceptors in a quorum
   * @param patience a quorum may take this long, in ms; 0: all acceptors are always asked
   */
  QuorumSelector(List<ReplicaId> replicas, int size, long patience) {
    this.replicas = replicas;
    this.size = size;
    this.patience = patience;
  }

  /**
   * A ballot begins. Its quorum has as few of these replicas as it can. Otherwise the first slot of
   * a new leader may wait for the dead one.
   */
  void avoid(List<ReplicaId> silent) {
    suspects = silent;
    helped.clear();
    quorum = List.of();
  }

  /** The acceptors that are asked now. */
  List<ReplicaId> quorum(ReplicaId leader, long now) {
    if (patience == 0 || now < trialUntil) {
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
        Comparator.comparing((ReplicaId acceptor) -> -helped.getOrDefault(acceptor, 0))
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

  /** Whether a question that left at that time, and has no quorum yet, is overdue. */
  boolean isOverdue(long sentAt, long now) {
    return patience > 0 && now >= trialUntil && now - sentAt >= patience;
  }

  /** The quorum may be too slow: begins a trial. */
  void selectAll(ReplicaId leader, long now) {
    suspects = quorum(leader, now);
    helped.clear();
    trialUntil = now + TRIAL * patience;
  }

  /**
   * These acceptors have accepted a slot, in this order. They are more than a quorum if the
   * leader's own acceptor was slow, so only the first ones count.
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
