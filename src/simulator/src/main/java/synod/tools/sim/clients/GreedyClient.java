package synod.tools.sim.clients;

import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import synod.tools.sim.net.ClientNetwork;
import synod.tools.sim.net.ConnectionPool;
import synod.tools.sim.net.RedisConnection;
import synod.tools.sim.script.Knob;
import synod.tools.sim.script.WorldLimits;
import synod.tools.sim.world.World;

/**
 * Sends pipelines of short commands that add much data, and transactions that no link carries. It
 * waits for no answer. When its time is over, it deletes its keys, so that the others can write.
 */
public final class GreedyClient {
  private static final int KEYS = 60;
  private static final int PIPELINE = 20;
  private static final long PAUSE = 300_000;

  private static final String FILL =
      "for i = 1, 8 do redis.call('sadd', KEYS[1], string.rep('m', 2000) .. i) end";

  private final World world;
  private final ConnectionPool connections;
  private final SplittableRandom random;
  private final long end;

  /** {@code end} is in microseconds. */
  public GreedyClient(ClientNetwork network, long end) {
    this.world = network.world();
    this.connections = new ConnectionPool(network);
    this.random = new SplittableRandom(world.settings().seed() + 42);
    this.end = end;
  }

  public void start() {
    world.timeline().in(1 + random.nextLong(PAUSE), this::act);
  }

  private void act() {
    world.anyAlive(random).map(connections::to).ifPresent(this::act);
    start();
  }

  private void act(RedisConnection to) {
    if (world.timeline().now() > end) {
      if (to.replica().state().footprint() > world.settings().get(Knob.MEMORY) / 2) {
        deleteAll(to);
      }
      return;
    }
    switch (random.nextInt(5)) {
      case 0 -> deleteAll(to);
      case 1 -> watchMuch(to);
      default -> IntStream.range(0, PIPELINE).forEach(any -> grow(to));
    }
  }

  private static String key(int number) {
    return "g" + number;
  }

  private void grow(RedisConnection to) {
    String key = key(random.nextInt(KEYS));
    switch (random.nextInt(4)) {
      case 0 -> to.send("eval", FILL, "1", key(0));
      case 1 -> to.send("sunionstore", key, key(0));
      default -> to.send("setrange", key, "" + random.nextInt(30_000), "x");
    }
  }

  private static void deleteAll(RedisConnection to) {
    for (int first = 0; first < KEYS; first += PIPELINE) {
      Stream<String> keys = IntStream.range(first, first + PIPELINE).mapToObj(GreedyClient::key);
      to.send(Stream.concat(Stream.of("del"), keys).toList(), reply -> {});
    }
  }

  /**
   * Each request is small. The watched keys take from half the largest command to twice its size.
   */
  private void watchMuch(RedisConnection to) {
    for (int keys = 2 + random.nextInt(7); keys > 0; keys--) {
      to.send("watch", keys + "w".repeat(WorldLimits.COMMAND / 4));
    }
    Transactions.send(to, List.of(List.of("del", key(0))), reply -> {});
  }
}
