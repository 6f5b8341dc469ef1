package synod.paxos.learner;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import synod.paxos.Ballot;
import synod.paxos.Message;
import synod.paxos.Quorums;
import synod.paxos.ReplicaId;

/**
 * Counts the acceptors of each slot at one ballot, the highest seen.
 *
 * <ol>
 *   <li>An acceptor counts once for a slot, even if its message is duplicated.
 *   <li>Acceptances at different ballots are never added up.
 *   <li>The leader's own acceptor is always one of them. Agreement does not need that. But a leader
 *       whose disk hangs then gets nothing chosen, and stands down.
 *   <li>At most {@code 2 * window} slots are counted: a leader has none open that is further behind
 *       its last.
 * </ol>
 */
final class AcceptanceCount {
  private final SlotRing<List<ReplicaId>> acceptors;
  private final Quorums quorums;
  private final int capacity;
  private Ballot ballot = Ballot.NONE;
  private long lastSlot;

  AcceptanceCount(Quorums quorums, int window) {
    this.quorums = quorums;
    this.capacity = 2 * window;
    this.acceptors = new SlotRing<>(capacity);
  }

  /** Counts an acceptance, and returns whether it completes the quorum of its slot. */
  boolean add(ReplicaId acceptor, Message.Accepted accepted) {
    int order = accepted.ballot().compareTo(ballot);
    if (order < 0) {
      return false;
    }
    if (order > 0) {
      ballot = accepted.ballot();
      acceptors.clear();
      lastSlot = 0;
    }
    long slot = accepted.slot();
    lastSlot = Math.max(lastSlot, slot);
    return slot > lastSlot - capacity && count(acceptor, slot);
  }

  private boolean count(ReplicaId acceptor, long slot) {
    List<ReplicaId> counted = acceptors.get(slot);
    if (counted == null) {
      counted = new ArrayList<>(quorums.phase2());
      acceptors.put(slot, counted);
    } else if (isEnough(counted) || counted.contains(acceptor)) {
      return false;
    }
    counted.add(acceptor);
    return isEnough(counted);
  }

  /**
   * Returns the acceptors of the slot whose quorum {@link #add} has just completed, in order of
   * arrival. Later acceptances do not change the list.
   */
  List<ReplicaId> quorum(long slot) {
    return Collections.unmodifiableList(Objects.requireNonNull(acceptors.get(slot)));
  }

  private boolean isEnough(List<ReplicaId> counted) {
    return quorums.isPhase2(counted.size()) && counted.contains(ballot.replica());
  }
}
