package synod.tools.sim.clients;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import synod.base.Invariant;
import synod.tools.sim.net.ClientNetwork;
import synod.tools.sim.net.ConnectionPool;
import synod.tools.sim.net.RedisConnection;
import synod.tools.sim.net.Replies;
import synod.tools.sim.world.World;

/**
 * Names caches, and writes many times the memory into them at any replica. Beside and within them
 * it writes keys that must stay: see {@link synod.tools.sim.checks.EvictionCheck}.
 *
 * <p>I33: caches cause no {@code OOM}. All other data of such a world fits into the smallest limit.
 */
public final class CacheClient {
  /** In database 0, where the other clients have their keys. */
  public static final String PREFIX = "page:";

  /** The number of the keys of each kind that must stay. */
  public static final int KEPT = 6;

  /** Is never a cache. */
  public static final int PLAIN = 3;

  /** Is a cache from time to time. */
  public static final int CHANGING = 4;

  /** The databases 1 and 2 swap their keys. */
  private static final List<String> CACHES = List.of("0 PREFIX " + PREFIX, "1", "2 SIZE 60000");

  private static final int PAGES = 100;
  private static final int PIPELINE = 6;
  private static final long PAUSE = 60_000;

  /** A slot does not delete so many elements, so later commands have to wait. */
  private static final String FILL =
      "for i = 1, 1200 do redis.call('sadd', KEYS[1], i) end return 1";

  private final World world;
  private final SplittableRandom random;
  private final long end;
  private final ConnectionPool connections;

  /** Those of {@link #CACHES} that may not be in the log yet. */
  private final List<String> unnamed = new ArrayList<>(CACHES);

  /** {@code end} is in microseconds. */
  public CacheClient(ClientNetwork network, long end) {
    this.world = network.world();
    this.connections = new ConnectionPool(network);
    this.random = new SplittableRandom(world.settings().seed() + 47);
    this.end = end;
  }

  public void start() {
    world.timeline().in(1 + random.nextLong(PAUSE), this::act);
  }

  private void act() {
    if (world.timeline().now() > end) {
      return;
    }
    world.anyAlive(random).map(connections::to).ifPresent(this::act);
    start();
  }

  private void act(RedisConnection to) {
    if (unnamed.isEmpty()) {
      Stream.generate(this::next).limit(PIPELINE).forEach(request -> send(to, request));
      read(to);
    } else {
      List.copyOf(unnamed).forEach(cache -> name(to, cache));
    }
  }

  private void name(RedisConnection to, String cache) {
    to.send(
        List.of(("synod cache add " + cache).split(" ", -1)),
        reply -> unnamed.removeIf(one -> one.equals(cache) && !Replies.isError(reply)));
  }

  private record Request(int database, List<String> arguments) {}

  private Request next() {
    int database = random.nextInt(CACHES.size());
    String page = PREFIX + random.nextInt(PAGES);
    int kept = random.nextInt(KEPT);
    return switch (random.nextInt(40)) {
      case 0 -> call(0, "set", "page" + kept, "kept");
      case 1 -> call(PLAIN, "set", PREFIX + kept, "kept", "px", "1000000000000");
      case 2 -> call(0, "synod", "lock", PREFIX + "lock" + kept, "me", "px", "1000000000000");
      case 3, 4 -> call(CHANGING, "setrange", PREFIX + kept, "1000", "x");
      case 5 -> call(0, "synod", "cache", random.nextBoolean() ? "add" : "remove", "" + CHANGING);
      case 6 -> call(PLAIN, "setrange", "job", "90000", "x");
      case 7 -> call(PLAIN, "del", "job");
      case 8 -> random.nextBoolean() ? call(1, "flushdb") : call(1, "swapdb", "1", "2");
      case 9 -> call(database, "eval", random.nextInt(4) == 0 ? FILL : "return 1", "1", page + "s");
      case 10, 11 -> call(database, "set", page, "short", "px", "300");
      default -> call(database, "setrange", page, Integer.toString(random.nextInt(40_000)), "x");
    };
  }

  private static Request call(int database, String... arguments) {
    return new Request(database, List.of(arguments));
  }

  private static void send(RedisConnection to, Request request) {
    to.send("select", "" + request.database());
    to.send(
        request.arguments(),
        reply ->
            Invariant.check(!Replies.isError(reply, "OOM"), "I33: %s gets %s", request, reply));
  }

  /** The replica reports such reads to the log, perhaps when their keys and caches are gone. */
  private void read(RedisConnection to) {
    for (int i = 0; i < PIPELINE; i++) {
      String page = PREFIX + random.nextInt(1 + random.nextInt(PAGES));
      send(to, call(random.nextInt(CACHES.size()), "getrange", page, "0", "0"));
    }
  }
}
