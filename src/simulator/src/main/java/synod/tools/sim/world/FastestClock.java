package synod.tools.sim.world;

import java.util.TreeMap;
import synod.paxos.ReplicaId;

/**
 * A clock that has always run as fast as the fastest monotonic clock of a replica, and as real time
 * at least. No wall clock affects it.
 */
public final class FastestClock {
  /** In ms: a leader rounds once, and this class does too. */
  public static final long ROUNDING = 2;

  private final World world;

  /** The last readings, in microseconds. */
  private final TreeMap<ReplicaId, Long> readings = new TreeMap<>();

  private long readAt;
  private long micros;

  FastestClock(World world) {
    this.world = world;
  }

  public long ms() {
    long now = world.timeline().now();
    long most = now - readAt;
    for (SimulatedReplica one : world.replicas()) {
      long reading = one.clockMicros();
      most = Math.max(most, reading - readings.getOrDefault(one.self(), reading));
      readings.put(one.self(), reading);
    }
    readAt = now;
    micros += most;
    return micros / 1_000;
  }
}
