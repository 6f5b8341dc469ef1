package synod.paxos.proposer;

import java.util.ArrayList;
import java.util.List;
import synod.base.Invariant;
import synod.base.Levels;
import synod.paxos.Epoch;
import synod.paxos.Quorums;
import synod.paxos.ReplicaId;

/**
 * What a proposer is configured with in one epoch.
 *
 * @param replicas the replicas that vote, this one too
 * @param group see {@link Group}
 * @param timing see {@link Timing}
 * @param sizes see {@link Sizes}
 * @param stamps see {@link Stamps}
 */
public record ProposerSettings(
    List<ReplicaId> replicas,
    Quorums quorums,
    Group group,
    Timing timing,
    Sizes sizes,
    Stamps stamps) {
  /** The largest window that any version of Synod allows. */
  public static final int MAX_OPEN = 128;

  public ProposerSettings {
    replicas = List.copyOf(replicas);
    Invariant.check(quorums.meet(replicas.size()), "%s of %s do not meet", quorums, replicas);
  }

  /** Creates the settings for the first epoch, in which all replicas vote. */
  public ProposerSettings(List<ReplicaId> replicas, Quorums quorums, Timing timing, Sizes sizes) {
    this(
        replicas,
        quorums,
        new Group(0, 1, List.of()),
        timing,
        sizes,
        new Stamps(Levels.SPOKEN, /* countsDowntime= */ true));
  }

  /** Returns all replicas that receive the batches: the voters, and then the non-voting members. */
  List<ReplicaId> everybody() {
    if (group.nonVoters().isEmpty()) {
      return replicas;
    }
    List<ReplicaId> all = new ArrayList<>(replicas);
    all.addAll(group.nonVoters());
    return all;
  }

  /**
   * The parts of an {@link Epoch} that a proposer needs in addition to the voters.
   *
   * @param first its first slot
   * @param nonVoters members that do not vote
   */
  public record Group(int epoch, long first, List<ReplicaId> nonVoters) {
    public Group {
      nonVoters = List.copyOf(nonVoters);
    }

    public static Group of(Epoch epoch) {
      return new Group(
          epoch.number(),
          Math.max(1, epoch.first()),
          epoch.members().stream().filter(m -> !m.votes()).map(Epoch.Member::id).toList());
    }
  }

  /**
   * The settings that determine the level and the timestamp of a batch.
   *
   * @param countsDowntime whether the log time includes periods in which all replicas were down, as
   *     measured by wall clocks
   */
  public record Stamps(Levels levels, boolean countsDowntime) {}

  /**
   * Intervals and timeouts, in ms.
   *
   * @param heartbeatMs the interval at which an idle leader proposes a no-op, which a quorum must
   *     write to disk
   * @param keepAliveMs the interval at which an idle leader asks the acceptors to confirm its
   *     ballot, which needs no disk write
   * @param retransmitMs a message that is unanswered for this long is sent again
   * @param leaderTimeoutMs a leader that gets nothing chosen for this long stands down
   * @param quorumTimeoutMs how long the leader waits for the quorum that it has selected before it
   *     asks all acceptors ({@link QuorumSelector}). With 0, it always asks all of them
   * @param tellMs the interval at which the leader announces newly chosen slots to all replicas.
   *     With 0, it announces them at each tick
   * @param distantMs the round trip from which the quorum counts as distant, so that requests do
   *     not wait for earlier ones ({@link NetworkDelay}). With 0, it always counts as near
   */
  public record Timing(
      long heartbeatMs,
      long keepAliveMs,
      long retransmitMs,
      long leaderTimeoutMs,
      long quorumTimeoutMs,
      long tellMs,
      long distantMs) {
    /** Creates a timing without separate keep-alives, in which all acceptors are always asked. */
    public Timing(long heartbeatMs, long retransmitMs, long leaderTimeoutMs) {
      this(heartbeatMs, heartbeatMs, retransmitMs, leaderTimeoutMs, 0, 0, 0);
    }
  }

  /**
   * The size limits of a proposer.
   *
   * @param window slots that may be open at once
   * @param batchBytes with a near quorum, commands are gathered into batches of at most this size;
   *     a single submit that is larger makes a batch of its own
   * @param waitingBytes commands that may wait for a slot; beyond that, gateways are told {@code
   *     Busy}
   * @param messageBytes no batch grows beyond the commands that one message may have
   */
  public record Sizes(int window, int batchBytes, int waitingBytes, int messageBytes) {
    public Sizes(int window, int batchBytes, int waitingBytes) {
      this(window, batchBytes, waitingBytes, Integer.MAX_VALUE);
    }

    public Sizes {
      Invariant.check(window >= 1 && window <= MAX_OPEN, "a window of %s slots", window);
    }

    /**
     * The size to which a batch may grow with a distant quorum: 1 MiB with the default settings.
     */
    int distantBatchBytes() {
      int most = Math.min(Window.MAX_BYTES / window, messageBytes);
      return Math.max(batchBytes, (int) Math.min(16L * batchBytes, most));
    }
  }
}
