package synod.tools.sim.saturation;

import static synod.tools.sim.saturation.Testbed.SECOND;

import java.util.List;
import synod.base.Invariant;
import synod.commands.Reply;
import synod.tools.sim.net.RedisConnection;
import synod.tools.sim.net.Replies;

/** A client that holds a lock of five seconds for the rest of the run, and checks that. */
public final class LockHolder {
  private static final String LEASE_MS = "5000";
  private static final long RENEWAL = 3 * SECOND / 2;

  private final Testbed bed;
  private final RedisConnection connection;
  private final String invariant;

  /** {@code invariant}: the name of the check that fails if the lock is lost. */
  public LockHolder(Testbed bed, int at, String invariant) {
    this.bed = bed;
    this.connection = bed.connect(at);
    this.invariant = invariant;
    connection.send("SET", "lock", "mine", "PX", LEASE_MS);
    renew();
  }

  private void renew() {
    long sentAt = bed.now();
    connection.send(
        List.of("PEXPIRE", "lock", LEASE_MS),
        reply -> {
          Invariant.check(
              reply.equals(new Reply.Int(1)),
              "%s: a renewal gets %s",
              invariant,
              Replies.show(reply));
          bed.world().timeline().at(Math.max(bed.now(), sentAt + RENEWAL), this::renew);
        });
  }
}
