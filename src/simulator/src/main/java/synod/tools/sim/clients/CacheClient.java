package synod.tools.sim.clients;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Stream;
import synod.base.Bytes;
import synod.base.Invariant;
import synod.paxos.ReplicaId;
import synod.store.StoreReader;
import synod.store.caches.ReadReporter;
import synod.store.log.Answer;
import synod.store.log.Command;
import synod.store.log.Command.CallLimits;
import synod.store.log.Command.OfCaches;
import synod.store.log.Outcome;
import synod.tools.sim.world.SimulatedReplica;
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
  private static final List<OfCaches.Add> CACHES =
      List.of(
          new OfCaches.Add(0, Bytes.utf8(PREFIX), 0),
          new OfCaches.Add(1, Bytes.EMPTY, 0),
          new OfCaches.Add(2, Bytes.EMPTY, 60_000));

  private static final int PAGES = 100;
  private static final int PIPELINE = 6;
  private static final long PAUSE = 60_000;

  /** A slot does not delete so many elements, so later commands have to wait. */
  private static final String FILL =
      "for i = 1, 1200 do redis.call('sadd', KEYS[1], i) end return 1";

  private final World world;
  private final SplittableRandom random;
  private final long end;
  private final Map<ReplicaId, ReadReporter> reporters = new TreeMap<>();

  /** Those of {@link #CACHES} that may not be in the log yet. */
  private final List<OfCaches.Add> unnamed = new ArrayList<>(CACHES);

  /** {@code end} is in microseconds. */
  public CacheClient(World world, long end) {
    this.world = world;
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
    List<SimulatedReplica> alive = world.alive();
    if (!alive.isEmpty()) {
      SimulatedReplica at = alive.get(random.nextInt(alive.size()));
      if (unnamed.isEmpty()) {
        Stream.generate(this::next).limit(PIPELINE).forEach(command -> send(at, command));
        read(at);
      } else {
        List.copyOf(unnamed).forEach(cache -> name(at, cache));
      }
    }
    start();
  }

  private void name(SimulatedReplica at, OfCaches.Add cache) {
    if (at.isUp()) {
      at.write(cache, outcome -> unnamed.removeIf(one -> one.equals(cache) && isDone(outcome)));
    }
  }

  private static boolean isDone(Outcome outcome) {
    return outcome instanceof Outcome.Done done && done.answer() instanceof Answer.Replied;
  }

  private Command next() {
    int database = random.nextInt(CACHES.size());
    String page = PREFIX + random.nextInt(PAGES);
    int kept = random.nextInt(KEPT);
    return switch (random.nextInt(40)) {
      case 0 -> call(0, "set", "page" + kept, "kept");
      case 1 -> call(PLAIN, "set", PREFIX + kept, "kept", "px", "1000000000000");
      case 2 -> call(0, "synod", "lock", PREFIX + "lock" + kept, "me", "px", "1000000000000");
      case 3, 4 -> call(CHANGING, "setrange", PREFIX + kept, "1000", "x");
      case 5 ->
          random.nextBoolean()
              ? new OfCaches.Add(CHANGING, Bytes.EMPTY, 0)
              : new OfCaches.Remove(CHANGING, Bytes.EMPTY);
      case 6 -> call(PLAIN, "setrange", "job", "90000", "x");
      case 7 -> call(PLAIN, "del", "job");
      case 8 -> random.nextBoolean() ? call(1, "flushdb") : call(1, "swapdb", "1", "2");
      case 9 -> call(database, "eval", random.nextInt(4) == 0 ? FILL : "return 1", "1", page + "s");
      case 10, 11 -> call(database, "set", page, "short", "px", "300");
      default -> call(database, "setrange", page, Integer.toString(random.nextInt(40_000)), "x");
    };
  }

  private static Command call(int database, String... arguments) {
    return new Command.Call(
        Stream.of(arguments).map(Bytes::utf8).toList(), CallLimits.NONE.in(database));
  }

  private static void send(SimulatedReplica at, Command command) {
    if (at.isUp()) {
      at.write(command, outcome -> check(command, outcome));
    }
  }

  private static void check(Command command, Outcome outcome) {
    if (outcome instanceof Outcome.Done done && done.answer() instanceof Answer.Refused refused) {
      Invariant.check(
          !refused.reason().startsWith("OOM"), "I33: %s gets %s", command, refused.reason());
    }
  }

  /** The replica may be behind, so its report may name keys and caches that are gone. */
  private void read(SimulatedReplica at) {
    ReadReporter reporter =
        reporters.computeIfAbsent(at.self(), replica -> new ReadReporter(replica.number()));
    StoreReader state = at.state().reader();
    for (int i = 0; i < PIPELINE; i++) {
      Bytes page = Bytes.utf8(PREFIX + random.nextInt(1 + random.nextInt(PAGES)));
      reporter.read(state.caches(), random.nextInt(CACHES.size()), page);
    }
    reporter
        .next(state.caches(), state::cacheEntry, state.time())
        .ifPresent(report -> send(at, report));
  }
}
