package synod.tools.sim.clients;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import synod.base.Bytes;
import synod.base.Invariant;
import synod.commands.Reply;
import synod.store.log.Command;
import synod.tools.sim.net.ClientNetwork;
import synod.tools.sim.net.ConnectionPool;
import synod.tools.sim.net.RedisConnection;
import synod.tools.sim.net.Replies;
import synod.tools.sim.world.SimulatedReplica;
import synod.tools.sim.world.World;

/**
 * Clients that keep what they read until {@code CLIENT TRACKING} invalidates it. A writer gives all
 * keys the same new value at once. I39: a client never holds two different values, since no reply
 * overtakes an invalidation. In the end it holds the last one, or none. The clients also send
 * pipelines of reads and writes, whose reads are answered from earlier positions in the log.
 */
final class TrackingClients implements Listeners.Listener {
  private static final List<String> KEYS = List.of("tracked:a", "tracked:b", "tracked:c");

  private final ClientNetwork network;
  private final World world;
  private final int most;
  private final SplittableRandom random;
  private final ConnectionPool writer;
  private final List<Cache> caches = new ArrayList<>();
  private long values;

  private final class Cache {
    private final RedisConnection connection;
    private final boolean optsIn;
    private boolean hasPipeline;
    private final Map<String, Reply> kept = new TreeMap<>();

    Cache(RedisConnection connection) {
      this.connection = connection;
      String mode =
          List.of("", "", " OPTIN", " OPTOUT", " BCAST PREFIX tracked:").get(random.nextInt(5));
      this.optsIn = mode.equals(" OPTIN");
      connection.onMessage(this::takes);
      connection.send(List.of("HELLO", "3"), this::closeAfterError);
      connection.send(List.of(("CLIENT TRACKING ON" + mode).split(" ", -1)), this::closeAfterError);
    }

    private void closeAfterError(Reply reply) {
      if (Replies.isError(reply)) {
        connection.close();
      }
    }

    private boolean takes(Reply reply) {
      if (!(reply instanceof Reply.Message message)) {
        return false;
      }
      Reply keys = message.items().get(1);
      if (keys.equals(Reply.NIL)) {
        kept.clear();
      }
      Reply.itemsOf(keys).forEach(key -> kept.remove(Replies.text(key)));
      return true;
    }

    void read(String key) {
      if (optsIn) {
        connection.send(List.of("CLIENT", "CACHING", "YES"), this::closeAfterError);
      }
      connection.send(List.of("GET", key), reply -> keep(key, reply));
    }

    /** It waits for its last pipeline. Otherwise the writes would overload a slow world. */
    void sendPipeline() {
      if (hasPipeline) {
        return;
      }
      hasPipeline = true;
      for (int left = 2 + random.nextInt(10); left > 0; left--) {
        switch (random.nextInt(8)) {
          case 0 -> write(connection);
          case 1, 2, 3 -> connection.send("INCR", "tracked:count");
          default -> read(anyKey());
        }
        if (random.nextInt(8) == 0 && connection.replica().isUp()) {
          write(writer.to(connection.replica()));
        }
      }
      connection.send(List.of("PING"), reply -> hasPipeline = false);
    }

    private void keep(String key, Reply value) {
      if (!Replies.isError(value)) {
        kept.put(key, value);
        Invariant.check(
            kept.values().stream().allMatch(value::equals),
            "I39: %s reads %s, and holds %s",
            this,
            key,
            kept);
      }
    }

    @Override
    public String toString() {
      return "a cache at " + connection.replica().self();
    }
  }

  TrackingClients(ClientNetwork network, int most, SplittableRandom random) {
    this.network = network;
    this.world = network.world();
    this.most = most;
    this.random = random;
    this.writer = new ConnectionPool(network);
  }

  @Override
  public void act() {
    caches.removeIf(one -> !one.connection.isOpen());
    Optional<SimulatedReplica> at = world.anyAlive(random);
    if (caches.size() < most) {
      at.ifPresent(replica -> caches.add(new Cache(network.connect(replica))));
      return;
    }
    Cache cache = caches.get(random.nextInt(caches.size()));
    switch (random.nextInt(20)) {
      case 0 -> cache.connection.close();
      case 1 -> Listeners.readLate(cache.connection, random);
      case 2, 3, 4, 5 -> at.map(writer::to).ifPresent(this::write);
      case 6, 7, 8, 9 -> cache.sendPipeline();
      default -> cache.read(anyKey());
    }
  }

  private String anyKey() {
    return KEYS.get(random.nextInt(KEYS.size()));
  }

  private void write(RedisConnection to) {
    List<String> request = new ArrayList<>(List.of("MSET"));
    values++;
    KEYS.forEach(key -> request.addAll(List.of(key, "v" + values)));
    to.send(request, reply -> {});
  }

  @Override
  public Optional<String> missing() {
    return caches.stream()
        .filter(one ->
            one.connection.isOpen() && !one.kept.values().stream().allMatch(lastAt(one)::equals))
        .map(one -> one + " holds " + one.kept + ", not " + lastAt(one))
        .findFirst();
  }

  private static Reply lastAt(Cache cache) {
    List<Bytes> get = List.of(Bytes.utf8("get"), Bytes.utf8(KEYS.get(0)));
    return cache.connection.replica().state().reader().read(get, Command.CallLimits.NONE);
  }
}
