package synod.paxos.acceptor.admission;

import java.util.List;
import java.util.Optional;
import synod.paxos.Ballot;
import synod.paxos.DiskStatus;
import synod.paxos.Envelope;
import synod.paxos.Epoch;
import synod.paxos.Incarnation;
import synod.paxos.Message;
import synod.paxos.acceptor.admission.StateComparison.Divergence;

/**
 * Distrusts the state that this process has found on its disk. A restore or a copied file may have
 * put it there, with slots that the cluster has never chosen. If it is ahead of the cluster, no
 * checksum can be compared, and a peer would take it for the newest state.
 *
 * <p><b>I30: no replica takes a state from one peer that the cluster has not chosen.</b>
 *
 * <ol>
 *   <li>A replica that finds another one behind its starting slot asks it for a read index. Only a
 *       leader answers, and names no slot below one that is chosen. So a lower index proves that
 *       the state is foreign, and the replica is diverged.
 *   <li>It gives those slots to no peer until it has a higher index, or has applied a further slot.
 *       If no leader answers in time, the cluster may need the slots to get one.
 *   <li>Even then it gives them only if its disk may vote ({@link AcceptorAdmission}). The
 *       exception is a peer in an earlier epoch, which cannot judge the disk.
 *   <li>A peer in a later epoch never gets them: in one history it would have them already. A sole
 *       voter that hears of such a peer is diverged.
 * </ol>
 *
 * <p>Thread-safe.
 */
public final class StartingState {
  /**
   * How long to wait for a leader's read index. It spans several pings, each of which triggers a
   * retry.
   */
  static final long TIMEOUT_MS = 3_000;

  private static final long NEVER = Long.MAX_VALUE;

  private final Host host;
  private final long slot;

  /**
   * The id of the read-index request. It differs from the gateway's ids and from that of the
   * previous process.
   */
  private final long readId;

  private volatile boolean isConfirmed;
  private volatile boolean hasWaited;
  private volatile long firstHeard = NEVER;

  /** Gives access to the local replica. */
  public interface Host {
    Epoch epoch();

    DiskStatus diskStatus();

    long applied();

    /** See {@link StateComparison#stop}. */
    void stop(Divergence found);
  }

  /**
   * Records the host's applied slot as the starting slot. Must be called after the host has loaded
   * its state, and before it applies any slot.
   */
  public StartingState(Incarnation process, Host host) {
    this.host = host;
    this.slot = host.applied();
    this.readId = -process.number();
    this.isConfirmed = slot == 0;
  }

  /**
   * Returns a read-index request for a peer whose ping shows it behind the unconfirmed starting
   * slot. The peer must belong to the same cluster.
   */
  public Optional<Envelope<?>> question(Envelope<?> heard) {
    return heard.message() instanceof Message.CheckedPing ping && ping.slot() < slot && isOpen()
        ? Optional.of(new Envelope<>(heard.to(), heard.from(), new Message.Read(readId)))
        : Optional.empty();
  }

  /**
   * Checks the starting state against a message of another replica, and marks this replica as
   * diverged if the message proves the state foreign. Returns whether a role may receive the
   * message.
   */
  public boolean hear(Envelope<?> envelope, long now) {
    if (!hasWaited) {
      firstHeard = Math.min(firstHeard, now);
      hasWaited = now - firstHeard >= TIMEOUT_MS;
    }
    Message message = envelope.message();
    if (message instanceof Message.CheckedPing ping && ping.slot() < slot && outranks(envelope)) {
      host.stop(new Divergence(slot, List.of(envelope.from())));
    }
    if (message instanceof Message.ReadIndex index) {
      if (index.id() == readId) {
        judge(index, envelope);
      }
      // Drop an index below the starting slot: the gateway would serve a state that was never
      // chosen.
      return index.id() != readId && index.slot() >= slot;
    }
    return !(message instanceof Message.Fetch fetch) || fetch.from() > slot || mayGive(envelope);
  }

  private void judge(Message.ReadIndex index, Envelope<?> envelope) {
    if (index.slot() >= slot) {
      isConfirmed = true;
    } else {
      host.stop(new Divergence(slot, List.of(envelope.from())));
    }
  }

  /**
   * Returns whether this replica is a sole voter and the sender is in a later epoch. A sole voter
   * elects itself, so no other leader can check its state.
   */
  private boolean outranks(Envelope<?> heard) {
    return isLater(heard) && host.epoch().voters().replicas().equals(List.of(heard.to()));
  }

  private boolean isLater(Envelope<?> heard) {
    return Epoch.numberIn(heard.members()) > Math.max(0, host.epoch().number());
  }

  private boolean mayGive(Envelope<?> fetch) {
    boolean isEarlier = Math.max(0, Epoch.numberIn(fetch.members())) < host.epoch().number();
    return !isLater(fetch)
        && isBelieved()
        && (isEarlier || host.diskStatus().is(DiskStatus.Kind.VOTING));
  }

  /**
   * Returns whether this replica may send the message. An announcement of a chosen slot is held
   * back while the starting state is in doubt. If the cluster has not chosen that slot, a peer in
   * an earlier epoch would wait for it forever.
   */
  public boolean maySend(Envelope<?> envelope) {
    return !(envelope.message() instanceof Message.Chosen chosen)
        || !chosen.ballot().equals(Ballot.NONE)
        || chosen.chosen() == 0
        || isBelieved();
  }

  private boolean isBelieved() {
    return hasWaited || !isOpen();
  }

  private boolean isOpen() {
    return !isConfirmed && host.applied() == slot;
  }
}
