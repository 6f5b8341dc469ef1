package synod.paxos.lease;

import java.util.Comparator;
import java.util.OptionalLong;
import java.util.TreeMap;
import synod.paxos.Ballot;
import synod.paxos.Lease;
import synod.paxos.Members;
import synod.paxos.Message;
import synod.paxos.Outbox;
import synod.paxos.ReplicaId;
import synod.paxos.time.LogClock;

/**
 * The lease of one incarnation of a proposer.
 *
 * <ol>
 *   <li>It is measured from just before an accept or confirm was first sent. That is safe, because
 *       the acceptors grant it later. Measuring from their answers would not be safe, because an
 *       answer can be delayed for any time.
 *   <li>It needs the answers of a phase-2 quorum, and the leader's own no-op must be chosen.
 *   <li>A ballot that has given its lease up never has one again.
 *   <li>Only reads renew it ahead of its end, so an idle cluster sends nothing for it.
 * </ol>
 */
public final class LeaderLease implements Lease.Holder {
  private final ReadLease published;
  private final LogClock.Source clock;
  private final Members voters;
  private final SendTimes slots = new SendTimes();
  private final SendTimes questions = new SendTimes();

  /** For each acceptor, the send time of the latest confirm that it has answered. */
  private final TreeMap<ReplicaId, Moment> confirmations = new TreeMap<>();

  private Ballot ballot = Ballot.NONE;
  private boolean isGivenUp = true;
  private long ownNoOp;
  private long chosen;
  private Moment end = Moment.LONG_AGO;
  private Moment lastQuestion = Moment.LONG_AGO;

  /**
   * Revokes the lease of the previous incarnation, because acceptors let the same replica prepare
   * again without a delay.
   */
  public LeaderLease(ReadLease published, Members voters) {
    this.published = published;
    this.clock = published.clock();
    this.voters = voters;
    published.revoke();
  }

  @Override
  public void begin(Ballot next, long noOp) {
    ballot = next;
    isGivenUp = false;
    ownNoOp = noOp;
    chosen = 0;
    end = Moment.LONG_AGO;
    slots.clear();
    questions.clear();
    confirmations.clear();
  }

  @Override
  public void proposing(long slot) {
    lastQuestion = Moment.now(clock);
    slots.add(slot, lastQuestion);
  }

  @Override
  public void asking(long confirmation) {
    lastQuestion = Moment.now(clock);
    questions.add(confirmation, lastQuestion);
  }

  @Override
  public void chosen(long slot, long prefix) {
    chosen = prefix;
    slots.of(slot).ifPresent(this::extend);
    publish();
  }

  @Override
  public void confirmed(ReplicaId acceptor, long confirmation) {
    questions
        .of(confirmation)
        .ifPresent(sent -> confirmations.merge(acceptor, sent, Moment::orLater));
    confirmations.values().stream()
        .sorted(Comparator.comparingLong(Moment::elapsed).reversed())
        .skip(voters.quorums().phase2() - 1L)
        .findFirst()
        .ifPresent(this::extend);
    publish();
  }

  /**
   * Extends the lease, because a quorum has answered requests that were sent at {@code sent} or
   * later.
   */
  private void extend(Moment sent) {
    end = end.orLater(sent.plus(LeaseTimes.USE_MS));
  }

  private void publish() {
    if (!isGivenUp && chosen >= ownNoOp) {
      published.publish(new ReadLease.Validity(end.orEarlier(renewal()), end, chosen));
    }
  }

  private Moment renewal() {
    return lastQuestion.plus(LeaseTimes.RENEW_MS);
  }

  @Override
  public OptionalLong readIndex() {
    return published.readIndex();
  }

  @Override
  public boolean renew() {
    boolean isDue = renewal().left(clock) <= 0;
    if (isDue) {
      lastQuestion = Moment.now(clock);
    }
    publish();
    return isDue;
  }

  @Override
  public void giveUp(Outbox out) {
    if (!isGivenUp) {
      isGivenUp = true;
      published.revoke();
      out.sendAll(voters.replicas(), new Message.Release(ballot));
    }
  }

  @Override
  public boolean isGivenUp() {
    return isGivenUp;
  }
}
