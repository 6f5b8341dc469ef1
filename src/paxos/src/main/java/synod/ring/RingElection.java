package synod.ring;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import synod.paxos.Ballot;
import synod.paxos.Event;
import synod.paxos.Event.ElectionAborted.Reason;
import synod.paxos.Message.AskSuspicion;
import synod.paxos.Message.Coordinator;
import synod.paxos.Message.Suspicion;
import synod.paxos.Message.Token;
import synod.paxos.Message.TokenAck;
import synod.paxos.Message.TokenEntry;
import synod.paxos.Outbox;
import synod.paxos.ReplicaId;
import synod.ring.Tokens.TokenId;

/**
 * Holds elections: starts tokens, forwards them, closes the ring and announces the winner. Where no
 * token comes round, it asks all peers directly.
 *
 * <ol>
 *   <li>It forwards no token below the greatest it has seen, none twice, and closes none twice.
 *   <li>It starts no token while one that it has forwarded may still be in flight, unless an
 *       operator asks for it.
 *   <li>It asks the local proposer to lead only when a ring closed with this replica as the winner.
 *   <li>The announcement of a winner does not make it the leader: it only extends the suspect timer
 *       once. Only the winner can extend it again, while its ballot waits for a disk that moves.
 * </ol>
 */
final class RingElection {
  private final ElectorState state;
  private final ReplicaId self;
  private final long pollMs;
  private final long takeoverMs;
  private final TokenSender sender;
  private final long hopMs;
  private Optional<DirectPoll> poll = Optional.empty();

  /** The last announcement that named this replica, and when it may be repeated. */
  private Optional<Coordinator> won = Optional.empty();

  private long repeatAt;

  RingElection(ElectorState state, ElectorSettings.Lap lap) {
    this.state = state;
    this.self = state.self;
    this.hopMs = lap.hopMs();
    this.pollMs = 2 * lap.hopMs();
    this.takeoverMs = lap.takeoverMs();
    this.sender = new TokenSender(lap.hopMs());
  }

  /** The answers of the peers that were asked directly. */
  private static final class DirectPoll {
    private final long round;
    private final long endAt;
    private final List<ReplicaId> expected;
    private final Map<ReplicaId, TokenEntry> entries = new TreeMap<>();

    /** The poll ends at {@code endAt}, in ms, or once all expected replicas have answered. */
    DirectPoll(long round, long endAt, List<ReplicaId> expected) {
      this.round = round;
      this.endAt = endAt;
      this.expected = expected;
    }

    void add(TokenEntry entry) {
      entries.put(entry.replica(), entry);
    }

    boolean isOver(long now) {
      return now >= endAt || entries.keySet().containsAll(expected);
    }
  }

  boolean isInProgress(long now) {
    return state.rounds.isOut(now) || poll.isPresent();
  }

  void tick(long now, Outbox outbox) {
    deliver(now, outbox);
    endPoll(now, outbox);
  }

  /**
   * Ends a direct poll, because a leader is known. A token is still forwarded, since others may
   * wait for it.
   */
  void settle() {
    poll = Optional.empty();
  }

  // ---------------------------------------------------------------- start

  /** Starts an election after the suspect timeout, unless one is in progress. */
  void begin(long now, Outbox outbox) {
    if (isInProgress(now)) {
      return;
    }
    state.rounds.lost(self).ifPresent(id -> lose(id, now));
    if (!state.timer.isDue(now)) {
      return;
    }
    if (state.shouldAskDirectly(now)) {
      askDirectly(now, outbox);
    } else {
      start(false, now, outbox);
    }
  }

  private void lose(TokenId id, long now) {
    state.rounds.close(id);
    if (state.hasFailedOften()) {
      state.timer.failed(now);
    } else {
      state.timer.lost();
    }
  }

  /**
   * Starts a token in a new round. {@code forced} is true if an operator asked for the election.
   */
  void start(boolean forced, long now, Outbox outbox) {
    long round = state.rounds.next();
    poll = Optional.empty();
    var entry = state.entry(round, forced, now);
    state.leadership.withdraw();
    outbox.emit(new Event.TokenStarted(round));
    forward(new Token(round, self, List.of(entry), forced), now, outbox);
  }

  private void askDirectly(long now, Outbox outbox) {
    long round = state.rounds.next();
    state.rounds.here(new TokenId(round, self));
    DirectPoll asked = new DirectPoll(round, now + pollMs, state.reach.at(now));
    asked.add(state.entry(round, false, now));
    poll = Optional.of(asked);
    outbox.emit(new Event.PeersAsked(round));
    outbox.sendAll(state.peers, new AskSuspicion(round));
  }

  // ---------------------------------------------------------------- forward

  /**
   * Forwards a received token, or closes the ring if it has been here before. An old token is
   * dropped, but still acknowledged: its sender must not skip this replica.
   */
  void token(ReplicaId from, Token token, long now, Outbox outbox) {
    outbox.send(from, new TokenAck(token.round(), token.initiator(), token.path().size()));
    TokenId id = Tokens.id(token);
    boolean back = Tokens.replicas(token.path()).contains(self);
    if (token.round() < state.rounds.seen()) {
      outbox.send(token.initiator(), suspicion(state.rounds.seen(), now));
    }
    if (state.rounds.isOld(id, back) || !Tokens.isSound(state.ring, token.path())) {
      return;
    }
    state.leadership.heardPeer();
    if (back) {
      state.rounds.here(id);
      close(token, now, outbox);
    } else {
      var entry = state.entry(token.round(), token.forced(), now);
      forward(Tokens.append(token, entry), now, outbox);
    }
  }

  private Suspicion suspicion(long round, long now) {
    return new Suspicion(round, state.entry(round, false, now));
  }

  private void forward(Token token, long now, Outbox outbox) {
    state.rounds.out(Tokens.id(token), now + sender.lapMs(state.ring.size()));
    sender.carry(token, state.order(token.path(), now));
    deliver(now, outbox);
  }

  /** Sends the token on. If no other replica acknowledges it, this replica closes the ring. */
  private void deliver(long now, Outbox outbox) {
    sender.send(now, outbox).ifPresent(token -> close(token, now, outbox));
  }

  void acknowledged(ReplicaId from, TokenAck ack) {
    sender.acknowledged(from, ack);
  }

  // ---------------------------------------------------------------- close

  private void close(Token token, long now, Outbox outbox) {
    sender.forget();
    outbox.emit(
        new Event.RingClosed(token.round(), token.initiator(), Tokens.replicas(token.path())));
    decide(token, now, outbox);
  }

  /**
   * Answers a direct poll. The answer carries the highest known round, so that a replica that was
   * away need not count up to it one election at a time.
   */
  void asked(ReplicaId from, AskSuspicion ask, long now, Outbox outbox) {
    outbox.send(from, suspicion(Math.max(ask.round(), state.rounds.seen()), now));
  }

  void suspicion(ReplicaId from, Suspicion suspicion, long now, Outbox outbox) {
    if (suspicion.round() > state.rounds.seen()) {
      state.rounds.overtaken(suspicion.round());
      poll = Optional.empty();
    } else if (suspicion.entry().replica().equals(from)) {
      poll.filter(asked -> asked.round == suspicion.round())
          .ifPresent(asked -> asked.add(suspicion.entry()));
      endPoll(now, outbox);
    }
  }

  private void endPoll(long now, Outbox outbox) {
    Optional<DirectPoll> over = poll.filter(asked -> asked.isOver(now));
    if (over.isPresent()) {
      poll = Optional.empty();
      List<TokenEntry> entries = List.copyOf(over.get().entries.values());
      decide(new Token(over.get().round, self, entries, false), now, outbox);
    }
  }

  private void decide(Token token, long now, Outbox outbox) {
    state.rounds.close(Tokens.id(token));
    int suspecters = Tokens.suspecters(token.path());
    Optional<ReplicaId> winner = Tokens.winner(state.ring, token.path(), token.forced());
    if (!state.ring.isMajority(suspecters)) {
      abort(token, Reason.FEW_SUSPECT, now, outbox);
    } else if (winner.isEmpty()) {
      abort(token, Reason.NO_CANDIDATE, now, outbox);
    } else {
      announce(token, winner.get(), now, outbox);
    }
  }

  /**
   * Ends an election without a winner. If other replicas still hear a leader, this one follows that
   * leader too, even if it cannot reach it.
   */
  private void abort(Token token, Reason reason, long now, Outbox outbox) {
    int suspecting = Tokens.suspecters(token.path());
    outbox.emit(new Event.ElectionAborted(token.round(), reason, suspecting, state.ring.size()));
    if (state.leadership.leader().isEmpty() && isMine(token, now)) {
      state.timer.failed(now);
    }
    state.rounds.heard(Tokens.promised(token.path()));
    state.leadership.heard(Tokens.live(state.ring, token.path()), outbox);
  }

  /**
   * Returns whether this replica should back off after the token has failed: only if it started the
   * token, or is due to start one. Otherwise a replica that closes the ring for the tokens of all
   * others would back off each time, and never start its own.
   */
  private boolean isMine(Token token, long now) {
    return token.initiator().equals(self) || state.timer.isDue(now);
  }

  private void announce(Token token, ReplicaId winner, long now, Outbox outbox) {
    outbox.emit(Tokens.elected(state.ring, token, winner));
    var coordinator = new Coordinator(token.round(), token.initiator(), winner, token.path());
    outbox.sendAll(state.peers, coordinator);
    coordinator(self, coordinator, now, outbox);
  }

  // ---------------------------------------------------------------- win

  /**
   * Handles the announcement of a winner. Ignores it if its round is old, or if this replica knows
   * a higher ballot than any in the token.
   */
  void coordinator(ReplicaId from, Coordinator coordinator, long now, Outbox outbox) {
    TokenId id = Tokens.id(coordinator);
    if (from.equals(coordinator.winner()) && state.rounds.isLastAnnouncement(id)) {
      state.timer.announcedAgain(now);
      return;
    }
    Ballot highest = Tokens.promised(coordinator.path());
    if (state.rounds.isOldAnnouncement(id)
        || state.promised().isAbove(highest)
        || state.leadership.ballot().isAbove(highest)) {
      return;
    }
    sender.forget();
    state.leadership.heardPeer();
    state.rounds.announce(id);
    state.rounds.heard(highest);
    state.timer.announced(now);
    if (coordinator.winner().equals(self)) {
      won = Optional.of(coordinator);
      repeatAt = now + hopMs;
      state.stand(Math.max(state.rounds.ballot(), coordinator.round() - 1), now, outbox);
    } else {
      state.leadership.yieldUntil(now + takeoverMs);
    }
  }

  /**
   * Repeats the announcement that this candidate has won. Its ballot and its own promise wait
   * behind a long write, so the ring would take its disk for hung and elect again.
   */
  void excuseOwnBallot(long now, Outbox outbox) {
    Optional<Coordinator> last = won.filter(it -> state.rounds.isLastAnnouncement(Tokens.id(it)));
    if (last.isPresent() && now >= repeatAt) {
      repeatAt = now + hopMs;
      state.leadership.excuse(now);
      state.timer.announcedAgain(now);
      outbox.sendAll(state.peers, last.get());
    }
  }
}
