package synod.tools.sim.saturation;

import static synod.tools.sim.saturation.Testbed.SECOND;

import java.util.List;
import java.util.stream.IntStream;
import synod.base.Invariant;
import synod.commands.Reply;
import synod.tools.sim.net.RedisConnection;
import synod.tools.sim.net.Replies;

/** A client that holds locks of five seconds for the rest of the run, and checks that. */
public final class LockHolder {
  private static final String LEASE_MS = "5000";
  private static final long RENEWAL = 3 * SECOND / 2;

  private final Testbed bed;
  private final RedisConnection connection;
  private final List<String> locks;

  public LockHolder(Testbed bed, int at) {
    this(bed, at, 1);
  }

  /** Renews so many locks in one pipeline. */
  public LockHolder(Testbed bed, int at, int count) {
    this.locks = IntStream.range(0, count).mapToObj(i -> count == 1 ? "lock" : "lock" + i).toList();
    this.bed = bed;
    this.connection = bed.connect(at);
    locks.forEach(lock -> connection.send("SET", lock, "mine", "PX", LEASE_MS));
    renewAll();
  }

  private void renewAll() {
    locks.forEach(this::renew);
  }

  private void renew(String lock) {
    long sentAt = bed.now();
    connection.send(
        List.of("PEXPIRE", lock, LEASE_MS),
        reply -> {
          Invariant.check(
              reply.equals(new Reply.Int(1)), "I46: a renewal gets %s", Replies.show(reply));
          if (lock.equals(locks.getLast())) {
            bed.world().timeline().at(Math.max(bed.now(), sentAt + RENEWAL), this::renewAll);
          }
        });
  }
}
