package synod.tools.sim.checks;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import synod.base.Invariant;
import synod.commands.Reply;
import synod.tools.sim.net.ClientNetwork;
import synod.tools.sim.net.RedisConnection;
import synod.tools.sim.net.Replies;
import synod.tools.sim.world.SimulatedLoop;
import synod.tools.sim.world.SimulatedReplica;
import synod.tools.sim.world.World;

/**
 * I49: a write whose client has left does not replace the newer, acknowledged write of that client.
 *
 * <p>Only a packet that had left the replica's machine may come late. Each fault here begins before
 * the older write is sent, so there is no such packet, and the check excuses nothing.
 */
final class WriteOrderCheck {
  private static final int ROUNDS = 3;
  private static final String KEY = "order";

  /** It exceeds its first budget, so it needs a trial on a worker. */
  private static final String SLOW_SCRIPT = "for i = 1, 300000 do end";

  /** In microseconds, as all times here. */
  private static final long SETTLED = 500_000;

  private static final long ANSWERED_WITHIN = 60_000_000;

  /** A client that leaves within 250 ms relies on its writes to run. Clocks may be 30 % slow. */
  private static final long MIN_TIMEOUT = 400_000;

  /** A replica learns that a client has left, and has its next tick. */
  private static final long NOTICED = 100_000;

  /** Longer than a gateway needs to find that a command is lost, and to send it again. */
  private static final long HEALED = 3_000_000;

  private final ClientNetwork network;
  private final World world;
  private final SplittableRandom random;

  WriteOrderCheck(ClientNetwork network, SplittableRandom random) {
    this.network = network;
    this.world = network.world();
    this.random = random;
  }

  /** The client's replica is cut off, as a follower or as the leader. The client goes elsewhere. */
  void acrossCuts() {
    for (int round = 0; round < ROUNDS; round++) {
      SimulatedReplica cut = anyOf(world.alive());
      RedisConnection client = connect(cut);
      world.log(() -> "-- " + cut.self() + " is cut off");
      world.network().isolate(cut.self());
      pass(random.nextLong(100_000));
      if (random.nextBoolean()) {
        ask(client, "SET", KEY, "old"); // until the replica hangs up
        client.close();
      } else {
        client.send("SET", KEY, "old");
        timeOut(client);
      }

      SimulatedReplica other = anyOf(world.alive().stream().filter(one -> one != cut).toList());
      insist(other, "SET", KEY, "new");
      pass(random.nextInt(4) > 0 ? 0 : random.nextLong(HEALED));
      world.log(() -> "-- the network heals");
      world.network().heal();
      checkThatTheNewerWriteStays(cut);
    }
  }

  /** Nothing fails. The write waits behind a slow script, and the client connects again. */
  void behindScripts() {
    for (int round = 0; round < ROUNDS; round++) {
      SimulatedReplica replica = anyOf(world.alive());
      RedisConnection client = connect(replica);
      SimulatedLoop loop = replica.process().orElseThrow().loop();
      world.log(() -> "-- a script takes long at " + replica.self());
      loop.hangWorkers("short-scripts", "long-scripts");
      client.send("EVAL", SLOW_SCRIPT + " -- " + round, "0");
      client.send("SET", KEY, "old");
      timeOut(client);

      world.timeline().in(random.nextLong(HEALED), loop::hangWorkers);
      insist(replica, "SET", KEY, "new");
      checkThatTheNewerWriteStays(replica);
    }
  }

  /** Returns a connection to a replica that serves. The key is missing. */
  private RedisConnection connect(SimulatedReplica at) {
    insist(at, "DEL", KEY);
    RedisConnection client = network.connect(at);
    pass(SETTLED);
    return client;
  }

  private void timeOut(RedisConnection client) {
    pass(MIN_TIMEOUT + random.nextLong(MIN_TIMEOUT));
    client.close();
    pass(NOTICED);
  }

  private void checkThatTheNewerWriteStays(SimulatedReplica first) {
    pass(HEALED);
    insist(first, "DEL", "nothing"); // follows all that its gateway still has
    Invariant.check(
        insist(first, "GET", KEY).equals(Reply.text("new")),
        "I49: a write through %s has replaced the newer write of its client",
        first.self());
  }

  /** Repeats the request on new connections until it succeeds. */
  private Reply insist(SimulatedReplica at, String... request) {
    long end = world.timeline().now() + ANSWERED_WITHIN;
    while (true) {
      RedisConnection client = network.connect(at);
      Reply reply = ask(client, request);
      client.close();
      if (!Replies.isError(reply)) {
        return reply;
      }
      Invariant.check(world.timeline().now() < end, "I14: %s gets %s", request[0], reply);
      pass(SETTLED);
    }
  }

  /** Returns {@link Replies#CLOSED} if the replica closes the connection. */
  private Reply ask(RedisConnection client, String... request) {
    List<Reply> reply = new ArrayList<>();
    client.send(List.of(request), reply::add);
    long end = world.timeline().now() + ANSWERED_WITHIN;
    Invariant.check(
        world.timeline().runUntil(() -> !reply.isEmpty(), end), "I14: no reply to %s", request[0]);
    return reply.get(0);
  }

  private void pass(long micros) {
    world.timeline().run(world.timeline().now() + micros);
  }

  private <T> T anyOf(List<T> all) {
    return all.get(random.nextInt(all.size()));
  }
}
