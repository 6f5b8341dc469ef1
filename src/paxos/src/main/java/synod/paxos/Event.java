package synod.paxos;

import java.util.List;

/**
 * Something that happened on one replica. Logs, status, live view and tests read the stream of
 * events, which is in order. Operators read the names in the log.
 */
public sealed interface Event {

  /** A role begins an incarnation: at the start of the process, or after a crash. */
  record RoleStarted(String role, int restarts) implements Event {}

  record RoleCrashed(String role, String why) implements Event {}

  // proposer
  record BallotMade(Ballot ballot) implements Event {}

  record Prepared(Ballot ballot, long from) implements Event {}

  /**
   * Phase 1 is done: {@code adopted} slots keep an earlier batch, {@code gaps} become no-ops.
   *
   * @param acceptors the quorum whose promises have completed it
   */
  record Recovered(Ballot ballot, long from, int adopted, int gaps, List<ReplicaId> acceptors)
      implements Event {}

  /** The batch that is proposed next in this slot is one that was accepted at an earlier ballot. */
  record Adopted(Ballot ballot, long slot, Ballot from) implements Event {}

  record Proposed(Ballot ballot, long slot, int bytes) implements Event {}

  record Retransmitted(Ballot ballot, long slot) implements Event {}

  /**
   * The wall clocks show {@code ms} of downtime that no monotonic clock has measured.
   *
   * @param counted whether the log time advances by that amount
   */
  record Downtime(long ms, boolean counted) implements Event {}

  /** The leader's own no-op is chosen: this replica leads and serves. */
  record Led(Ballot ballot, long slot) implements Event {}

  /**
   * The proposer has stopped trying to lead. {@code rejectedBy} is a higher ballot, or {@link
   * Ballot#NONE}.
   */
  record StoodDown(Ballot ballot, Ballot rejectedBy, StoodDown.Reason reason) implements Event {
    public enum Reason {
      OUTBID,
      OTHER_LEADER,
      /** An acceptor that promised the ballot had an old copy of its disk. */
      OLD_COPY,
      NOT_VOTING,
      NOTHING_CHOSEN
    }
  }

  /** Some acceptors have promised a higher ballot, but the proposer still reaches a quorum. */
  record Outbid(Ballot ballot, Ballot promised) implements Event {}

  /** The leader has stopped proposing, so that the successor can take over. */
  record HandsOver(Ballot ballot, ReplicaId successor) implements Event {}

  /** The successor did not take over in time, so the leader resumes proposing. */
  record GoesOn(Ballot ballot, ReplicaId successor) implements Event {}

  /** A confirmation of reads begins. Programs read the names of this event and of its fields. */
  record ReadRound(Ballot ballot, long round, int reads) implements Event {}

  /**
   * Waiting reads were piggybacked on this slot; {@code reads} is their number. They are answered
   * when the slot is chosen, which also confirms the ballot.
   */
  record ReadsRide(Ballot ballot, long slot, int reads) implements Event {}

  // acceptor
  record Promised(Ballot ballot) implements Event {}

  record Accepted(Ballot ballot, long slot) implements Event {}

  record Rejected(Ballot ballot, Ballot promised) implements Event {}

  /** The status of the disk has changed, or an acceptor has started with it. */
  record Stands(DiskStatus status) implements Event {}

  /** The replica is not a voter, so its acceptor only forwards proposals to its learner. */
  record Listens() implements Event {}

  /**
   * Another replica is distrusted, because its incarnation does not descend from {@code met}, the
   * one recorded here.
   */
  record Distrusted(ReplicaId replica, Incarnation incarnation, Incarnation met) implements Event {}

  record Truncated(long slot) implements Event {}

  // learner
  /** A slot is chosen. {@code acceptors} is the quorum that accepted it. */
  record SlotChosen(Ballot ballot, long slot, List<ReplicaId> acceptors) implements Event {}

  record Applied(long slot, int commands) implements Event {}

  /**
   * The members have changed. {@code latest} is true if this replica knows of no slot after the
   * change.
   */
  record EpochBegan(Epoch epoch, boolean latest) implements Event {}

  record FellBehind(long applied, long chosen) implements Event {}

  record CaughtUp(long applied) implements Event {}

  record SnapshotBegun(Snapshot snapshot, ReplicaId from) implements Event {}

  /** An earlier process has received a part of the snapshot, which is still here. */
  record SnapshotResumed(Snapshot snapshot, long received) implements Event {}

  /**
   * This replica has stopped receiving the snapshot, because it is of no use any more, or because
   * no replica has it.
   */
  record SnapshotAbandoned(Snapshot snapshot) implements Event {}

  record SnapshotDamaged(Snapshot snapshot) implements Event {}

  record SnapshotInstalled(long slot, long bytes) implements Event {}

  // elector
  record LeaderChanged(Ballot ballot) implements Event {}

  record Suspected(Ballot leader, long silentMs) implements Event {}

  record TokenStarted(long round) implements Event {}

  record TokenForwarded(long round, ReplicaId initiator, ReplicaId to, int entries)
      implements Event {}

  /** The successor did not acknowledge in time; the token goes to the next. */
  record HopSkipped(long round, ReplicaId initiator, ReplicaId skipped) implements Event {}

  /**
   * Elections have failed repeatedly, so the elector asks all peers directly whether they suspect
   * the leader, instead of sending a token round the ring.
   */
  record PeersAsked(long round) implements Event {}

  record RingClosed(long round, ReplicaId initiator, List<ReplicaId> path) implements Event {}

  /** An election has a winner. {@code forced} is true if an operator has asked for the election. */
  record Elected(
      long round, ReplicaId winner, List<ReplicaId> suspecters, boolean forced, Merit merit)
      implements Event {
    /**
     * Why this replica has won.
     *
     * @param prefix the last slot that it knew to be chosen
     * @param compared the candidates that were still tied before the deciding rule, including the
     *     winner
     * @param passedOver the voters that have lost in spite of a higher id, priority or prefix, or
     *     because they led before
     */
    public record Merit(
        Elected.Reason reason,
        long prefix,
        List<ReplicaId> compared,
        List<PassedOver> passedOver) {}

    public record PassedOver(ReplicaId replica, Obstacle obstacle) {}

    /** The first rule of an election by which a voter has lost, in the order of the rules. */
    public enum Obstacle {
      ABSENT,
      NOT_ELIGIBLE,
      NO_QUORUM,
      SHORTER_PREFIX,
      LED_BEFORE,
      LOWER_PRIORITY,
      LOWER_ID
    }

    public enum Reason {
      ONLY_CANDIDATE,
      LONGEST_PREFIX,
      PRIORITY,
      ID,
      /** The election was forced, and only the leader had an equally long prefix. */
      LEADER_YIELDS
    }
  }

  /** An election has no winner. {@code suspecting} of the {@code replicas} suspect the leader. */
  record ElectionAborted(long round, ElectionAborted.Reason reason, int suspecting, int replicas)
      implements Event {
    public enum Reason {
      FEW_SUSPECT,
      NO_CANDIDATE
    }
  }

  /** This replica leads at this ballot and is slow, so it asks a faster voter to take over. */
  record Nominates(Ballot ballot, Slowness why) implements Event {}

  /** The slow leader at this ballot has asked this replica to take over. */
  record Nominated(Ballot ballot, Slowness why) implements Event {}

  /** This replica keeps the leadership although it is slow: its predecessor was slow too. */
  record StaysSlow(Ballot ballot, Slowness why) implements Event {}

  /** A request that this replica lead has ended. {@code reach} lists the reachable replicas. */
  record TakeoverEnded(TakeoverEnded.Reason reason, List<ReplicaId> reach) implements Event {
    public enum Reason {
      LEADS,
      NOT_VOTING,
      NO_QUORUM,
      BEHIND,
      NOT_PROMISED,
      NO_LEADER,
      NOT_HANDED_OVER
    }
  }

  record ReachChanged(List<ReplicaId> reach) implements Event {}

  /**
   * The result of comparing this machine's wall clock with those of the other replicas has changed.
   */
  record ClockCompared(ClockState state, long aheadMs) implements Event {}

  /** See {@link ClockCompared}. */
  enum ClockState {
    /** It agrees with a majority of the wall clocks. */
    RIGHT,
    /** A majority agrees on another time of day. */
    WRONG,
    /** No majority agrees. */
    DISPUTED
  }
}
