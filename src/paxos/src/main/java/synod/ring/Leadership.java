package synod.ring;

import java.util.Optional;
import java.util.OptionalLong;
import synod.paxos.Ballot;
import synod.paxos.Event;
import synod.paxos.Message;
import synod.paxos.Outbox;
import synod.paxos.ReplicaId;

/**
 * The ballot of the presumed leader, and whether the local proposer should try to lead.
 *
 * <ol>
 *   <li>The leader's ballot never falls.
 *   <li>The gateway is told each change once: the ballot of a leader that was heard, or {@link
 *       Ballot#NONE} when no leader is known.
 *   <li>The local ballot leads when the local proposer says so, not when its prepare is heard.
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

  /** When the local proposer was asked to lead, if it has not reacted since. */
  private OptionalLong unanswered = OptionalLong.empty();

  private Optional<Ballot> told = Optional.empty();

  private final long outbidPauseMs;
  private long outbidFrom = Long.MIN_VALUE;

  /**
   * Creates the initial state. The local proposer outbids another leader at most once in {@code
   * outbidPauseMs}.
   */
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

  /**
   * Returns whether the elector has heard nothing since its start, and so presumes that its replica
   * leads.
   */
  boolean isAlone() {
    return alone;
  }

  void heardPeer() {
    alone = false;
  }

  boolean leads() {
    return known && leader.replica().equals(self);
  }

  boolean isCandidate() {
    return candidacy.isPresent();
  }

  /**
   * Records a prepare or an accept at this ballot. Returns false if the ballot is stale. The old
   * leader may still be heard while the local proposer is a candidate.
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

  /** Records that the local proposer leads. Returns false if the ballot is stale. */
  boolean leading(Ballot ballot, Outbox outbox) {
    if (isStale(ballot)) {
      return false;
    }
    alone = false;
    withdraw();
    adopt(ballot, outbox);
    return true;
  }

  /** Records that the local proposer has given up. Returns false if the ballot is stale. */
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

  /** Marks the leader as unknown, and tells the gateway. */
  void doubt(Outbox outbox) {
    alone = false;
    known = false;
    tell(Ballot.NONE, outbox);
  }

  /**
   * Returns whether the local proposer has left a request to lead unanswered for at least {@code
   * ms}, which suggests that its disk hangs. A request is forgotten after {@link #FORGOTTEN_MS}.
   */
  boolean isIgnored(long ms, long now) {
    return unanswered.isPresent()
        && now - unanswered.getAsLong() >= ms
        && now - unanswered.getAsLong() < FORGOTTEN_MS;
  }

  /** Restarts the time of {@link #isIgnored}, because the disk is slow and does not hang. */
  void excuse(long now) {
    unanswered = unanswered.isPresent() ? OptionalLong.of(now) : unanswered;
  }

  /** Asks the local proposer to lead. */
  void stand(Message.Lead lead, long now, Outbox outbox) {
    unanswered = isIgnored(0, now) ? unanswered : OptionalLong.of(now);
    candidacy = OptionalLong.of(lead.above());
    outbox.sendSelf(lead);
  }

  void withdraw() {
    candidacy = OptionalLong.empty();
  }

  /**
   * Returns whether the local proposer may outbid another replica's ballot now. This is
   * rate-limited, because two candidates that cannot reach each other would outbid each other
   * forever.
   */
  boolean mayOutbid(long now) {
    boolean may = now >= outbidFrom;
    if (may) {
      outbidFrom = now + outbidPauseMs;
    }
    return may;
  }

  /** Forbids outbidding until this time, so that the elected replica can take over. */
  void yieldUntil(long time) {
    outbidFrom = Math.max(outbidFrom, time);
  }

  /**
   * Tells the gateway the leader again, so that it promptly retries requests that may have been
   * lost.
   */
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

  /** Whether the local proposer made the ballot because it was asked to lead. */
  private boolean isCandidacy(Ballot ballot) {
    return ballot.replica().equals(self)
        && candidacy.isPresent()
        && ballot.round() > candidacy.getAsLong();
  }
}
