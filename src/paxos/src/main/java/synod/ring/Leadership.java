package synod.ring;

import java.util.Optional;
import java.util.OptionalLong;
import synod.paxos.Ballot;
import synod.paxos.Event;
import synod.paxos.Message;
import synod.paxos.Outbox;
import synod.paxos.ReplicaId;

/**
 * The ballot of the presumed leader, and whether the own proposer should try to lead.
 *
 * <ol>
 *   <li>The leader's ballot never falls.
 *   <li>The gateway is told each change once: the ballot of a leader that was heard, or {@link
 *       Ballot#NONE} when no leader is known.
 *   <li>The own ballot leads when the own proposer says so, not when its prepare is heard.
 * </ol>
 */
final class Leadership {
  /** After this time an ignored request to lead is forgotten: it may have been lost. */
  private static final long FORGOTTEN_MS = 10_000;

  private final ReplicaId self;
  private Ballot leader = Ballot.NONE;
  private Ballot abandoned = Ballot.NONE;
  private boolean known;
  private boolean alone = true;
  private OptionalLong candidacy = OptionalLong.empty();

  /** When the own proposer was asked to lead, if it has not reacted since. */
  private OptionalLong unanswered = OptionalLong.empty();

  private Optional<Ballot> told = Optional.empty();

  private final long outbidPauseMs;
  private long outbidFrom = Long.MIN_VALUE;

  /** {@code outbidPauseMs}: the own proposer outbids another leader at most this often. */
  Leadership(ReplicaId self, long outbidPauseMs) {
    this.self = self;
    this.outbidPauseMs = outbidPauseMs;
  }

  Ballot ballot() {
    return leader;
  }

  Optional<ReplicaId> leader() {
    return known ? Optional.of(leader.replica()) : Optional.empty();
  }

  /** No other replica was heard yet: the own one is presumed to lead. */
  boolean isAlone() {
    return alone;
  }

  void hasCompany() {
    alone = false;
  }

  boolean leads() {
    return known && leader.replica().equals(self);
  }

  boolean isCandidate() {
    return candidacy.isPresent();
  }

  /**
   * A prepare or an accept at this ballot was heard. Returns false if that is old. The old leader
   * may still be heard while the own proposer is a candidate.
   */
  boolean heard(Ballot ballot, Outbox outbox) {
    if (isStale(ballot)) {
      return false;
    }
    alone = false;
    if (isCandidacy(ballot)) {
      unanswered = OptionalLong.empty();
    } else {
      adopt(ballot, outbox);
    }
    return true;
  }

  /** The own proposer serves. Returns false if that is old. */
  boolean leading(Ballot ballot, Outbox outbox) {
    if (isStale(ballot)) {
      return false;
    }
    alone = false;
    withdraw();
    adopt(ballot, outbox);
    return true;
  }

  /** The own proposer gave up. Returns false if that is old. */
  boolean stoodDown(Ballot ballot, Outbox outbox) {
    if (isStale(ballot) || (isCandidate() && !isCandidacy(ballot))) {
      return false;
    }
    abandoned = ballot;
    unanswered = OptionalLong.empty();
    withdraw();
    doubt(outbox);
    return true;
  }

  /** No leader is known any more. */
  void doubt(Outbox outbox) {
    alone = false;
    known = false;
    tell(Ballot.NONE, outbox);
  }

  /** Whether the own proposer has ignored a request to lead for so long. Its disk may hang. */
  boolean isIgnored(long ms, long now) {
    return unanswered.isPresent()
        && now - unanswered.getAsLong() >= ms
        && now - unanswered.getAsLong() < FORGOTTEN_MS;
  }

  /** Asks the own proposer to lead. */
  void stand(Message.Lead lead, long now, Outbox outbox) {
    unanswered = isIgnored(0, now) ? unanswered : OptionalLong.of(now);
    candidacy = OptionalLong.of(lead.above());
    outbox.sendSelf(lead);
  }

  void withdraw() {
    candidacy = OptionalLong.empty();
  }

  /**
   * Whether the own proposer may make a ballot above another replica's. If it may, it may not again
   * for a while: two that cannot hear each other would go on for ever.
   */
  boolean mayOutbid(long now) {
    boolean may = now >= outbidFrom;
    if (may) {
      outbidFrom = now + outbidPauseMs;
    }
    return may;
  }

  /** Another replica was elected, and gets this long to take over. */
  void yieldUntil(long time) {
    outbidFrom = Math.max(outbidFrom, time);
  }

  /** The gateway may have restarted together with the proposer, and is told the leader again. */
  void repeat(Outbox outbox) {
    told.ifPresent(ballot -> outbox.sendSelf(new Message.Leader(ballot)));
  }

  private void adopt(Ballot ballot, Outbox outbox) {
    boolean other = !ballot.replica().equals(self);
    if (other && candidacy.isPresent() && ballot.round() > candidacy.getAsLong()) {
      withdraw();
    }
    if (!ballot.equals(leader)) {
      leader = ballot;
      if (other) {
        outbox.sendSelf(new Message.StepDown(ballot));
      }
    }
    known = true;
    unanswered = OptionalLong.empty();
    tell(ballot, outbox);
  }

  private void tell(Ballot ballot, Outbox outbox) {
    if (!Optional.of(ballot).equals(told)) {
      told = Optional.of(ballot);
      outbox.emit(new Event.LeaderChanged(ballot));
      outbox.sendSelf(new Message.Leader(ballot));
    }
  }

  private boolean isStale(Ballot ballot) {
    boolean over = ballot.replica().equals(self) && !ballot.isAbove(abandoned);
    return ballot.equals(Ballot.NONE) || ballot.isBelow(leader) || over;
  }

  /** Whether the own proposer made the ballot because it was asked to stand. */
  private boolean isCandidacy(Ballot ballot) {
    return ballot.replica().equals(self)
        && candidacy.isPresent()
        && ballot.round() > candidacy.getAsLong();
  }
}
