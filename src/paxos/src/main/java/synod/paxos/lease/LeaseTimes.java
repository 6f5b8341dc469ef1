package synod.paxos.lease;

/**
 * The durations of a lease, in ms. They are not configurable, since safety needs all replicas to
 * agree on them.
 *
 * <p><b>The assumption:</b> while an acceptor's clock counts {@link #GRANT_MS}, the leader's counts
 * at least {@link #USE_MS}. That follows from {@link synod.base.ClockRate}, with a margin: the
 * leader's clock may be 9 % slow while the acceptor's is 9 % fast.
 */
public final class LeaseTimes {
  /** An acceptor answers no prepare of another replica for this long after a grant. */
  public static final long GRANT_MS = 100;

  /** A leader uses a grant for this long after it has asked for it. */
  public static final long USE_MS = 80;

  /**
   * A read triggers a renewal of the lease if the leader has sent no new accept or confirm for this
   * long.
   */
  static final long RENEW_MS = USE_MS / 2;

  private LeaseTimes() {}
}
