package synod.paxos;

import java.util.List;
import synod.base.Bytes;
import synod.base.Level;

/**
 * All messages between replicas, and between the roles of one replica, grouped by the role that
 * receives them. Records are flat, so that they encode simply. {@code chosen} is always a prefix:
 * that slot and all before it are chosen.
 *
 * <pre>{@code
 * A command (phase 2), and how all replicas learn that it is chosen
 *
 *  gateway      leader's proposer      acceptors          leader's learner    other learners
 *     |--- Submit ---->|                   |                     |                  |
 *     |                |--- Accept ------->|                     |                  |
 *     |                |                (sync)--- Accepted ----->|                  |
 *     |                |                   |--- Journaled ------------- (own) ----->|
 *     |                |             (not asked: Proposed)
 *     |                |<--------------- SlotChosen -------------|                  |
 *     |                |--- Chosen, or chosen on the next Accept ------------------>|
 *     |<------------------------------------------------------- Applied (own) ------|
 *
 * A new leader (phase 1)
 *
 *  elector      own proposer           acceptors
 *     |--- Lead ------>|                   |
 *     |             (sync)--- Prepare ---->|
 *     |                |                (sync)
 *     |                |<-- Promise -------|   in pages: Prepare from the next slot, and so on
 *     |                |<-- Rejected ------|   when it has promised a higher ballot
 *     |                |--- Accept ------->|   adopted batches, no-ops in gaps, the own no-op
 *     |<-- Leading ----|                   |   when the own no-op is chosen
 *
 * A linearizable read: no slot, no disk
 *
 *  gateway      leader's proposer      acceptors
 *     |--- Read ------>|--- Confirm ------>|
 *     |                |<-- Confirmed -----|   a quorum has promised no higher ballot
 *     |<-- ReadIndex --|                       the gateway answers once it has applied that slot
 *
 * The election: a token on the ring (package ring)
 *
 *  elector 1       elector 2       elector 3       elector 1
 *     |--- Token ----->|--- Token ----->|--- Token ----->|   each hop answered by TokenAck
 *     |<---------------- Coordinator, to all ------------|
 *
 * An answer is late (package paxos.flow). A question travels behind the payload
 *
 *  gateway      leader's proposer      acceptors
 *     |-- AskReceipt ->|--- AskVotes ----->|   votes for the batches that it holds
 *     |<-- Receipt ----|<-- Missing -------|   names those that it lacks
 *     |--- Submit ---->|--- Accept ------->|   only now a payload is sent again
 *
 * Catching up, by slots or by a snapshot
 *
 *  learner        a peer's learner, the leader's if it is heard
 *     |--- Fetch ----->|
 *     |<-- Learned ----|                       page after page, within the budget of the peer's
 *     |--- Fetch ----->|                       Progress; each page is acknowledged
 *     |<-- AskGap -----|                       if a fetch acknowledges nothing
 *     |--- Gap ------->|                       if a page or an accept was lost
 *     |<-- SnapshotOffer --|                   where the slots are truncated
 *     |--- FetchSnapshot ->|
 *     |<-- SnapshotPiece --|                   and so on, piece by piece
 *
 * Subscribers fall behind (package server.pubsub)
 *
 *  server         the others' servers
 *     |--- Backlog --->|                       replies to publishers wait until their slots are named
 *
 * Before an acceptor votes: has its disk forgotten anything? (package paxos.acceptor.admission)
 *
 *  acceptor       the others' acceptors
 *     |--- Hello ----->|
 *     |             (sync)
 *     |<-- Met --------|
 * }</pre>
 */
public sealed interface Message {

  /** A message between the roles of one replica. It is ignored if another replica sends it. */
  interface Local {}

  /**
   * A local message that the {@link Network} delivers after a delay. It serves as a timer where the
   * next tick would be too late.
   */
  interface Timed extends Local {
    long afterMs();
  }

  /**
   * A message of the protocol at a ballot. A role drops it if the ballot is of another {@link
   * Epoch} than its own.
   */
  interface AtBallot {
    Ballot ballot();
  }

  /**
   * Asks whether earlier payloads have arrived. It takes their path, so the receiver knows. The
   * answer repeats the number, which the sender changes when it sends a payload again.
   */
  interface Question {
    long question();
  }

  // ---------------------------------------------------------------- to an acceptor

  sealed interface ToAcceptor extends Message {}

  /**
   * Phase 1a, for every slot from {@code from} on. The proposer repeats it with a later slot to
   * request the next page of the promise.
   */
  record Prepare(Ballot ballot, long from) implements ToAcceptor, AtBallot {}

  /**
   * Phase 2a.
   *
   * @param chosen the prefix that the leader knows to be chosen
   * @param requestsVote the acceptor is to accept the batch, and not just to pass it on to its
   *     learner
   */
  record Accept(Ballot ballot, long slot, Batch batch, long chosen, boolean requestsVote)
      implements ToAcceptor, AtBallot {
    public Accept(Ballot ballot, long slot, Batch batch, long chosen) {
      this(ballot, slot, batch, chosen, true);
    }
  }

  /**
   * Phase 2a without the batches: asks for the votes in slots {@code first} to {@code last}, whose
   * accepts were sent before.
   */
  record AskVotes(Ballot ballot, long first, long last, long question)
      implements ToAcceptor, AtBallot, Question {}

  /**
   * From a learner that has sent all slots before {@code next}. It is for the learner here, but
   * must not overtake the accepts that wait for the acceptor's disk.
   */
  record AskGap(long next, long question) implements ToAcceptor, Question {}

  /** From the local learner, at each change and from time to time: this prefix is applied here. */
  record Known(long chosen) implements ToAcceptor, Local {}

  /** A timer: the lease that delayed the answer to a prepare has expired. */
  record GrantEnded(long afterMs) implements ToAcceptor, Timed {}

  /**
   * From another replica's acceptor: asks whether its incarnation descends from the one that the
   * receiver has recorded. {@code as} is the status of the sender's disk.
   */
  record Hello(IncarnationHistory history, DiskStatus.Kind as) implements ToAcceptor {}

  /** The answer to a hello. */
  record Met(Incarnation incarnation, DiskStatus.Kind as, Opinion opinion) implements ToAcceptor {}

  /** A peer's verdict on whether a disk still holds all votes that its replica has sent. */
  enum Opinion {
    /** The peer votes, and has recorded an earlier incarnation from which this one descends. */
    VOUCHES,
    /** The peer has recorded no incarnation that conflicts with this one. */
    TRUSTS,
    /** The replica that was asked cannot tell, since its own disk is new or has lost something. */
    ABSTAINS,
    /**
     * The peer has recorded a conflicting incarnation, but its own disk may be the outdated one.
     */
    DOUBTS,
    /** The peer has recorded an incarnation from which this one does not descend. */
    OBJECTS
  }

  /**
   * Asks whether the ballot is still the highest promised one. {@code number} identifies the
   * request.
   */
  record Confirm(Ballot ballot, long number) implements ToAcceptor, AtBallot {}

  /** The leader at this ballot has given up its lease for good (package paxos.lease). */
  record Release(Ballot ballot) implements ToAcceptor, AtBallot {}

  /**
   * From a gateway, before a membership change: asks for the acceptor's {@link Incarnation}, which
   * identifies its data directory. The answer is {@link DiskIs}.
   */
  record AskDisk(long question) implements ToAcceptor {}

  // ---------------------------------------------------------------- to a proposer

  sealed interface ToProposer extends Message {}

  /**
   * Phase 1b, one page: the acceptances from slot {@code from} on, in slot order.
   *
   * @param next the first slot of the next page, or 0 if this is the last
   * @param chosen the prefix that is applied at the acceptor's replica
   * @param truncated the prefix that the acceptor has truncated: all of it is chosen
   */
  record Promise(
      Ballot ballot, long from, List<Acceptance> accepted, long next, long chosen, long truncated)
      implements ToProposer, AtBallot {}

  /**
   * The answer to any request at a ballot below the promised one. If {@code ballot} equals {@code
   * promised}, the acceptor withdraws its promise, because its disk has turned out to be an old
   * copy.
   */
  record Rejected(Ballot ballot, Ballot promised) implements ToProposer, AtBallot {}

  /** The answer to {@link AskVotes}, if the acceptor does not hold the batches of these slots. */
  record Missing(Ballot ballot, long question, List<Long> slots) implements ToProposer, AtBallot {}

  /** An acceptor does not answer the owner of this ballot, because its disk is in a long write. */
  record Writing(Ballot ballot) implements ToProposer, AtBallot {}

  /** The acceptor has promised no higher ballot. */
  record Confirmed(Ballot ballot, long number) implements ToProposer, AtBallot {}

  /**
   * From the local learner: a quorum has accepted this slot at this ballot. {@code acceptors} is in
   * the order of their answers.
   */
  record SlotChosen(Ballot ballot, long slot, List<ReplicaId> acceptors)
      implements ToProposer, Local, AtBallot {}

  /**
   * From a gateway: encoded commands, to be chosen in this order. An acceptor whose disk is under
   * repair sends it without commands, to ask an idle leader for another slot.
   */
  record Submit(Bytes commands) implements ToProposer {}

  /** From a gateway: asks where the commands are that it has submitted so far. */
  record AskReceipt(long question) implements ToProposer, Question {}

  /**
   * From a replica whose operator wants other members: the next epoch, encoded. The leader proposes
   * it, unless it ends another epoch than the current one.
   */
  record Change(Bytes epoch) implements ToProposer {}

  /**
   * From a gateway: requests a read index, the slot that it must apply before it answers the reads
   * that have arrived so far.
   */
  record Read(long id) implements ToProposer {}

  /**
   * A timer that lets the leader propose a batch that it has held back. Either commands have
   * gathered for long enough, or the local learner has applied the slots before the leader's first
   * no-op.
   */
  record Alarm(long afterMs) implements ToProposer, Timed {}

  /**
   * From the local elector: make a ballot with a round above {@code above}, and lead.
   *
   * @param chosen the prefix that the local learner knows
   * @param silent the replicas that do not answer the elector, such as a leader that has died
   */
  record Lead(long above, long chosen, List<ReplicaId> silent) implements ToProposer, Local {
    public Lead(long above, long chosen) {
      this(above, chosen, List.of());
    }
  }

  /**
   * From the elector of a replica that an operator or a slow leader wants to lead: the leader at
   * this ballot should hand over to it.
   */
  record HandOver(Ballot ballot) implements ToProposer, AtBallot {}

  /**
   * From the local elector: another replica leads at the ballot {@code leader}. The proposer stops
   * trying to lead if its own ballot is lower.
   */
  record StepDown(Ballot leader) implements ToProposer, Local {}

  // ---------------------------------------------------------------- to a learner

  sealed interface ToLearner extends Message {}

  /** Phase 2b, from an acceptor to the learner of the ballot's replica. */
  record Accepted(Ballot ballot, long slot) implements ToLearner, AtBallot {}

  /** From the local acceptor: this acceptance is on disk. {@code chosen} comes from the accept. */
  record Journaled(Ballot ballot, long slot, Batch batch, long chosen)
      implements ToLearner, Local, AtBallot {}

  /**
   * From the local acceptor, which has not accepted this batch: the leader proposes it to others.
   */
  record Proposed(Ballot ballot, long slot, Batch batch, long chosen)
      implements ToLearner, Local, AtBallot {}

  /**
   * From the local disk: the acceptances of the local acceptor from this slot on, for a learner
   * that has restarted or could not hold them.
   */
  record Recalled(long from, List<Acceptance> accepted) implements ToLearner, Local {}

  /** From the local disk: the applied batches from this slot on, which the peer is owed. */
  record PageRead(ReplicaId peer, long from, List<Batch> batches) implements ToLearner, Local {}

  /** From the local acceptor, which has passed on all accepts before this {@link AskGap}. */
  record GapAsked(ReplicaId peer, long next, long question) implements ToLearner, Local {}

  /** The answer to {@link AskGap}, if this slot has been sent and the learner does not hold it. */
  record Gap(long question, long from) implements ToLearner {}

  /**
   * From the leader at this ballot: the prefix is chosen, and each slot of it that was proposed at
   * this ballot was chosen at this ballot.
   */
  record Chosen(Ballot ballot, long chosen) implements ToLearner, AtBallot {}

  /** From a learner that has applied all slots before this one, and asks for the later ones. */
  record Fetch(long from) implements ToLearner {}

  /** This peer is in a later epoch, so it has slots that are missing here. */
  record FetchFrom(ReplicaId peer) implements ToLearner, Local {}

  /**
   * The answer to a {@link Fetch}: the chosen batches of slots {@code from}, {@code from + 1}, and
   * so on. {@code chosen} is the last slot that the sender has applied.
   */
  record Learned(long from, List<Batch> batches, long chosen) implements ToLearner {}

  /** The answer to a fetch of truncated slots: the sender offers a snapshot that covers them. */
  record SnapshotOffer(Snapshot snapshot) implements ToLearner {}

  /**
   * From a learner that receives a snapshot: it asks for the piece that begins at byte {@code
   * offset}.
   */
  record FetchSnapshot(Snapshot snapshot, long offset) implements ToLearner {}

  /** A piece of a snapshot. If {@code bytes} is empty, the sender does not have the snapshot. */
  record SnapshotPiece(Snapshot snapshot, long offset, Bytes bytes) implements ToLearner {}

  // ---------------------------------------------------------------- to an elector

  sealed interface ToElector extends Message {}

  /**
   * From the local acceptor, at most once a tick. {@code leader} is the highest ballot of a
   * prepare, accept or confirm that it has not rejected since its last report, or {@link
   * Ballot#NONE}.
   */
  record Heard(Ballot leader, Ballot promised) implements ToElector, Local {}

  /**
   * From the local acceptor: whether it may vote. Sent at each change, and repeated while it may
   * not.
   */
  record Voting(boolean voting) implements ToElector, Local {}

  /**
   * From the local learner, at each change and periodically: its applied prefix, and whether it is
   * catching up.
   */
  record Progress(long chosen, boolean behind) implements ToElector, Local {}

  /**
   * From the local proposer: it has restarted or needs a new ballot. The elector answers with
   * {@link Lead} if this replica is the leader or a candidate.
   */
  record ProposerStarted() implements ToElector, Local {}

  /** From the local proposer: its no-op at this ballot is chosen, it serves. */
  record Leading(Ballot ballot) implements ToElector, Local, AtBallot {}

  /**
   * From the local proposer: it no longer tries to lead at {@code ballot}. {@code rejectedBy} is
   * the higher ballot that it met, or {@link Ballot#NONE} if no quorum answered in time.
   */
  record StoodDown(Ballot ballot, Ballot rejectedBy) implements ToElector, Local, AtBallot {}

  /**
   * From the local proposer: some acceptors have promised a higher ballot than its own, and it
   * still reaches a quorum. The elector decides whether it makes a ballot above that one.
   */
  record Outbid(Ballot ballot, Ballot promised) implements ToElector, Local, AtBallot {}

  /**
   * The answer to {@link HandOver}: the leader at this ballot has no open slots, and proposes
   * nothing for a while. The receiver should lead.
   */
  record Successor(Ballot ballot) implements ToElector, AtBallot {}

  /** From a leader whose machine is slow: asks a voter for its figures. */
  record AskFigures() implements ToElector {}

  /** The answer to {@link AskFigures}, from a voter that is up to date. */
  record Measured(Figures figures) implements ToElector {}

  /**
   * From the slow leader at this ballot: the receiver should take over.
   *
   * @param probationMs if the receiver turns slow within this time, it must not move on
   */
  record Nominate(Ballot ballot, Slowness why, long probationMs) implements ToElector, AtBallot {}

  /** From the local links: the process of a replica seems to have ended. This is only a hint. */
  record Gone(ReplicaId replica) implements ToElector, Local {}

  record Ping(long at) implements ToElector {}

  /**
   * A ping as it travels between two replicas, with the checksum of the sender's state at its last
   * applied slot. The receiver compares it (package paxos.acceptor.admission), and its elector gets
   * the ping.
   */
  record CheckedPing(long at, long slot, long checksum) implements ToElector {}

  /**
   * The answer to a ping: the link works in both directions.
   *
   * @param at as in the ping
   * @param timeOfDay the time on the wall clock of the replica that answers
   */
  record Pong(long at, long timeOfDay) implements ToElector {}

  /**
   * The entry of one replica in a token. {@code reach}: the replicas with which it exchanges
   * messages.
   */
  record TokenEntry(
      ReplicaId replica,
      boolean suspects,
      Ballot promised,
      long chosen,
      boolean eligible,
      List<ReplicaId> reach) {}

  /**
   * The token that travels round the ring.
   *
   * @param forced an operator asked for it: every replica counts as a suspecter
   */
  record Token(long round, ReplicaId initiator, List<TokenEntry> path, boolean forced)
      implements ToElector {}

  record TokenAck(long round, ReplicaId initiator, int pathLength) implements ToElector {}

  /**
   * Announces the result of an election: {@code winner} should try to lead, with a round above
   * those of all ballots that the entries in {@code path} have promised.
   */
  record Coordinator(long round, ReplicaId initiator, ReplicaId winner, List<TokenEntry> path)
      implements ToElector {}

  /** Asks a peer directly whether it suspects the leader, after tokens have failed to elect one. */
  record AskSuspicion(long round) implements ToElector {}

  /**
   * The answer to {@link AskSuspicion}. It is also sent when an old token arrives. If the request
   * or token had an outdated round, {@code round} tells its sender the current one.
   */
  record Suspicion(long round, TokenEntry entry) implements ToElector {}

  /** From the console: hold an election now. */
  record Elect() implements ToElector, Local {}

  /** From the console: the leader should hand over to this replica. */
  record TakeOver() implements ToElector, Local {}

  // ---------------------------------------------------------------- to a gateway

  sealed interface ToGateway extends Message {}

  /** From the local elector, at each change: the ballot of the presumed leader. */
  record Leader(Ballot ballot) implements ToGateway, Local {}

  /** From a proposer that cannot take a submit or a read: it does not lead. */
  record NotLeading(Ballot promised) implements ToGateway {}

  /** From a leader whose queue of commands or reads is full: the gateway tries again later. */
  record Busy(Ballot ballot) implements ToGateway {}

  /**
   * The answer to {@link AskReceipt}.
   *
   * @param slot the commands that have arrived before the question are in the slots up to this one;
   *     {@link #QUEUED} while some of them wait for a slot
   * @param isMoving they are not all chosen yet, but the leader makes progress
   */
  record Receipt(long question, long slot, boolean isMoving) implements ToGateway {
    public static final long QUEUED = Long.MAX_VALUE;
  }

  /**
   * The read may be answered from any state that has applied this slot.
   *
   * @param time the time of the log at the leader, after the read has arrived there; 0 from a
   *     leader of 0.7.0 below {@link Level#RUNS}, whose reads this version does not serve
   */
  record ReadIndex(long id, long slot, long time) implements ToGateway {
    public ReadIndex(long id, long slot) {
      this(id, slot, 0);
    }
  }

  /**
   * The answer to {@link AskDisk}, whether the acceptor votes or not.
   *
   * @param applied the last slot that is applied there
   * @param level the highest {@link Level} that the replica knows
   */
  record DiskIs(long question, Incarnation incarnation, long applied, int level)
      implements ToGateway {}

  /** From the local learner: the slot is applied, with these answers. */
  record Applied(long slot, List<CommandResult> results) implements ToGateway, Local {}

  // ---------------------------------------------------------------- to the server for clients

  sealed interface ToServer extends Message {}

  /**
   * From a replica whose subscribers have fallen behind their messages. The receiver slows its
   * publishers. It exists since {@link Level#MESSAGE_BACKLOGS}.
   *
   * @param slot the messages up to this slot are handed over
   * @param isEmpty no message waits, although the sender may not have applied all slots yet
   * @param publications a write waits if it has published to at least so many subscribers
   * @param notifications the same for its keyspace notifications
   */
  record Backlog(long slot, boolean isEmpty, long publications, long notifications)
      implements ToServer {
    /** The number of subscribers if no write has to wait. */
    public static final long NEVER = Long.MAX_VALUE;

    public boolean isOver() {
      return publications == NEVER && notifications == NEVER;
    }
  }

  /** Whether a message travels around the ring. In a server, only these use Akka remoting. */
  static boolean isOfRing(Message message) {
    return message instanceof Token
        || message instanceof TokenAck
        || message instanceof Coordinator;
  }
}
