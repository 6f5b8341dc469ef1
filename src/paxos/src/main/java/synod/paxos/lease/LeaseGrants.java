package synod.paxos.lease;

import synod.paxos.Ballot;
import synod.paxos.Lease;
import synod.paxos.time.LogClock;

/**
 * The leases that one incarnation of an acceptor has granted. Nothing of it is on disk.
 *
 * <ol>
 *   <li>For {@link LeaseTimes#GRANT_MS} after a grant, no other replica gets a promise. The
 *       holder's replica does: it gives its lease up before it prepares again.
 *   <li>Only the highest ballot counts. It has completed phase 1, so all lower leases are over.
 *   <li>A release is final for its ballot. A delayed one therefore ends no lease that is in use.
 *   <li>After a restart no replica gets a promise for {@link LeaseTimes#GRANT_MS}.
 * </ol>
 */
public final class LeaseGrants implements Lease.Grantor {
  private final LogClock.Source clock;

  /**
   * The time until which a lease that an earlier incarnation granted may be valid. Its holder is
   * not known, so no replica gets a promise before then.
   */
  private final long silentUntil;

  private Ballot holder = Ballot.NONE;
  private boolean isReleased;
  private long until = Long.MIN_VALUE;

  private LeaseGrants(LogClock.Source clock, long silentUntil) {
    this.clock = clock;
    this.silentUntil = silentUntil;
  }

  /**
   * Creates the grantor of an acceptor that has never answered in its epoch, and so has granted no
   * lease.
   */
  public static LeaseGrants first(LogClock.Source clock) {
    return new LeaseGrants(clock, Long.MIN_VALUE);
  }

  /**
   * Creates the grantor of a restarted acceptor. It delays promises for the duration of one grant,
   * since the last incarnation may have granted a lease just now.
   */
  public static LeaseGrants restarted(LogClock.Source clock) {
    return new LeaseGrants(clock, clock.elapsed() + LeaseTimes.GRANT_MS);
  }

  @Override
  public void grant(Ballot ballot) {
    if (ballot.isAbove(holder)) {
      holder = ballot;
      isReleased = false;
    }
    if (ballot.equals(holder)) {
      until = clock.elapsed() + LeaseTimes.GRANT_MS;
    }
  }

  @Override
  public void release(Ballot ballot) {
    if (!ballot.isBelow(holder)) {
      holder = ballot;
      isReleased = true;
    }
  }

  @Override
  public long delayMs(Ballot ballot) {
    boolean isBound = !isReleased && !ballot.replica().equals(holder.replica());
    long end = isBound ? Math.max(until, silentUntil) : silentUntil;
    long now = clock.elapsed();
    return now < end ? end - now : 0;
  }
}
