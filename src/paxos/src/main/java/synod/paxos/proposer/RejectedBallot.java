package synod.paxos.proposer;

import java.util.TreeSet;
import synod.paxos.Ballot;
import synod.paxos.Quorums;
import synod.paxos.ReplicaId;

/**
 * Decides whether a ballot that some acceptors reject can still win. They have promised a higher
 * ballot, of a new leader or of a candidate that died before it had a quorum. In the first case a
 * quorum rejects. In the second the leader should not stand down, or clients would wait for an
 * election.
 *
 * <p>A leader asks all acceptors at the first rejection. Only answers after that count.
 *
 * <ol>
 *   <li>It is lost when the acceptors that do not reject are too few for a quorum.
 *   <li>It is held when a quorum confirms the ballot.
 *   <li>If neither happens in time, because some acceptors are dead, a higher ballot can win if
 *       those that have answered are a quorum. The ones that reject this ballot will promise that
 *       one.
 * </ol>
 */
final class RejectedBallot {
  private final int replicas;
  private final Quorums quorums;
  private final TreeSet<ReplicaId> rejecting = new TreeSet<>();
  private final TreeSet<ReplicaId> confirming = new TreeSet<>();
  private Ballot highest = Ballot.NONE;
  private boolean open;
  private boolean told;
  private long since;

  /**
   * The number of the current confirmation. It is negative, so that answers cannot be confused with
   * those for reads.
   */
  private long confirmation;

  RejectedBallot(int replicas, Quorums quorums) {
    this.replicas = replicas;
    this.quorums = quorums;
  }

  boolean isOpen() {
    return open;
  }

  long confirmation() {
    return confirmation;
  }

  /** The highest ballot that an acceptor has promised instead. */
  Ballot highest() {
    return highest;
  }

  /**
   * Records that an acceptor has rejected the ballot in favour of {@code promised}. Returns whether
   * this is the first rejection.
   */
  boolean rejected(ReplicaId acceptor, Ballot promised, long now) {
    boolean first = !open;
    if (first) {
      open = true;
      told = false;
      since = now;
      confirmation--;
      highest = promised;
    }
    highest = promised.isAbove(highest) ? promised : highest;
    confirming.remove(acceptor);
    rejecting.add(acceptor);
    return first;
  }

  void confirmed(ReplicaId acceptor, long number) {
    if (open && number == confirmation && !rejecting.contains(acceptor)) {
      confirming.add(acceptor);
    }
  }

  /**
   * Returns whether the elector has yet to be told of the rejections, and marks it as told. So only
   * the first call after the first rejection returns true.
   */
  boolean isNews() {
    boolean news = !told;
    told = true;
    return news;
  }

  /** Returns whether so many acceptors reject the ballot that fewer than {@code quorum} remain. */
  boolean isLost(int quorum) {
    return replicas - rejecting.size() < quorum;
  }

  boolean isHeld() {
    return quorums.isPhase2(confirming);
  }

  /** Whether the acceptors that have answered are enough for a higher ballot. */
  boolean reachesQuorum() {
    TreeSet<ReplicaId> answered = new TreeSet<>(rejecting);
    answered.addAll(confirming);
    return quorums.isPhase1(answered) && quorums.isPhase2(answered);
  }

  /** The time since the first rejection, in ms. */
  long age(long now) {
    return now - since;
  }

  void end() {
    open = false;
    rejecting.clear();
    confirming.clear();
  }
}
