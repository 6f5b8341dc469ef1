package synod.ring;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import synod.paxos.Ballot;
import synod.paxos.Event.Elected;
import synod.paxos.Event.Elected.Merit;
import synod.paxos.Message.Coordinator;
import synod.paxos.Message.Token;
import synod.paxos.Message.TokenEntry;
import synod.paxos.ReplicaId;

/** Evaluates tokens. The functions are deterministic, so all replicas draw the same conclusions. */
final class Tokens {
  private Tokens() {}

  /** Identifies a token, and orders tokens: of several, the greatest survives. */
  record TokenId(long round, ReplicaId initiator) implements Comparable<TokenId> {
    /** An id below that of every token. */
    static final TokenId NONE = new TokenId(0, new ReplicaId(0));

    @Override
    public int compareTo(TokenId that) {
      int byRound = Long.compare(round, that.round);
      return byRound != 0 ? byRound : initiator.compareTo(that.initiator);
    }

    boolean isBelow(TokenId that) {
      return compareTo(that) < 0;
    }
  }

  static TokenId id(Token token) {
    return new TokenId(token.round(), token.initiator());
  }

  static TokenId id(Coordinator coordinator) {
    return new TokenId(coordinator.round(), coordinator.initiator());
  }

  static Token append(Token token, TokenEntry entry) {
    List<TokenEntry> path = new ArrayList<>(token.path());
    path.add(entry);
    return new Token(token.round(), token.initiator(), List.copyOf(path), token.forced());
  }

  static List<ReplicaId> replicas(List<TokenEntry> path) {
    return path.stream().map(TokenEntry::replica).toList();
  }

  /**
   * Returns whether all entries belong to distinct voters. Such a path is never longer than the
   * ring.
   */
  static boolean isSound(Ring ring, List<TokenEntry> path) {
    List<ReplicaId> replicas = replicas(path);
    return ring.replicas().containsAll(replicas)
        && replicas.stream().distinct().count() == replicas.size();
  }

  static int suspecters(List<TokenEntry> path) {
    return Math.toIntExact(path.stream().filter(TokenEntry::suspects).count());
  }

  static Ballot promised(List<TokenEntry> path) {
    return path.stream().map(TokenEntry::promised).max(Ballot::compareTo).orElse(Ballot.NONE);
  }

  /**
   * Returns the ballot of the leader that some replicas still hear: the highest promise of the
   * entries that do not suspect it, or {@link Ballot#NONE}. A promise that names no voter is
   * skipped: that of a repaired disk is only an upper bound, and belongs to no replica.
   */
  static Ballot live(Ring ring, List<TokenEntry> path) {
    return promised(
        path.stream()
            .filter(entry -> !entry.suspects())
            .filter(entry -> ring.replicas().contains(entry.promised().replica()))
            .toList());
  }

  /**
   * Returns the replica with the greatest (chosen prefix, priority, id) among the replicas that are
   * eligible and reach a quorum. In a forced election the current leader comes last among equal
   * prefixes: an operator who asks for an election wants the leadership to move, unless a replica
   * would have to catch up for it.
   */
  static Optional<ReplicaId> winner(Ring ring, List<TokenEntry> path, boolean forced) {
    ReplicaId leads = promised(path).replica();
    return eligible(ring, path).stream()
        .max(
            Comparator.comparingLong(TokenEntry::chosen)
                .thenComparing(entry -> !(forced && entry.replica().equals(leads)))
                .thenComparingInt(entry -> ring.priority(entry.replica()))
                .thenComparing(TokenEntry::replica))
        .map(TokenEntry::replica);
  }

  private static List<TokenEntry> eligible(Ring ring, List<TokenEntry> path) {
    return path.stream().filter(e -> e.eligible() && ring.canLead(e.reach())).toList();
  }

  /** The result of an election, with its reasons. */
  static Elected elected(Ring ring, Token token, ReplicaId winner) {
    List<ReplicaId> suspecters =
        replicas(token.path().stream().filter(TokenEntry::suspects).toList());
    Merit merit = new ElectionReasons(ring, token, winner).merit();
    return new Elected(token.round(), winner, suspecters, token.forced(), merit);
  }
}
