package synod.ring;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import synod.paxos.Ballot;
import synod.paxos.Envelope;
import synod.paxos.Event;
import synod.paxos.Figures;
import synod.paxos.Message;
import synod.paxos.Outbox;
import synod.paxos.ReplicaId;
import synod.paxos.Role;
import synod.paxos.proposer.BusyReplicas;
import synod.paxos.time.LogClock;

/**
 * Tracks the leader, and holds a {@link RingElection} when there is none.
 *
 * <p>Its {@link ElectorState} is not durable: the leader's ballot ({@link Leadership}), how long
 * the leader has been silent ({@link SuspectTimer}), the replicas within reach ({@link
 * Reachability}) and the rounds of tokens and ballots ({@link Rounds}).
 *
 * <ol>
 *   <li>The leader is known by its prepares and accepts, and by messages of the local proposer.
 *   <li>A proposer that has restarted leads again without an election if its replica led.
 *   <li>After a start it waits one whole suspect timeout before it starts a token.
 *   <li>A leader whose process seems to have ended is a hint, like silence. It shortens the wait
 *       for a token, and no single replica can hold an election alone.
 *   <li>A leader that is alive but slow hands over without an election: see {@link SlowLeader}.
 * </ol>
 *
 * <p>In a server, {@code synod.replica.actors.RoleActor} runs this role as the Akka actor {@code
 * /user/elector}. {@code Guardian} supervises it, and {@code RemoteLinks} sends its tokens by Akka
 * remoting.
 */
public final class Elector implements Role<Message.ToElector> {
  private final ElectorState state;
  private final RingElection election;
  private final LeadershipRequest request;
  private final SlowLeader slowLeader;
  private final boolean replacesSlowLeader;
  private final boolean leadsAtOnce;
  private final BusyReplicas busy;
  private boolean reachedLeader;
  private long now;

  /**
   * What an elector begins with.
   *
   * @param epoch the number of the {@link synod.paxos.Epoch} of its ring
   * @param promised the promise on the disk of this replica at the start
   * @param clock is told the time of day on which the replicas agree
   * @param leads whether this replica should lead at once. It should if it led the previous epoch,
   *     or if that epoch's leader is no longer a voter and this replica is the first of the ring
   * @param figures the latest figures of this replica
   */
  public record Origin(
      ReplicaId self,
      int epoch,
      Ballot promised,
      LogClock clock,
      boolean leads,
      Supplier<Figures> figures) {
    public Origin(ReplicaId self, Ballot promised, LogClock clock) {
      this(self, 0, promised, clock, false, () -> Figures.NONE);
    }
  }

  /** Creates an elector. It does not suspect a leader that {@code busy} reports as busy. */
  public Elector(
      Origin origin,
      Ring ring,
      ElectorSettings settings,
      RandomGenerator random,
      BusyReplicas busy) {
    this.state = new ElectorState(origin, ring, settings, random);
    this.election = new RingElection(state, settings.lap());
    this.request = new LeadershipRequest(state);
    this.slowLeader = new SlowLeader(state, origin.figures());
    this.replacesSlowLeader = settings.replacesSlowLeader();
    this.leadsAtOnce = origin.leads();
    this.busy = busy;
  }

  /** The presumed leader. At first it is the local replica, until another one is heard. */
  public Optional<ReplicaId> leader() {
    return state.leadership.isAlone() && state.ring.has(state.self)
        ? Optional.of(state.self)
        : state.leadership.leader();
  }

  /** The highest ballot at which a leader was heard in this incarnation, or {@link Ballot#NONE}. */
  public Ballot leaderBallot() {
    return state.leadership.ballot();
  }

  /**
   * Returns the elector's state as one word: starting, following, leading, electing or suspecting.
   */
  public String state() {
    if (state.leadership.leader().isPresent()) {
      return state.leadership.leads() ? "leading" : "following";
    }
    if (state.leadership.isCandidate() || election.isInProgress(now)) {
      return "electing";
    }
    return state.leadership.isAlone() ? "starting" : "suspecting";
  }

  /** The replicas it exchanges messages with, itself included, in the order of the ring. */
  public List<ReplicaId> reach(long now) {
    return state.reach.at(now);
  }

  @Override
  public void start(long now, Outbox outbox) {
    this.now = now;
    state.timer.start(now);
    state.reach.start(now);
    state.clocks.compare(state.reach.at(now), outbox);
    if (leadsAtOnce) {
      state.stand(state.rounds.ballot(), now, outbox);
    }
  }

  @Override
  public void tick(long now, Outbox outbox) {
    this.now = now;
    if (state.leadership.leader().filter(this::isExcused).isPresent()) {
      state.timer.excuse(leaderBallot().replica(), now);
    }
    if (state.leadership.isCandidate() && busy.isWriting()) {
      election.excuseOwnBallot(now, outbox);
    }
    state.reach.tick(now, outbox);
    if (state.peers.isEmpty()) {
      // A sole voter receives no pongs, which normally trigger the comparison of wall clocks.
      state.clocks.compare(state.reach.at(now), outbox);
    }
    noticeLink(outbox);
    doubtALostPredecessor(outbox);
    election.tick(now, outbox);
    request.tick(now, outbox);
    if (replacesSlowLeader) {
      slowLeader.tick(now, outbox);
    }
    suspectIfDue(outbox);
  }

  /**
   * Returns whether a long slot explains the leader's silence. At the leader itself any busy
   * replica counts, because it needs a quorum to make progress and its followers apply the slot
   * later. A long write here hides the accepts of another leader, but not its pongs.
   */
  private boolean isExcused(ReplicaId leader) {
    return leader.equals(state.self)
        ? busy.isAnyInGracePeriod()
        : busy.mayMissPongs(leader) || (busy.isWriting() && state.reach.reaches(leader, now));
  }

  /**
   * Tells the gateway that the link to the leader is back, so that it repeats lost messages now.
   */
  private void noticeLink(Outbox outbox) {
    boolean reaches = leader().filter(leader -> state.reach.reaches(leader, now)).isPresent();
    if (reaches && !reachedLeader) {
      state.leadership.repeat(outbox);
    }
    reachedLeader = reaches;
  }

  /**
   * A candidate hears its own prepares, so its timer never suspects the old leader. After a long
   * phase 1 it would seem to be cut off from a leader that still serves.
   */
  private void doubtALostPredecessor(Outbox outbox) {
    Optional<ReplicaId> old = state.leadership.leader();
    if (state.leadership.isCandidate() && old.isPresent() && !state.reach.reaches(old.get(), now)) {
      state.leadership.doubt(outbox);
    }
  }

  private void suspectIfDue(Outbox outbox) {
    if (!state.timer.isDue(now)) {
      return;
    }
    if (leader().isPresent()) {
      outbox.emit(new Event.Suspected(leaderBallot(), state.timer.silence(now)));
      state.leadership.doubt(outbox);
    }
    if (state.ring.has(state.self)) {
      election.begin(now, outbox);
    }
  }

  @Override
  public void receive(Envelope<Message.ToElector> envelope, Outbox outbox) {
    Message.ToElector message = envelope.message();
    switch (message) {
      case Message.Heard heard -> heard(heard, outbox);
      case Message.Progress progress -> state.progress(progress);
      case Message.Voting voting -> state.voting(voting.voting());
      case Message.ProposerStarted _ -> proposerStarted(outbox);
      case Message.Leading leading -> leading(leading, outbox);
      case Message.StoodDown stoodDown -> stoodDown(stoodDown, outbox);
      case Message.Outbid outbid -> outbid(outbid, outbox);
      case Message.TakeOver _ -> request.begin(now, outbox);
      case Message.Gone gone -> gone(gone.replica());
      case Message.Elect _ when state.ring.has(state.self) -> election.start(true, now, outbox);
      default -> {
        if (state.ring.others(state.self).contains(envelope.from())) {
          heard(envelope.from(), message, outbox);
        }
      }
    }
  }

  /** Handles a message from a peer. Non-voting members take part only in pings and pongs. */
  private void heard(ReplicaId from, Message.ToElector message, Outbox outbox) {
    if (message instanceof Message.Ping ping) {
      outbox.send(from, new Message.Pong(ping.at(), state.clocks.timeOfDay()));
    } else if (message instanceof Message.Pong pong) {
      state.reach.answered(from, Math.min(pong.at(), now));
      state.clocks.answered(from, pong.at(), pong.timeOfDay());
      state.clocks.compare(state.reach.at(now), outbox);
    } else if (state.ring.has(from) && state.ring.has(state.self)) {
      receive(from, message, outbox);
    }
  }

  private void receive(ReplicaId from, Message.ToElector message, Outbox outbox) {
    switch (message) {
      case Message.Token token -> election.token(from, token, now, outbox);
      case Message.TokenAck ack -> {
        state.reach.answered(from, now);
        election.acknowledged(from, ack);
      }
      case Message.Coordinator coordinator -> election.coordinator(from, coordinator, now, outbox);
      case Message.Successor successor -> request.named(successor, now, outbox);
      case Message.AskSuspicion ask -> election.asked(from, ask, now, outbox);
      case Message.Suspicion suspicion -> {
        state.reach.answered(from, now);
        election.suspicion(from, suspicion, now, outbox);
      }
      case Message.AskFigures _ -> slowLeader.asked(from, outbox);
      case Message.Measured measured -> slowLeader.answered(from, measured, now);
      case Message.Nominate nomination -> {
        if (slowLeader.nominated(nomination, now, outbox)) {
          request.begin(now, outbox);
        }
      }
      default -> {}
    }
  }

  /**
   * Marks a replica as unreachable, because its process seems to have ended. If it led, the replica
   * after it in the ring starts a token soon, and the next ones do if that one does not.
   */
  private void gone(ReplicaId replica) {
    state.reach.lost(replica);
    if (state.peers.contains(replica) && leader().equals(Optional.of(replica))) {
      state.timer.gone(replica, state.ring.after(replica).indexOf(state.self), now);
    }
  }

  private void heard(Message.Heard heard, Outbox outbox) {
    state.promised(heard.promised());
    state.rounds.heard(heard.leader());
    if (state.leadership.heard(heard.leader(), outbox)) {
      settle();
    }
  }

  private void leading(Message.Leading leading, Outbox outbox) {
    state.rounds.heard(leading.ballot());
    if (state.leadership.leading(leading.ballot(), outbox)) {
      settle();
    }
  }

  private void settle() {
    election.settle();
    state.timer.heard(leaderBallot().replica(), now);
    if (!state.leadership.isCandidate()) {
      state.timer.settled();
    }
  }

  /**
   * Asks a restarted proposer to lead again if this replica was leader or candidate. That needs no
   * election: a higher ballot and phase 1 are enough.
   */
  private void proposerStarted(Outbox outbox) {
    if (state.leadership.leads() || state.leadership.isCandidate()) {
      state.leadership.withdraw();
      state.stand(state.rounds.ballot(), now, outbox);
    }
    state.leadership.repeat(outbox);
  }

  /**
   * Asks the local proposer for a ballot above a rival's, if this replica is leader or candidate
   * and may outbid now. The rival may be dead, and a new ballot costs less than an election.
   */
  private void outbid(Message.Outbid outbid, Outbox outbox) {
    state.rounds.heard(outbid.promised());
    boolean stands = state.leadership.leads() || state.leadership.isCandidate();
    if (stands && state.leadership.mayOutbid(now)) {
      state.leadership.withdraw();
      state.stand(state.rounds.ballot(), now, outbox);
    }
  }

  private void stoodDown(Message.StoodDown stoodDown, Outbox outbox) {
    state.rounds.heard(stoodDown.ballot());
    state.rounds.heard(stoodDown.rejectedBy());
    if (!state.leadership.stoodDown(stoodDown.ballot(), outbox)) {
      return;
    }
    if (stoodDown.rejectedBy().equals(Ballot.NONE)) {
      state.bar(state.rounds.next());
      state.timer.abandoned(now);
    } else {
      state.timer.outbid(now);
    }
  }
}
