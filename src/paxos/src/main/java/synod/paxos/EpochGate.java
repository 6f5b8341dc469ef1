package synod.paxos;

import java.util.Arrays;
import java.util.Optional;

/**
 * Filters the messages of other replicas by their epoch. Within an epoch, all messages of its
 * members pass. Across epochs, only catch-up and gateway messages pass, so a replica cannot vote or
 * lead in another replica's epoch.
 *
 * <p>Thread-safe.
 */
public final class EpochGate {
  private volatile Inside inside;
  private Optional<Envelope<?>> early = Optional.empty();

  /** An epoch, with the values that each message is checked against. */
  private static final class Inside {
    private final Epoch epoch;
    private final int number;
    private final long mark;
    private final int[] sortedIds;
    private final Members voters;

    Inside(Epoch epoch) {
      this.epoch = epoch;
      this.number = epoch.number();
      this.mark = epoch.mark();
      this.sortedIds = epoch.ids().stream().mapToInt(ReplicaId::number).sorted().toArray();
      this.voters = epoch.voters();
    }

    boolean hasMember(ReplicaId replica) {
      return Arrays.binarySearch(sortedIds, replica.number()) >= 0;
    }
  }

  /** What to do with a message. */
  public enum Verdict {
    /** The message is delivered to its role. */
    PASSES,
    /** The sender has a different member list, or is not a member. The message is dropped. */
    IS_FOREIGN,
    /** Its sender is in an earlier epoch: tell it how far the log has come. */
    IS_OLD,
    /** Its sender is in a later epoch: fetch the slots that are missing here. */
    IS_AHEAD
  }

  public EpochGate(Epoch epoch) {
    this.inside = new Inside(epoch);
  }

  public Epoch epoch() {
    return inside.epoch;
  }

  public int epochNumber() {
    return inside.number;
  }

  public boolean hasMember(ReplicaId replica) {
    return inside.hasMember(replica);
  }

  /** Returns a cached {@link Epoch#voters}, because that method sorts on each call. */
  public Members voters() {
    return inside.voters;
  }

  /** See {@link Epoch#mark}. */
  public long mark() {
    return inside.mark;
  }

  /**
   * Switches to the next epoch.
   *
   * @return a prepare of that epoch that arrived early. Delivering it now avoids waiting for its
   *     retransmission
   */
  public synchronized Optional<Envelope<?>> enter(Epoch next) {
    inside = new Inside(next);
    Optional<Envelope<?>> waiting = early;
    early = Optional.empty();
    return waiting.filter(envelope -> judge(envelope) == Verdict.PASSES);
  }

  /** Decides what to do with a message from another replica. */
  public Verdict judge(Envelope<?> envelope) {
    Inside here = inside;
    long theirs = envelope.members();
    if (theirs == here.mark && theirs != 0) {
      return here.hasMember(envelope.from()) || isForAll(envelope.message())
          ? Verdict.PASSES
          : Verdict.IS_FOREIGN;
    }
    int number = Epoch.numberIn(theirs);
    if (number == here.number || here.epoch.isOfOtherCluster(theirs)) {
      return Verdict.IS_FOREIGN;
    }
    if (isForAll(envelope.message())) {
      return Verdict.PASSES;
    }
    return number < here.number ? Verdict.IS_OLD : keep(envelope);
  }

  /**
   * Returns the message to send after {@link #judge} has refused one from another epoch. It helps
   * the replica that is behind to catch up. The result is empty for the other verdicts.
   *
   * @param applied the last slot that is applied here
   */
  public Optional<Envelope<?>> help(Envelope<?> refused, Verdict why, long applied) {
    return switch (why) {
      case PASSES, IS_FOREIGN -> Optional.empty();
      case IS_OLD ->
          Optional.of(
              new Envelope<>(
                  refused.to(), refused.from(), new Message.Chosen(Ballot.NONE, applied)));
      case IS_AHEAD ->
          Optional.of(
              new Envelope<>(refused.to(), refused.to(), new Message.FetchFrom(refused.from())));
    };
  }

  private Verdict keep(Envelope<?> envelope) {
    if (envelope.message() instanceof Message.Prepare) {
      synchronized (this) {
        early = Optional.of(envelope);
      }
    }
    return Verdict.IS_AHEAD;
  }

  /** Whether a replica of any epoch, or a newcomer, may send the message. */
  private static boolean isForAll(Message message) {
    return message instanceof Message.Fetch
        || message instanceof Message.Learned
        || message instanceof Message.AskGap
        || message instanceof Message.Gap
        || message instanceof Message.SnapshotOffer
        || message instanceof Message.FetchSnapshot
        || message instanceof Message.SnapshotPiece
        || (message instanceof Message.Chosen chosen && chosen.ballot().equals(Ballot.NONE))
        || message instanceof Message.Submit
        || message instanceof Message.AskReceipt
        || message instanceof Message.Read
        || (message instanceof Message.ToGateway && !(message instanceof Message.Local))
        || message instanceof Message.AskDisk;
  }
}
