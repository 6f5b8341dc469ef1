package synod.tools.sim.clients;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import synod.base.Invariant;
import synod.tools.sim.net.ClientNetwork;
import synod.tools.sim.net.RedisConnection;
import synod.tools.sim.script.Knob;
import synod.tools.sim.world.World;

/** The clients of a world that wait for messages or changes, and the writers that cause these. */
public final class Listeners {
  private static final long SETTLED_WITHIN = 5_000_000;

  private final World world;
  private final List<Listener> all = new ArrayList<>();

  /** A group of clients with its own check. */
  interface Listener {
    /** Does one thing at random. */
    void act();

    /** What some client still has to get; empty if all are up to date. */
    Optional<String> missing();
  }

  private final SplittableRandom random;
  private boolean isResting;

  public Listeners(ClientNetwork network) {
    this.world = network.world();
    this.random = new SplittableRandom(world.settings().seed() + 53);
    int each = world.settings().number(Knob.LISTENERS);
    if (each > 0) {
      all.add(new Subscribers(network, each, random.split()));
      all.add(new TrackingClients(network, each, random.split()));
      all.add(new SentinelClients(network, random.split()));
      all.add(new Followers(network, each, random.split()));
    }
  }

  public void start() {
    if (!isResting && !all.isEmpty()) {
      all.get(random.nextInt(all.size())).act();
      world.timeline().in(1 + random.nextLong(random.nextBoolean() ? 2_000 : 30_000), this::start);
    }
  }

  /**
   * The faults have ended. I39: each listener gets all that it was promised, or is disconnected.
   */
  public void check() {
    isResting = true;
    boolean isSettled = world.timeline().poll(SETTLED_WITHIN, () -> missing().isEmpty());
    Invariant.check(isSettled, "I39: %s", missing());
  }

  private List<String> missing() {
    return all.stream().flatMap(listener -> listener.missing().stream()).toList();
  }

  /** The client reads nothing for a while. */
  static void readLate(RedisConnection connection, SplittableRandom random) {
    connection.wire().setReading(false);
    connection
        .replica()
        .world()
        .timeline()
        .in(random.nextLong(600_000), () -> connection.wire().setReading(true));
  }
}
