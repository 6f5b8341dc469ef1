package synod.paxos;

import java.util.ArrayList;
import java.util.List;

/**
 * Selects the acceptors that a leader asks to accept: a bare quorum, itself included. The other
 * replicas receive the batches too, since they have to learn them. They do not accept them, and no
 * answer waits for their disks. This spares two of five replicas most of their work for a slot.
 *
 * <p>When the quorum is too slow, all acceptors are asked for a while, and then another quorum is.
 *
 * <p>Source: "thrifty" operation, There Is More Consensus in Egalitarian Parliaments (SOSP 2013),
 * 6.
 */
final class QuorumSelector {
  /** All acceptors are asked for this many times the patience. */
  private static final int TIMES = 100;

  private final List<ReplicaId> replicas;
  private final int size;
  private final long patience;
  private List<ReplicaId> avoided = List.of();
  private int turn;
  private long allUntil = Long.MIN_VALUE;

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
   * Leaves these replicas out until a quorum is too slow, if the others are enough. Otherwise the
   * first slot of a new leader may wait for the dead one.
   */
  void avoid(List<ReplicaId> silent) {
    List<ReplicaId> acceptors = replicas.stream().filter(silent::contains).toList();
    avoided = replicas.size() - acceptors.size() >= size ? acceptors : List.of();
  }

  /** The acceptors that are asked now. */
  List<ReplicaId> quorum(ReplicaId leader, long now) {
    if (patience == 0 || now < allUntil) {
      return replicas;
    }
    List<ReplicaId> quorum = new ArrayList<>(List.of(leader));
    int first = replicas.indexOf(leader) + turn;
    for (int i = 1; quorum.size() < size; i++) {
      ReplicaId next = replicas.get((first + i) % replicas.size());
      if (!next.equals(leader) && !avoided.contains(next)) {
        quorum.add(next);
      }
    }
    return quorum;
  }

  /** The replicas outside the {@link #quorum}. */
  List<ReplicaId> others(ReplicaId leader, long now) {
    List<ReplicaId> quorum = quorum(leader, now);
    return replicas.stream().filter(replica -> !quorum.contains(replica)).toList();
  }

  /** Whether a question that left at that time, and has no quorum yet, is overdue. */
  boolean isOverdue(long sentAt, long now) {
    return patience > 0 && now >= allUntil && now - sentAt >= patience;
  }

  /** The quorum was too slow: selects all acceptors for a while, and then the next quorum. */
  void selectAll(long now) {
    allUntil = now + TIMES * patience;
    avoided = List.of();
    turn = (turn + 1) % replicas.size();
  }
}
