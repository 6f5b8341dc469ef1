package synod.tools.sim.overload;

import static synod.tools.sim.saturation.Testbed.SECOND;

import java.util.List;
import synod.base.Invariant;
import synod.commands.Reply;
import synod.paxos.Event;
import synod.tools.sim.net.RedisConnection;
import synod.tools.sim.net.Replies;
import synod.tools.sim.saturation.Testbed;
import synod.tools.sim.world.Observer;
import synod.tools.sim.world.SimulatedReplica;

/** A client that holds a lock of five seconds at the busy replica, and the check for elections. */
final class Bystander implements Observer {
  private static final String LEASE_MS = "5000";
  private static final long RENEWAL = 3 * SECOND / 2;

  private final Testbed bed;
  private final RedisConnection connection;

  Bystander(Testbed bed, int at) {
    this.bed = bed;
    this.connection = bed.connect(at);
    bed.world().addObserver(this);
    connection.send("SET", "lock", "mine", "PX", LEASE_MS);
    renew();
  }

  private void renew() {
    long sentAt = bed.now();
    connection.send(
        List.of("PEXPIRE", "lock", LEASE_MS),
        reply -> {
          Invariant.check(
              reply.equals(new Reply.Int(1)), "I46: a renewal gets %s", Replies.show(reply));
          bed.world().timeline().at(Math.max(bed.now(), sentAt + RENEWAL), this::renew);
        });
  }

  @Override
  public void happened(SimulatedReplica at, Event event) {
    Invariant.check(!(event instanceof Event.BallotMade), "I46: %s is a candidate", at.self());
  }
}
