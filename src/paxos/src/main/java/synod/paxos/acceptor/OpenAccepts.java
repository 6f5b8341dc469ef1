package synod.paxos.acceptor;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import synod.paxos.Ballot;
import synod.paxos.Message;

/**
 * The accepts of one ballot whose slots are not known to be chosen. With them an acceptor can vote
 * without a second copy of a batch, and writes no acceptance twice. They are not durable.
 */
final class OpenAccepts {
  /** A list suffices: it is about as long as the leader's window. */
  private final List<Held> open = new ArrayList<>();

  private Ballot ballot = Ballot.NONE;

  private record Held(Message.Accept accept, boolean isAccepted) {}

  /** Holds the accept. Returns whether the acceptor has not accepted it before. */
  boolean hold(Message.Accept accept) {
    if (accept.ballot().isAbove(ballot)) {
      ballot = accept.ballot();
      open.clear();
    }
    if (!accept.ballot().equals(ballot)) {
      return true;
    }
    Held before = find(accept.slot());
    boolean isNew = before == null || !before.isAccepted();
    if (isNew) {
      open.remove(before);
      open.add(new Held(accept, accept.requestsVote()));
    }
    forgetUpTo(accept.chosen());
    return isNew;
  }

  /** Returns the accept of this slot and ballot as a request for a vote, if it is held. */
  Optional<Message.Accept> request(Ballot of, long slot) {
    return Optional.ofNullable(of.equals(ballot) ? find(slot) : null)
        .map(held -> new Message.Accept(of, slot, held.accept().batch(), held.accept().chosen()));
  }

  private @Nullable Held find(long slot) {
    for (int i = 0; i < open.size(); i++) {
      if (open.get(i).accept().slot() == slot) {
        return open.get(i);
      }
    }
    return null;
  }

  /** Drops the accepts of a chosen prefix. A leader has at most its window of slots beyond that. */
  void forgetUpTo(long chosen) {
    for (int i = open.size() - 1; i >= 0; i--) {
      if (open.get(i).accept().slot() <= chosen) {
        open.remove(i);
      }
    }
  }

  void clear() {
    open.clear();
  }
}
