package synod.ring;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import synod.paxos.Event.Elected.Merit;
import synod.paxos.Event.Elected.Obstacle;
import synod.paxos.Event.Elected.PassedOver;
import synod.paxos.Event.Elected.Reason;
import synod.paxos.Message.Token;
import synod.paxos.Message.TokenEntry;
import synod.paxos.ReplicaId;

/**
 * Explains the result of {@link Tokens#winner}, and decides nothing. Each other voter has lost by
 * one rule. The last rule that was needed is the reason of the winner.
 */
record ElectionReasons(Ring ring, Token token, ReplicaId winner) {

  Merit merit() {
    List<PassedOver> passedOver = new ArrayList<>();
    TreeSet<ReplicaId> compared = new TreeSet<>();
    Obstacle last = Obstacle.ABSENT;
    for (ReplicaId id : new TreeSet<>(ring.after(winner))) {
      PassedOver loser = new PassedOver(id, obstacle(id));
      if (needsExplaining(loser)) {
        passedOver.add(loser);
      }
      if (loser.obstacle().compareTo(last) > 0) {
        last = loser.obstacle();
        compared.clear();
      }
      if (loser.obstacle() == last && reason(last) != Reason.ONLY_CANDIDATE) {
        compared.add(id);
      }
    }
    compared.add(winner);
    return new Merit(reason(last), prefix(winner), List.copyOf(compared), List.copyOf(passedOver));
  }

  private Obstacle obstacle(ReplicaId loser) {
    Optional<TokenEntry> entry = entry(loser);
    if (entry.isEmpty()) {
      return Obstacle.ABSENT;
    }
    if (!entry.get().eligible()) {
      return Obstacle.NOT_ELIGIBLE;
    }
    if (!ring.canLead(entry.get().reach())) {
      return Obstacle.NO_QUORUM;
    }
    if (prefix(loser) < prefix(winner)) {
      return Obstacle.SHORTER_PREFIX;
    }
    if (token.forced() && loser.equals(Tokens.promised(token.path()).replica())) {
      return Obstacle.LED_BEFORE;
    }
    return ring.priority(loser) < ring.priority(winner)
        ? Obstacle.LOWER_PRIORITY
        : Obstacle.LOWER_ID;
  }

  private static Reason reason(Obstacle last) {
    return switch (last) {
      case ABSENT, NOT_ELIGIBLE, NO_QUORUM -> Reason.ONLY_CANDIDATE;
      case SHORTER_PREFIX -> Reason.LONGEST_PREFIX;
      case LED_BEFORE -> Reason.LEADER_YIELDS;
      case LOWER_PRIORITY -> Reason.PRIORITY;
      case LOWER_ID -> Reason.ID;
    };
  }

  private boolean needsExplaining(PassedOver loser) {
    ReplicaId id = loser.replica();
    return loser.obstacle() == Obstacle.LED_BEFORE
        || id.compareTo(winner) > 0
        || ring.priority(id) > ring.priority(winner)
        || prefix(id) > prefix(winner);
  }

  private long prefix(ReplicaId replica) {
    return entry(replica).map(TokenEntry::chosen).orElse(0L);
  }

  private Optional<TokenEntry> entry(ReplicaId replica) {
    return token.path().stream().filter(entry -> entry.replica().equals(replica)).findFirst();
  }
}
