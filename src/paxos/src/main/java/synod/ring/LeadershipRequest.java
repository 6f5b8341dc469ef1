package synod.ring;

import java.util.Optional;
import synod.paxos.Event;
import synod.paxos.Event.TakeoverEnded.Reason;
import synod.paxos.Message;
import synod.paxos.Outbox;

/**
 * Carries out the request of an operator or a {@link SlowLeader} that this replica lead. It asks
 * the leader to hand over as soon as this replica is able to lead, and reports the result.
 */
final class LeadershipRequest {
  /** The request fails after this time. */
  static final long TIMEOUT_MS = 5_000;

  /** The request is repeated after this time, since it or its answer may be lost. */
  private static final long ASK_MS = 250;

  private final ElectorState state;
  private boolean wanted;
  private long until;
  private long askAt;

  LeadershipRequest(ElectorState state) {
    this.state = state;
  }

  void begin(long now, Outbox outbox) {
    wanted = true;
    until = now + TIMEOUT_MS;
    askAt = now;
    tick(now, outbox);
  }

  void tick(long now, Outbox outbox) {
    if (!wanted) {
      return;
    }
    if (state.leadership.leads()) {
      end(Reason.LEADS, now, outbox);
    } else if (!state.isVoting()) {
      end(Reason.NOT_VOTING, now, outbox);
    } else if (now >= until) {
      end(obstacle(now).orElse(Reason.NOT_HANDED_OVER), now, outbox);
    } else if (now >= askAt && obstacle(now).isEmpty()) {
      askAt = now + ASK_MS;
      outbox.send(
          state.leadership.ballot().replica(), new Message.HandOver(state.leadership.ballot()));
    }
  }

  /**
   * Asks the local proposer to lead, now that the leader has named this replica its successor.
   * Ignores a stale answer, and a repeated one: that would begin phase 1 anew.
   */
  void named(Message.Successor successor, long now, Outbox outbox) {
    if (wanted
        && !state.leadership.isCandidate()
        && successor.ballot().equals(state.leadership.ballot())) {
      state.stand(state.rounds.ballot(), now, outbox);
    }
  }

  /** Returns the temporary reason why this replica cannot lead yet, if there is one. */
  private Optional<Reason> obstacle(long now) {
    if (!state.ring.canLead(state.reach.at(now))) {
      return Optional.of(Reason.NO_QUORUM);
    }
    if (state.isBehind()) {
      return Optional.of(Reason.BEHIND);
    }
    if (state.leadership.isCandidate()) {
      return Optional.of(Reason.NOT_PROMISED);
    }
    return state.leadership.leader().isEmpty() ? Optional.of(Reason.NO_LEADER) : Optional.empty();
  }

  private void end(Reason reason, long now, Outbox outbox) {
    wanted = false;
    outbox.emit(new Event.TakeoverEnded(reason, state.reach.at(now)));
  }
}
