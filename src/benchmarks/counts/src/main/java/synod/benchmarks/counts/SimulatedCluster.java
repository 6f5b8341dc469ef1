package synod.benchmarks.counts;

import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import synod.commands.Reply;
import synod.tools.sim.net.ClientNetwork;
import synod.tools.sim.net.Line;
import synod.tools.sim.net.RedisConnection;
import synod.tools.sim.net.Replies;
import synod.tools.sim.script.Knob;
import synod.tools.sim.script.WorldSettings;
import synod.tools.sim.world.SimulatedReplica;
import synod.tools.sim.world.State;
import synod.tools.sim.world.World;

/**
 * Five simulated replicas without faults, and one connection to their leader. It uses only what the
 * simulator of version 0.4.0 has too.
 */
final class SimulatedCluster {
  /** The sizes and times of {@code conf/synod.conf}, a fast network and a fast disk. */
  private static final WorldSettings SETTINGS =
      new WorldSettings(1)
          .with(Knob.HEAP, 512)
          .with(Knob.TICK, 50)
          .with(Knob.WINDOW, 8)
          .with(Knob.TIMEOUT, 75)
          .with(Knob.BATCH_BYTES, 64 << 10)
          .with(Knob.PENDING_BYTES, 32 << 20)
          .with(Knob.WAITING_BYTES, 32 << 20)
          .with(Knob.DELAY, 100)
          .with(Knob.JITTER, 0)
          .with(Knob.SYNC, 200);

  private static final long TIMEOUT_MICROS = 5_000_000;

  private final World world = new World(SETTINGS, List.of());
  private final RedisConnection client;
  private final String sha;

  SimulatedCluster() throws ReflectiveOperationException {
    world.calm();
    world.start();
    suppressSnapshots();
    idle();
    client = new ClientNetwork(world).connect(world.leader().orElseThrow(), Line.FAST);
    sha = Replies.text(send(CountedLoad.preparation()));
  }

  /** The simulator takes a snapshot about every 20 slots, and each makes the writes copy pages. */
  private void suppressSnapshots() throws ReflectiveOperationException {
    Field isMaking = State.class.getDeclaredField("making");
    isMaking.setAccessible(true);
    for (SimulatedReplica replica : world.replicas()) {
      isMaking.set(replica.state(), true);
    }
  }

  void idle() {
    world.timeline().run(world.timeline().now() + TIMEOUT_MICROS);
  }

  SimulatedReplica leader() {
    return client.replica();
  }

  void run(CountedLoad load, int rounds) {
    for (int round = 0; round < rounds; round++) {
      send(load.round(round, sha));
    }
  }

  /** Returns the last reply. */
  private Reply send(List<List<String>> requests) {
    List<Reply> replies = new ArrayList<>();
    requests.forEach(request -> client.send(request, replies::add));
    long deadline = world.timeline().now() + TIMEOUT_MICROS;
    if (!world.timeline().runUntil(() -> replies.size() == requests.size(), deadline)
        || replies.stream().anyMatch(Reply.Failure.class::isInstance)) {
      throw new IllegalStateException(requests.get(0) + " has failed: " + replies);
    }
    return replies.getLast();
  }
}
