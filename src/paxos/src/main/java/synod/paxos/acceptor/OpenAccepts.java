package synod.paxos.acceptor;

import java.util.Optional;
import java.util.TreeMap;
import synod.paxos.Ballot;
import synod.paxos.Message;

/**
 * The accepts of one ballot whose slots are not known to be chosen. With them an acceptor can vote
 * without a second copy of a batch, and writes no acceptance twice. They are not durable.
 */
final class OpenAccepts {
  private final TreeMap<Long, Held> bySlot = new TreeMap<>();
  private Ballot ballot = Ballot.NONE;

  private record Held(Message.Accept accept, boolean isAccepted) {}

  /** Holds the accept. Returns whether the acceptor has not accepted it before. */
  boolean hold(Message.Accept accept) {
    if (accept.ballot().isAbove(ballot)) {
      ballot = accept.ballot();
      bySlot.clear();
    }
    if (!accept.ballot().equals(ballot)) {
      return true;
    }
    Held before = bySlot.get(accept.slot());
    boolean isNew = before == null || !before.isAccepted();
    if (isNew) {
      bySlot.put(accept.slot(), new Held(accept, accept.requestsVote()));
    }
    forgetUpTo(accept.chosen());
    return isNew;
  }

  /** Returns the accept of this slot and ballot as a request for a vote, if it is held. */
  Optional<Message.Accept> request(Ballot of, long slot) {
    return Optional.ofNullable(of.equals(ballot) ? bySlot.get(slot) : null)
        .map(held -> new Message.Accept(of, slot, held.accept().batch(), held.accept().chosen()));
  }

  /** Drops the accepts of a chosen prefix. A leader has at most its window of slots beyond that. */
  void forgetUpTo(long chosen) {
    while (!bySlot.isEmpty() && bySlot.firstKey() <= chosen) {
      bySlot.pollFirstEntry();
    }
  }

  void clear() {
    bySlot.clear();
  }
}
