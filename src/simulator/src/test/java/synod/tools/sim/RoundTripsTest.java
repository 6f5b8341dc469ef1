package synod.tools.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import synod.commands.Reply;
import synod.paxos.Epoch;
import synod.store.log.Command;
import synod.tools.sim.net.ClientNetwork;
import synod.tools.sim.net.Line;
import synod.tools.sim.net.RedisConnection;
import synod.tools.sim.net.Replies;
import synod.tools.sim.script.Knob;
import synod.tools.sim.script.WorldSettings;
import synod.tools.sim.world.SimulatedReplica;
import synod.tools.sim.world.World;

/**
 * Counts the round trips between replicas that a client waits for. Five replicas have the settings
 * of a server. Each message between them takes the same time, which is far longer than a sync, so
 * the time of an answer tells the number of delays. The slowest answer counts.
 */
@Tag("slow")
class RoundTripsTest {
  /** In microseconds. */
  private static final long ROUND_TRIP = 24_000;

  /** For syncs, and the pause between two slots: an eighth of a round trip, in whole ms. */
  private static final long ALLOWANCE = ROUND_TRIP / 4;

  /** Each client sends so many times. */
  private static final int TURNS = 3;

  private static final WorldSettings SETTINGS =
      new WorldSettings(1_025)
          .with(Knob.DELAY, ROUND_TRIP / 2)
          .with(Knob.JITTER, 0)
          .with(Knob.TICK, 50)
          .with(Knob.PATIENCE, 75)
          .with(Knob.WINDOW, 8)
          .with(Knob.BATCH_BYTES, 64 << 10)
          .with(Knob.PENDING_BYTES, 32 << 20);

  private static final String SET = "set k v";
  private static final String GET = "get k";
  private static final String SCRIPT = "eval return(redis.call('incr',KEYS[1])) 1 n";

  /** So many clients send each of the pipelines. A client sends its pipeline at once. */
  private record Load(int clients, List<List<String>> pipelines) {
    static Load of(int clients, String... pipeline) {
      return new Load(clients, List.of(List.of(pipeline)));
    }

    static Load repeated(int times, String... requests) {
      List<String> pipeline = new ArrayList<>();
      IntStream.range(0, times).forEach(i -> pipeline.addAll(List.of(requests)));
      return new Load(1, List.of(pipeline));
    }
  }

  private static final Map<String, Load> LOADS =
      Map.of(
          "one SET", Load.of(1, SET),
          "one GET", Load.of(1, GET),
          "SET of 64 clients", Load.of(64, SET),
          "GET of 64 clients", Load.of(64, GET),
          "GET beside SET", new Load(32, List.of(List.of(GET), List.of(SET))),
          "HGETALL HSET EXPIRE", Load.of(1, "hgetall h", "hset h f v", "expire h 60"),
          "64 short scripts", Load.repeated(64, SCRIPT),
          "SET and GET in turns", Load.repeated(32, SET, GET));

  private final SplittableRandom random = new SplittableRandom(1);
  private final World world = new World(SETTINGS, List.of());
  private final ClientNetwork network = new ClientNetwork(world);
  private final List<Long> waits = new ArrayList<>();

  @ParameterizedTest(name = "{0}: {1} at the leader, {2} at a follower")
  @CsvSource({
    "one SET,              1, 2",
    "one GET,              1, 2",
    "SET of 64 clients,    1, 2",
    "GET of 64 clients,    1, 2",
    "GET beside SET,       1, 2",
    "HGETALL HSET EXPIRE,  1, 2",
    "64 short scripts,     1, 2",
    "SET and GET in turns, 1, 2"
  })
  void withoutLeases(String load, int atLeader, int atFollower) {
    start();

    assertRoundTrips(LOADS.get(load), atLeader, atFollower);
  }

  @ParameterizedTest(name = "{0}: {1} at the leader, {2} at a follower")
  @CsvSource({
    "one SET,              1, 2",
    "one GET,              0, 1",
    "GET of 64 clients,    0, 1",
    "GET beside SET,       1, 2",
    "HGETALL HSET EXPIRE,  1, 2",
    "64 short scripts,     1, 2",
    "SET and GET in turns, 1, 2"
  })
  void withLeases(String load, int atLeader, int atFollower) {
    start();
    turnLeasesOn();

    assertRoundTrips(LOADS.get(load), atLeader, atFollower);
  }

  private void turnLeasesOn() {
    SimulatedReplica leader = world.leader().orElseThrow();
    Epoch now = leader.epoch();
    Epoch next = now.next(now.level(), now.members(), now.quorums()).withLeases(true);
    leader.process().orElseThrow().change(next);
    pass(3_000_000);
    assertTrue(world.epoch().leases());
    keepReading();
    pass(200_000);
  }

  /** A lease is renewed only while reads arrive. */
  private void keepReading() {
    world.leader().orElseThrow().read(outcome -> {});
    world.timeline().in(ROUND_TRIP, this::keepReading);
  }

  /**
   * The first command of a gateway opens its session, which takes a round trip of its own. A
   * replica sends only 16 scripts of a connection at once until it knows their cost.
   */
  private void start() {
    world.start();
    pass(3_000_000);
    world.replicas().forEach(replica -> replica.write(call(SET), outcome -> {}));
    world.replicas().forEach(replica -> new Client(replica, List.of(SCRIPT)).sendSoon());
    pass(1_000_000);
  }

  /** Two followers are in the quorum, and two are spared. */
  private void assertRoundTrips(Load load, int atLeader, int atFollower) {
    for (SimulatedReplica replica : world.replicas()) {
      long least = (replica.leads() ? atLeader : atFollower) * ROUND_TRIP;

      long longest = longestWait(load, replica);

      assertTrue(
          longest >= least && longest < least + ALLOWANCE,
          () -> (double) longest / ROUND_TRIP + " round trips at replica " + replica.self());
    }
  }

  private long longestWait(Load load, SimulatedReplica at) {
    waits.clear();
    for (List<String> pipeline : load.pipelines()) {
      IntStream.range(0, load.clients()).forEach(i -> new Client(at, pipeline).sendSoon());
    }
    pass(1_000_000);
    assertEquals(load.pipelines().size() * load.clients() * TURNS, waits.size());
    return Collections.max(waits);
  }

  private final class Client {
    private final RedisConnection connection;
    private final List<String> requests;
    private int turns;
    private int unanswered;
    private long sentAt;

    Client(SimulatedReplica at, List<String> requests) {
      this.connection = network.connect(at, Line.FAST);
      this.requests = requests;
    }

    /** It pauses for up to a round trip, so the requests of clients arrive at scattered times. */
    void sendSoon() {
      if (turns++ < TURNS) {
        world.timeline().in(random.nextLong(ROUND_TRIP), this::send);
      } else {
        connection.close();
      }
    }

    private void send() {
      sentAt = world.timeline().now();
      unanswered = requests.size();
      requests.forEach(request -> connection.send(List.of(request.split(" ", -1)), this::answered));
    }

    private void answered(Reply reply) {
      assertFalse(Replies.isError(reply), reply::toString);
      if (--unanswered == 0) {
        waits.add(world.timeline().now() - sentAt);
        sendSoon();
      }
    }
  }

  private static Command.Call call(String request) {
    return Command.Call.of(request.split(" ", -1));
  }

  private void pass(long micros) {
    world.timeline().run(world.timeline().now() + micros);
  }
}
