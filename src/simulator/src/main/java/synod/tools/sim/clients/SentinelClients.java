package synod.tools.sim.clients;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import synod.commands.Reply;
import synod.tools.sim.net.ClientNetwork;
import synod.tools.sim.net.RedisConnection;
import synod.tools.sim.net.Replies;
import synod.tools.sim.world.SimulatedReplica;
import synod.tools.sim.world.World;

/**
 * Clients that find the leader as those of Redis Sentinel do: they subscribe to {@code
 * +switch-master}, and then ask for the master. I39: each knows the leader in the end, also one
 * that was led to another replica while no leader was known.
 */
final class SentinelClients implements Listeners.Listener {
  private static final int MAX = 2;

  private final ClientNetwork network;
  private final World world;
  private final SplittableRandom random;
  private final List<Follower> followers = new ArrayList<>();

  private static final class Follower {
    private final RedisConnection connection;
    private Optional<String> master = Optional.empty();
    private int switches;

    /** {@code toAsk} is a second connection to the same port. */
    Follower(RedisConnection connection, RedisConnection toAsk) {
      this.connection = connection;
      connection.onMessage(this::takes);
      connection.send(
          List.of("SUBSCRIBE", "+switch-master"),
          reply -> {
            if (Replies.isError(reply)) {
              connection.close();
              toAsk.close();
            } else {
              ask(toAsk);
            }
          });
    }

    /** The answer may be older than a switch that has overtaken it. */
    private void ask(RedisConnection to) {
      int before = switches;
      to.send(
          List.of("SENTINEL", "get-master-addr-by-name", "synod"),
          reply -> {
            if (switches == before && reply instanceof Reply.Array) {
              master = Optional.of(Replies.text(reply, 0));
            }
            to.close();
          });
    }

    /** The form is {@code name old-host old-port new-host new-port}. */
    private boolean takes(Reply reply) {
      if (!Replies.text(reply, 0).equals("message")) {
        return false;
      }
      switches++;
      master = Optional.of(Replies.text(reply, 2).split(" ", -1)[3]);
      return true;
    }
  }

  SentinelClients(ClientNetwork network, SplittableRandom random) {
    this.network = network;
    this.world = network.world();
    this.random = random;
  }

  @Override
  public void act() {
    followers.removeIf(one -> !one.connection.isOpen());
    if (followers.size() < MAX) {
      world.anyAlive(random).ifPresent(at -> followers.add(follow(at)));
    } else if (random.nextInt(10) == 0) {
      world
          .anyAlive(random)
          .map(at -> connect(at, random.nextBoolean()))
          .ifPresent(SentinelClients::ask);
    }
  }

  private Follower follow(SimulatedReplica at) {
    boolean isToSentinelPort = random.nextBoolean();
    return new Follower(connect(at, isToSentinelPort), connect(at, isToSentinelPort));
  }

  private RedisConnection connect(SimulatedReplica at, boolean isToSentinelPort) {
    return isToSentinelPort
        ? network.connectToSentinel(at, network.drawLine())
        : network.connect(at);
  }

  private static void ask(RedisConnection to) {
    to.send("SENTINEL", "get-master-addr-by-name", "synod");
    to.send("SENTINEL", "replicas", "synod");
    to.send(List.of("SENTINEL", "sentinels", "synod"), reply -> to.close());
  }

  @Override
  public Optional<String> missing() {
    Optional<String> leader =
        world
            .leader()
            .flatMap(one -> one.epoch().member(one.self()))
            .map(member -> member.address().host());
    return followers.stream()
        .filter(
            one -> one.connection.isOpen() && one.master.isPresent() && !one.master.equals(leader))
        .map(one ->
            "a client of the sentinel "
                + one.connection.replica().self()
                + " follows "
                + one.master)
        .findFirst();
  }
}
