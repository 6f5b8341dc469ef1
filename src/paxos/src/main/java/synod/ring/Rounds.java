package synod.ring;

import java.util.Optional;
import synod.paxos.Ballot;
import synod.paxos.ReplicaId;
import synod.ring.Tokens.TokenId;

/**
 * The highest rounds of tokens and of ballots that this replica knows.
 *
 * <p>A token's round is above every ballot, and the winner's ballot is not below the token's round,
 * so that the two numbers are easy to match in diagnostic logs.
 */
final class Rounds {
  private TokenId seen = TokenId.NONE;
  private TokenId closed = TokenId.NONE;
  private TokenId announced = TokenId.NONE;
  private long ballot;
  private long outUntil;

  long ballot() {
    return ballot;
  }

  long next() {
    return Math.addExact(Math.max(seen.round(), ballot), 1);
  }

  void heard(Ballot other) {
    ballot = Math.max(ballot, other.round());
  }

  /** Records that the newest token was forwarded. It counts as in flight until this time, in ms. */
  void out(TokenId id, long until) {
    seen = id;
    outUntil = until;
  }

  /** Records that the newest token has ended its trip at this replica. */
  void here(TokenId id) {
    seen = id;
    outUntil = 0;
  }

  boolean isOut(long now) {
    return now < outUntil;
  }

  void close(TokenId id) {
    closed = id;
    outUntil = 0;
  }

  void announce(TokenId id) {
    here(id);
    announced = id;
  }

  long seen() {
    return seen.round();
  }

  /**
   * Adopts a higher round that a peer has reported. That peer ignores this replica's older token.
   */
  void overtaken(long round) {
    here(new TokenId(round, TokenId.NONE.initiator()));
  }

  /**
   * Returns whether to ignore a token. A token is ignored if a greater one was seen. The newest
   * token is ignored on a second arrival, unless it has come back round the ring and is neither
   * closed nor announced yet.
   *
   * @param back whether the token has visited this replica before
   */
  boolean isOld(TokenId id, boolean back) {
    return id.isBelow(seen) || (id.equals(seen) && !(back && isOpen(id)));
  }

  /** Whether this token's winner was announced, and no later token has been seen. */
  boolean isLastAnnouncement(TokenId id) {
    return id.equals(announced) && id.equals(seen);
  }

  /** Whether this announcement belongs to an older round, or was heard before. */
  boolean isOldAnnouncement(TokenId id) {
    return id.isBelow(seen) || id.equals(announced);
  }

  /**
   * Returns the newest token if this initiator started it, and it was neither closed nor announced.
   */
  Optional<TokenId> lost(ReplicaId initiator) {
    return Optional.of(seen).filter(id -> id.initiator().equals(initiator) && isOpen(id));
  }

  private boolean isOpen(TokenId id) {
    return !id.equals(closed) && !id.equals(announced);
  }
}
