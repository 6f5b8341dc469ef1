package synod.paxos.learner;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import synod.paxos.Ballot;
import synod.paxos.Message;
import synod.paxos.Quorums;
import synod.paxos.ReplicaId;

/**
 * Counts the acceptors of each slot at one ballot, the highest seen.
 *
 * <ol>
 *   <li>A count is a set of acceptors, so that a duplicated message counts once.
 *   <li>Acceptances at different ballots are never added up.
 *   <li>The leader's own acceptor is always one of them. Agreement does not need that. But a leader
 *       whose disk hangs then gets nothing chosen, and stands down.
 *   <li>At most {@code 2 * window} slots are counted: a leader has none open that is further behind
 *       its last.
 * </ol>
 */
final class AcceptanceCount {
  private final TreeMap<Long, Set<ReplicaId>> acceptors = new TreeMap<>();
  private final Quorums quorums;
  private final int window;
  private Ballot ballot = Ballot.NONE;

  AcceptanceCount(Quorums quorums, int window) {
    this.quorums = quorums;
    this.window = window;
  }

  /** Returns whether this acceptance completes the quorum of its slot. */
  boolean add(ReplicaId acceptor, Message.Accepted accepted) {
    if (accepted.ballot().isBelow(ballot)) {
      return false;
    }
    if (accepted.ballot().isAbove(ballot)) {
      ballot = accepted.ballot();
      acceptors.clear();
    }
    Set<ReplicaId> set = acceptors.computeIfAbsent(accepted.slot(), s -> new LinkedHashSet<>());
    boolean before = isEnough(set);
    set.add(acceptor);
    acceptors.headMap(acceptors.lastKey() - 2L * window, true).clear();
    return !before && isEnough(set) && acceptors.containsKey(accepted.slot());
  }

  /** The acceptors that have accepted the slot at the highest ballot seen, in order of arrival. */
  List<ReplicaId> acceptors(long slot) {
    return acceptors.containsKey(slot) ? List.copyOf(acceptors.get(slot)) : List.of();
  }

  private boolean isEnough(Set<ReplicaId> set) {
    return quorums.isPhase2(set) && set.contains(ballot.replica());
  }
}
