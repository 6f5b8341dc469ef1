package synod.paxos.flow;

import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import synod.paxos.Ballot;
import synod.paxos.Message;
import synod.paxos.ReplicaId;

/**
 * The {@link Progress} of each peer, and the links to them. The proposer and the learner of a
 * replica share one tracker, which outlives their crashes.
 */
public final class ProgressTracker {
  private final LinkView links;
  private final TreeMap<ReplicaId, Progress> peers = new TreeMap<>();
  private Ballot ballot = Ballot.NONE;

  public ProgressTracker(LinkView links) {
    this.links = links;
  }

  public LinkView links() {
    return links;
  }

  /** Returns the record of a member or a guest, and creates it if necessary. */
  public Progress of(ReplicaId peer) {
    return peers.computeIfAbsent(peer, id -> new Progress());
  }

  /** The peers that have a record, in the order of their ids. */
  public Set<ReplicaId> peers() {
    return Collections.unmodifiableSet(peers.keySet());
  }

  /** Begins phase 2 of a local ballot, whose first accept is for this slot. */
  public void lead(Ballot own, List<ReplicaId> members, long slot) {
    ballot = own;
    members.forEach(member -> of(member).lead(slot));
  }

  /** Records a vote for the ballot of the local leader, and ignores any other. */
  public void accepted(ReplicaId acceptor, Message.Accepted vote) {
    if (vote.ballot().equals(ballot)) {
      of(acceptor).accepted(vote.slot());
    }
  }
}
