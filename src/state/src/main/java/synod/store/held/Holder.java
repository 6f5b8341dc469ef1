package synod.store.held;

import synod.paxos.ReplicaId;
import synod.store.log.SessionId;

/**
 * The session of a gateway that has sent blocking pops lately. It lapses when the log has not heard
 * from it for {@link #LAPSE_MS}, and its pops are orphans then.
 *
 * <p>That time passes in two halves, and the second begins only with a slot. So an outage of the
 * whole log counts for one half at most, and the replica can report after it.
 *
 * @param until the end of the present half, by the time of the log
 * @param isOverdue whether that is the second one
 */
public record Holder(long session, long until, boolean isOverdue) {
  public static final long LAPSE_MS = 10_000;

  /** The log hears from the session at this time. */
  public static Holder heard(long session, long now) {
    return new Holder(session, now + LAPSE_MS / 2, false);
  }

  /** The first half is over at this time. */
  public Holder overdue(long now) {
    return new Holder(session, now + LAPSE_MS / 2, true);
  }

  /** A later session of its replica has begun. */
  public Holder superseded() {
    return new Holder(session, 0, true);
  }

  public ReplicaId replica() {
    return SessionId.of(session).replica();
  }
}
