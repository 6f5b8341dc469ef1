package synod.replica.peers;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import synod.diagnostics.Contact;
import synod.paxos.Members;
import synod.paxos.Quorums;
import synod.paxos.ReplicaId;

/**
 * Detects that this replica is partitioned from others that may still be serving. Only the event
 * loop uses it, and safety never depends on it. A replica is not cut off
 *
 * <ol>
 *   <li>while it reaches the leader, or leads and reaches a quorum;
 *   <li>during an election, however long, in which it reaches a quorum;
 *   <li>if the processes of so many others have ended that they cannot serve either;
 *   <li>because of time in which it did not run itself.
 * </ol>
 */
public final class Isolation {
  /**
   * After this many suspect timeouts with an unreachable leader, the replica is cut off. A dead
   * leader is suspected after two at most.
   */
  private static final int TIMEOUT_WITH_LEADER = 3;

  /**
   * A gap between checks counts for at most the suspect timeout divided by this number. A longer
   * gap means that this process was paused.
   */
  private static final int MIN_CHECKS = 4;

  private final ReplicaId self;
  private final View view;
  private final long suspectMs;

  /** The other voters that have answered, and whose processes have not ended since. */
  private final Set<ReplicaId> running = new TreeSet<>();

  private OptionalLong checkedAt = OptionalLong.empty();
  private long inDoubtMs;
  private long unservedMs;
  private long withLeaderOutOfReachMs;

  /** What the replica knows of the others at this moment. */
  public interface View {
    Members voters();

    Optional<ReplicaId> leader();

    /**
     * Returns whether the replica has answered recently, or is known to be busy. It is true for
     * this replica.
     */
    boolean reaches(ReplicaId replica);

    /**
     * Returns whether the replica's process counts as ended, as when its machine refuses
     * connections.
     */
    boolean hasEnded(ReplicaId replica);
  }

  public Isolation(ReplicaId self, View view, Duration suspect) {
    this.self = self;
    this.view = view;
    this.suspectMs = suspect.toMillis();
  }

  /** Updates the timers on each tick. {@code now} is a monotonic time in ms. */
  public void check(long now) {
    long passed = Math.min(now - checkedAt.orElse(now), suspectMs / MIN_CHECKS);
    checkedAt = OptionalLong.of(now);
    List<ReplicaId> voters = view.voters().replicas();
    for (ReplicaId voter : voters) {
      if (view.reaches(voter)) {
        running.add(voter);
      }
    }
    running.removeIf(peer -> peer.equals(self) || !voters.contains(peer) || view.hasEnded(peer));
    unservedMs = isServed() ? 0 : unservedMs + passed;
    inDoubtMs = isInDoubt() ? inDoubtMs + passed : 0;
    if (isServed() || !othersMayServe()) {
      withLeaderOutOfReachMs = 0;
    } else if (view.leader().isPresent()) {
      withLeaderOutOfReachMs += passed;
    }
  }

  /**
   * Restarts the timeouts after an operator has healed a link, so that the peers have time to
   * answer.
   */
  public void restart() {
    inDoubtMs = 0;
    withLeaderOutOfReachMs = 0;
  }

  /**
   * Returns the current connectivity. A reachable leader ends a partition at once, even between
   * checks.
   */
  public Contact contact() {
    if (isServed()) {
      return Contact.IN_TOUCH;
    }
    boolean isInDoubt = isInDoubt();
    boolean hasLasted =
        (isInDoubt && inDoubtMs >= suspectMs)
            || withLeaderOutOfReachMs >= TIMEOUT_WITH_LEADER * suspectMs;
    return hasLasted ? Contact.CUT_OFF : isInDoubt ? Contact.IN_DOUBT : Contact.IN_TOUCH;
  }

  /**
   * Returns whether this replica cannot expect a quorum soon. That is so if it is cut off, if too
   * many voters' processes have ended to form a phase-2 quorum, or if an election takes unusually
   * long.
   */
  public boolean lacksQuorum() {
    return alive() < view.voters().quorums().phase2()
        || contact() == Contact.CUT_OFF
        || (!isServed() && unservedMs >= TIMEOUT_WITH_LEADER * suspectMs);
  }

  /** Returns whether the voters whose processes may still run are too few for an election. */
  public boolean tooManyHaveEnded() {
    Quorums quorums = view.voters().quorums();
    return alive() < Math.max(quorums.phase1(), quorums.phase2());
  }

  private long alive() {
    return view.voters().replicas().stream().filter(voter -> !view.hasEnded(voter)).count();
  }

  private boolean isServed() {
    return view.leader().equals(Optional.of(self))
        ? reached() >= view.voters().quorums().phase2()
        : view.leader().filter(view::reaches).isPresent();
  }

  private boolean isInDoubt() {
    Quorums quorums = view.voters().quorums();
    return reached() < Math.max(quorums.phase1(), quorums.phase2()) && othersMayServe();
  }

  private int reached() {
    int reached = 0;
    for (ReplicaId voter : view.voters().replicas()) {
      reached += view.reaches(voter) ? 1 : 0;
    }
    return reached;
  }

  private boolean othersMayServe() {
    return running.size() >= view.voters().quorums().phase2();
  }
}
