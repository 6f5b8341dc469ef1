package synod.ring;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import synod.paxos.Event;
import synod.paxos.Figures;
import synod.paxos.Message;
import synod.paxos.Outbox;
import synod.paxos.ReplicaId;
import synod.paxos.Slowness;

/**
 * Moves the leadership away from a slow machine (rule 47). The leader nominates a voter that has
 * been {@linkplain LeaderComparison clearly faster} for {@link #CHECKS} seconds in a row. A healthy
 * leader sends none of these messages.
 *
 * <pre>{@code
 * slow leader's elector     other voters' electors
 *    |-- AskFigures ----------->|   once a second
 *    |<- Measured --------------|
 *    |-- Nominate ------------->|   the successor takes over as for an operator: LeadershipRequest
 * }</pre>
 *
 * <p>A successor that turns slow within its <em>probation</em> shows that the slowness follows the
 * leadership. It keeps the leadership until no voter has been clearly faster for an hour. The
 * probation doubles with each move that comes within an hour of the last, so the moves also stop if
 * the slowness follows late. An election or an operator's move ends all of this.
 */
final class SlowLeader {
  static final long CHECK_MS = 1_000;
  static final int CHECKS = 8;
  static final long FIRST_PROBATION_MS = 20_000;
  static final long HOUR_MS = 3_600_000;

  /** Each attempt holds up the writes for a moment, so one that fails is not repeated soon. */
  static final long RETRY_MS = 30_000;

  /** On a lossy link an answer may miss a check or two. */
  private static final long ANSWER_MS = 3 * CHECK_MS;

  private final ElectorState state;
  private final Supplier<Figures> figures;
  private final Map<ReplicaId, Answer> answers = new TreeMap<>();

  /** Present if this replica leads, or is about to, because its predecessor was slow. */
  private Optional<Probation> probation = Optional.empty();

  private long checkAt = Long.MIN_VALUE;
  private int slowChecks;
  private long staysUntil = Long.MIN_VALUE;

  private record Answer(Figures figures, long at) {}

  private record Probation(long began, long ms) {}

  SlowLeader(ElectorState state, Supplier<Figures> figures) {
    this.state = state;
    this.figures = figures;
  }

  // ---------------------------------------------------------------- at a follower

  void asked(ReplicaId leader, Outbox outbox) {
    Figures own = figures.get();
    if (own.isSettled() && state.isVoting() && !state.isBehind()) {
      outbox.send(leader, new Message.Measured(own));
    }
  }

  /** Returns whether this replica should take over. It should not if the nomination is stale. */
  boolean nominated(Message.Nominate nomination, long now, Outbox outbox) {
    if (state.leadership.leads() || !nomination.ballot().equals(state.leadership.ballot())) {
      return false;
    }
    probation = Optional.of(new Probation(now, Math.min(HOUR_MS, nomination.probationMs())));
    outbox.emit(new Event.Nominated(nomination.ballot(), nomination.why()));
    return true;
  }

  // ---------------------------------------------------------------- at the leader

  void answered(ReplicaId voter, Message.Measured answer, long now) {
    answers.put(voter, new Answer(answer.figures(), now));
  }

  void tick(long now, Outbox outbox) {
    if (!state.leadership.leads()) {
      forgetLeadership(now);
    } else if (now >= checkAt) {
      checkAt = now + CHECK_MS;
      Optional<Slowness> slowness = check(now, outbox);
      slowChecks = slowness.isPresent() ? slowChecks + 1 : 0;
      if (slowness.isPresent() && slowChecks == CHECKS) {
        slowChecks = 0;
        decide(slowness.get(), now, outbox);
      }
    }
  }

  private void forgetLeadership(long now) {
    if (probation.isPresent() && now - probation.get().began() > LeadershipRequest.TIMEOUT_MS) {
      probation = Optional.empty();
    }
    checkAt = now;
    slowChecks = 0;
    staysUntil = Long.MIN_VALUE;
  }

  private Optional<Slowness> check(long now, Outbox outbox) {
    LeaderComparison comparison = new LeaderComparison(state.ring, figures.get());
    if (!comparison.mayBeSlow()) {
      return Optional.empty();
    }
    outbox.sendAll(state.peers, new Message.AskFigures());
    Map<ReplicaId, Figures> others = new TreeMap<>();
    answers.values().removeIf(answer -> now - answer.at() > ANSWER_MS);
    answers.forEach((voter, answer) -> others.put(voter, answer.figures()));
    return comparison.compare(others);
  }

  private void decide(Slowness why, long now, Outbox outbox) {
    long slowSince = now - CHECKS * CHECK_MS;
    if (now < staysUntil) {
      staysUntil = now + HOUR_MS;
    } else if (probation.filter(own -> slowSince - own.began() <= own.ms()).isPresent()) {
      staysUntil = now + HOUR_MS;
      outbox.emit(new Event.StaysSlow(state.leadership.ballot(), why));
    } else {
      long next =
          probation
              .filter(own -> slowSince - own.began() <= HOUR_MS)
              .map(own -> 2 * own.ms())
              .orElse(FIRST_PROBATION_MS);
      checkAt = now + RETRY_MS;
      outbox.emit(new Event.Nominates(state.leadership.ballot(), why));
      outbox.send(why.successor(), new Message.Nominate(state.leadership.ballot(), why, next));
    }
  }
}
