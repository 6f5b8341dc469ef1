package synod.replica.peers;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import synod.paxos.Message;
import synod.paxos.ReplicaId;
import synod.paxos.proposer.BusyReplicas;

/**
 * Knows which replicas apply a long slot. Each sends a {@link #NOTICE} from within that slot, again
 * and again, and is busy until another message arrives. Safe for use by several threads.
 */
public final class LongSlots implements BusyReplicas {
  /** The busy notice: a ping with a time that no elector sends. */
  public static final Message.Ping NOTICE = new Message.Ping(Long.MIN_VALUE + 8);

  /** A notice expires after this time, because the peer's machine may have failed. */
  static final long TIMEOUT_MS = 20_000;

  /**
   * After applying a long slot, a replica tolerates silence for this time, until it hears its peers
   * again.
   */
  static final long RECOVERY_MS = 500;

  /**
   * A gap between two queries uses up at most this much of the recovery time. Otherwise a garbage
   * collection after a long slot could consume all of it before the elector checks.
   */
  static final long MAX_PAUSE_MS = 100;

  private final LongSupplier clock;
  private final Map<ReplicaId, Long> busyUntil = new ConcurrentHashMap<>();
  private volatile boolean hasBegun;
  private volatile long writesUntil = Long.MIN_VALUE;
  private long recoveryLeftMs;
  private long askedAt;

  /** {@code clock} tells the elapsed time in ms. */
  public LongSlots(LongSupplier clock) {
    this.clock = clock;
  }

  /**
   * Records that this replica is applying a long slot. The slot counts as finished when a role next
   * calls a method of {@link BusyReplicas}.
   */
  public void begin() {
    hasBegun = true;
  }

  /** Starts a grace period for all replicas, because a long write blocks the local acceptor. */
  public void writes(long ms) {
    writesUntil = clock.getAsLong() + ms;
  }

  /**
   * Records a message from a peer. A {@link #NOTICE} marks the peer as busy, and any other message
   * clears that mark. Returns whether the message is a notice, which must not be delivered to a
   * role.
   */
  public boolean heard(ReplicaId peer, Message message) {
    boolean isNotice = message instanceof Message.Ping ping && ping.at() == NOTICE.at();
    if (isNotice) {
      busyUntil.put(peer, clock.getAsLong() + TIMEOUT_MS);
    } else {
      forget(peer);
    }
    return isNotice;
  }

  /** Whether the last message of the peer was a {@link #NOTICE} that has not expired. */
  public boolean isBusy(ReplicaId peer) {
    return clock.getAsLong() < busyUntil.getOrDefault(peer, Long.MIN_VALUE);
  }

  public void forget(ReplicaId peer) {
    if (!busyUntil.isEmpty()) {
      busyUntil.remove(peer);
    }
  }

  @Override
  public boolean isInGracePeriod(ReplicaId peer) {
    return mayMissPongs(peer) || isWriting();
  }

  @Override
  public boolean isWriting() {
    return clock.getAsLong() < writesUntil;
  }

  @Override
  public boolean mayMissPongs(ReplicaId peer) {
    return hasJustBeenBusy() || isBusy(peer);
  }

  @Override
  public boolean isAnyInGracePeriod() {
    return hasJustBeenBusy()
        || isWriting()
        || busyUntil.keySet().stream().anyMatch(this::isInGracePeriod);
  }

  @Override
  public boolean holdUpSlots() {
    return hasJustBeenBusy()
        || (!busyUntil.isEmpty()
            && busyUntil.values().stream().anyMatch(until -> clock.getAsLong() < until));
  }

  private synchronized boolean hasJustBeenBusy() {
    long now = clock.getAsLong();
    if (hasBegun) {
      hasBegun = false;
      recoveryLeftMs = RECOVERY_MS;
    } else if (recoveryLeftMs > 0) {
      recoveryLeftMs -= Math.min(now - askedAt, MAX_PAUSE_MS);
    }
    askedAt = now;
    return recoveryLeftMs > 0;
  }
}
