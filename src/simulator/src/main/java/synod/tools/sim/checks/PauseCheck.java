package synod.tools.sim.checks;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import synod.base.Invariant;
import synod.commands.Reply;
import synod.tools.sim.net.ClientNetwork;
import synod.tools.sim.net.RedisConnection;
import synod.tools.sim.net.Replies;
import synod.tools.sim.world.SimulatedReplica;
import synod.tools.sim.world.World;

/**
 * Pauses the replicas of a cluster that serves, one at a time.
 *
 * <p>I42: after a change of a user is acknowledged, a replica that wakes grants nothing by the old
 * rights. I43: it starts no write of a client that has left, and serves those that have stayed.
 */
final class PauseCheck {
  private static final int ROUNDS = 3;

  /** In microseconds, as all times here. Longer than a suspect timeout, also by a slow clock. */
  private static final long LONG_PAUSE = 2_000_000;

  private static final long ANSWERED_WITHIN = 30_000_000;
  private static final long SETTLED = 500_000;

  private static final String GRANT = "ACL SETUSER paused reset on nopass ~* &* +@all";
  private static final String LOGIN = "AUTH paused any";

  /** Each ends the rights of open connections, and refuses {@link #LOGIN}. */
  private static final List<List<String>> REVOCATIONS =
      List.of(
          List.of("ACL DELUSER paused"),
          List.of("ACL SETUSER paused off"),
          List.of("ACL SETUSER paused resetpass -@all"),
          List.of("ACL SETUSER paused off", "ACL SETUSER paused resetpass on"),
          List.of("ACL DELUSER paused", "ACL SETUSER paused on ~* &* +@all"));

  private static final List<String> REQUESTS =
      List.of(
          "GET paused",
          "SET paused old",
          "SUBSCRIBE paused",
          "ACL USERS",
          "SYNOD SESSION OPEN",
          "CONFIG SET slowlog-max-len 64");

  private final ClientNetwork network;
  private final World world;
  private final SplittableRandom random;

  PauseCheck(ClientNetwork network, SplittableRandom random) {
    this.network = network;
    this.world = network.world();
    this.random = random;
  }

  void acrossChangesOfUsers() {
    for (int round = 0; round < ROUNDS; round++) {
      revokeDuringPause(anyOf(world.alive()));
    }
  }

  void besideClientsThatGiveUp() {
    for (int round = 0; round < ROUNDS; round++) {
      giveUpDuringPause(anyOf(world.alive()));
    }
  }

  private void revokeDuringPause(SimulatedReplica paused) {
    insist(paused, GRANT);
    Map<String, RedisConnection> clients = new LinkedHashMap<>();
    for (String request : REQUESTS) {
      RedisConnection client = network.connect(paused);
      Reply reply = await(send(client, LOGIN));
      Invariant.check(reply.equals(Reply.OK), "I42: a valid log-in gets %s", reply);
      clients.put(request, client);
    }
    clients.put(LOGIN, network.connect(paused));

    SimulatedReplica other = pause(paused);
    anyOf(REVOCATIONS).forEach(change -> insist(other, change));
    Map<String, List<Reply>> replies = new LinkedHashMap<>();
    clients.forEach((request, client) -> replies.put(request, send(client, request)));
    wake(paused, random.nextBoolean() ? LONG_PAUSE : random.nextLong(1_000));

    replies.forEach((request, reply) ->
        Invariant.check(
            Replies.isError(await(reply)),
            "I42: %s serves %s by old rights",
            paused.self(),
            request));
    clients.values().forEach(RedisConnection::close);
  }

  private void giveUpDuringPause(SimulatedReplica paused) {
    RedisConnection early = network.connect(paused);
    RedisConnection patient = network.connect(paused);
    insist(paused, "DEL paused");

    SimulatedReplica other = pause(paused);
    List<RedisConnection> leaving = List.of(early, network.connect(paused));
    leaving.forEach(client -> send(client, anyOf(List.of("SET paused old", "DEL paused"))));
    List<Reply> ofPatient = send(patient, "SET patient done");
    pass(LONG_PAUSE);
    leaving.forEach(RedisConnection::close);
    insist(other, "SET paused new");
    wake(paused, random.nextLong(LONG_PAUSE));

    Reply served = await(ofPatient);
    Invariant.check(served.equals(Reply.OK), "I43: a client that has stayed gets %s", served);
    pass(SETTLED);
    Reply value = insist(other, "GET paused");
    Invariant.check(
        value.equals(Reply.text("new")),
        "I43: %s has started a write whose client had left",
        paused.self());
    patient.close();
  }

  /** Returns another replica. */
  private SimulatedReplica pause(SimulatedReplica replica) {
    pass(SETTLED);
    world.log(() -> "-- " + replica.self() + " pauses");
    replica.pause(10 * ANSWERED_WITHIN);
    return anyOf(world.alive().stream().filter(other -> other != replica).toList());
  }

  private void wake(SimulatedReplica replica, long after) {
    pass(after);
    world.log(() -> "-- " + replica.self() + " wakes");
    replica.pause(0);
  }

  /** Retries the request until it succeeds, since the paused replica may have been the leader. */
  private Reply insist(SimulatedReplica at, String request) {
    long end = world.timeline().now() + ANSWERED_WITHIN;
    while (true) {
      RedisConnection client = network.connect(at);
      Reply reply = await(send(client, request));
      client.close();
      if (!Replies.isError(reply)) {
        return reply;
      }
      Invariant.check(world.timeline().now() < end, "I14: %s gets %s", request, reply);
      pass(SETTLED);
    }
  }

  /** The result gets the reply. */
  private static List<Reply> send(RedisConnection client, String request) {
    List<Reply> reply = new ArrayList<>();
    client.send(List.of(request.split(" ", -1)), reply::add);
    return reply;
  }

  private Reply await(List<Reply> reply) {
    long end = world.timeline().now() + ANSWERED_WITHIN;
    Invariant.check(
        world.timeline().runUntil(() -> !reply.isEmpty(), end), "I14: no reply around a pause");
    return reply.get(0);
  }

  private void pass(long micros) {
    world.timeline().run(world.timeline().now() + micros);
  }

  private <T> T anyOf(List<T> all) {
    return all.get(random.nextInt(all.size()));
  }
}
