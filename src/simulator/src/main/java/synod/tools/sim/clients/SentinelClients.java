package synod.tools.sim.clients;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import synod.base.Invariant;
import synod.commands.Reply;
import synod.tools.sim.net.ClientNetwork;
import synod.tools.sim.net.RedisConnection;
import synod.tools.sim.net.Replies;
import synod.tools.sim.world.SimulatedReplica;
import synod.tools.sim.world.World;

/**
 * Clients that find the leader as those of Redis Sentinel do: they subscribe to {@code
 * +switch-master}, and then ask for the master. I39: one that has heard of a switch knows the
 * leader in the end.
 */
final class SentinelClients implements Listeners.Listener {
  private static final int MOST = 2;

  private final ClientNetwork network;
  private final World world;
  private final SplittableRandom random;
  private final List<Follower> followers = new ArrayList<>();

  private static final class Follower {
    private final RedisConnection connection;
    private Optional<String> master = Optional.empty();

    Follower(RedisConnection connection) {
      this.connection = connection;
      connection.onMessage(this::takes);
      connection.send("SUBSCRIBE", "+switch-master");
    }

    /** The form is {@code name old-host old-port new-host new-port}. */
    private boolean takes(Reply reply) {
      if (!Replies.text(reply, 0).equals("message")) {
        return false;
      }
      String[] words = Replies.text(reply, 2).split(" ", -1);
      Invariant.check(
          master.orElse(words[1]).equals(words[1]),
          "I39: %s is followed by %s",
          master,
          List.of(words));
      master = Optional.of(words[3]);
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
    if (followers.size() < MOST) {
      world.anyAlive(random).ifPresent(at -> followers.add(new Follower(connect(at))));
    } else if (random.nextInt(10) == 0) {
      world.anyAlive(random).map(this::connect).ifPresent(SentinelClients::ask);
    }
  }

  private RedisConnection connect(SimulatedReplica at) {
    return random.nextBoolean()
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
        .map(
            one ->
                "a client of the sentinel "
                    + one.connection.replica().self()
                    + " follows "
                    + one.master)
        .findFirst();
  }
}
