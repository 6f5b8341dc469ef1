package synod.paxos.lease;

import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongSupplier;
import synod.paxos.time.LogClock;

/**
 * The lease of this replica, for the readers of its state. It belongs to the process: each
 * incarnation of the proposer publishes its {@link LeaderLease} here. Thread-safe.
 *
 * <p>Another replica applies a slot only after the local proposer has announced it, or the local
 * learner has applied it. Clients here can see a slot as soon as the learner has begun to apply it,
 * which may be before the proposer knows of it. So the greater of the announced and the begun slot
 * covers every acknowledged write, and every state that any client has read. Slots that are still
 * open need not be waited for.
 */
public final class ReadLease {
  private final LogClock.Source clock;
  private final LongSupplier applied;
  private final LongSupplier begun;
  private volatile Optional<Validity> validity = Optional.empty();
  private long reads;

  /**
   * A published lease, which is valid until {@code end}.
   *
   * @param renewal from this moment, reads go through the proposer so that it renews the lease;
   *     never after {@code end}
   * @param chosen the prefix that the proposer may have announced
   */
  record Validity(Moment renewal, Moment end, long chosen) {}

  /**
   * Creates a lease that is not valid until the proposer publishes one.
   *
   * @param applied the last slot that is applied at this replica
   * @param begun the slot that is being applied, or else the last applied one
   */
  public ReadLease(LogClock.Source clock, LongSupplier applied, LongSupplier begun) {
    this.clock = clock;
    this.applied = applied;
    this.begun = begun;
  }

  /**
   * Whether the state of this replica may serve a read that has arrived before this call. If not,
   * the read asks the leader as usual. Without a lease this reads no clock.
   */
  public boolean allowsRead() {
    Optional<Validity> valid = validity;
    boolean allows = valid.isPresent() && allowsRead(valid.get());
    if (allows) {
      count();
    }
    return allows;
  }

  private boolean allowsRead(Validity valid) {
    return valid.renewal().left(clock) > 0 && index(valid) <= applied.getAsLong();
  }

  private long index(Validity valid) {
    return Math.max(valid.chosen(), begun.getAsLong());
  }

  /** For how many ms this replica may still use its lease; 0 without one. */
  public long remainingMs() {
    return validity.map(valid -> Math.max(0, valid.end().left(clock))).orElse(0L);
  }

  /**
   * Returns how often the lease has replaced a confirmation. A follower's request counts once,
   * although it may serve many reads.
   */
  public synchronized long reads() {
    return reads;
  }

  private synchronized void count() {
    reads++;
  }

  OptionalLong readIndex() {
    Optional<Validity> valid = validity;
    if (valid.isEmpty() || valid.get().end().left(clock) <= 0) {
      return OptionalLong.empty();
    }
    count();
    return OptionalLong.of(index(valid.get()));
  }

  LogClock.Source clock() {
    return clock;
  }

  void publish(Validity next) {
    validity = Optional.of(next);
  }

  void revoke() {
    validity = Optional.empty();
  }
}
