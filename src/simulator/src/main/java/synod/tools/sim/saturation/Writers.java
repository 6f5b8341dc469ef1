package synod.tools.sim.saturation;

import java.util.ArrayList;
import java.util.List;
import synod.commands.Reply;
import synod.tools.sim.net.ClientNetwork;
import synod.tools.sim.net.Line;
import synod.tools.sim.net.RedisConnection;
import synod.tools.sim.net.Replies;
import synod.tools.sim.world.SimulatedReplica;
import synod.tools.sim.world.Timeline;

/** Clients at one replica that write values of one size. Each has one request in flight. */
public final class Writers {
  private final Timeline timeline;
  private final String value;
  private final Load load;
  private final List<String> errors = new ArrayList<>();
  private final List<Long> times = new ArrayList<>();
  private long started;
  private long done;
  private long nextStart;
  private long slowest;
  private int waiting;
  private boolean isStopped;

  /**
   * What the clients send together.
   *
   * @param size the bytes of a value
   * @param bytesPerSecond 0 if they write as fast as they can
   * @param keys the number of different keys
   */
  public record Load(int clients, int size, long bytesPerSecond, long count, long keys) {
    private static final int FEW_KEYS = 2;

    /** So many values, as fast as possible. */
    public static Load burst(int clients, int size, long count) {
      return new Load(clients, size, 0, count, FEW_KEYS);
    }

    /** Values at a fixed rate, until the clients are stopped. */
    public static Load steady(int clients, int size, long bytesPerSecond) {
      return new Load(clients, size, bytesPerSecond, Long.MAX_VALUE, FEW_KEYS);
    }

    /** The same load, in which each value has its own key. */
    public Load withDistinctKeys() {
      return new Load(clients, size, bytesPerSecond, count, count);
    }
  }

  Writers(ClientNetwork network, SimulatedReplica at, Load load) {
    this.timeline = network.world().timeline();
    this.load = load;
    this.value = "v".repeat(load.size());
    for (int i = 0; i < load.clients(); i++) {
      planNext(network.connect(at, Line.FAST));
    }
  }

  private void planNext(RedisConnection connection) {
    if (started < load.count() && !isStopped) {
      String key = load.size() + ":" + started++ % load.keys();
      long at = Math.max(nextStart, timeline.now());
      nextStart =
          load.bytesPerSecond() == 0
              ? at
              : at + load.size() * Testbed.SECOND / load.bytesPerSecond();
      timeline.at(at, () -> send(connection, key));
    }
  }

  private void send(RedisConnection connection, String key) {
    long began = timeline.now();
    if (!isStopped) {
      waiting++;
      connection.send(List.of("SET", key, value), reply -> ended(connection, began, reply));
    }
  }

  private void ended(RedisConnection connection, long began, Reply reply) {
    waiting--;
    times.add(timeline.now() - began);
    slowest = Math.max(slowest, timeline.now() - began);
    if (Replies.isError(reply)) {
      errors.add(Replies.show(reply));
    } else {
      done++;
    }
    if (connection.isOpen()) {
      planNext(connection);
    }
  }

  /** The clients send no further request. */
  public void stop() {
    isStopped = true;
  }

  public boolean haveEnded() {
    return waiting == 0 && (isStopped || done + errors.size() == load.count());
  }

  /** The bytes of the acknowledged values. */
  public long bytes() {
    return done * load.size();
  }

  /** The longest time that a request has taken, in microseconds. */
  public long slowest() {
    return slowest;
  }

  void forgetTimes() {
    times.clear();
  }

  /** The 90th percentile of the times since {@link #forgetTimes}, in microseconds. */
  long p90() {
    return times.stream().sorted().skip(times.size() * 9L / 10).findFirst().orElse(Long.MAX_VALUE);
  }

  public List<String> errors() {
    return List.copyOf(errors);
  }
}
