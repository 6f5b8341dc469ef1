package synod.process.limits;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import synod.fixtures.RedisServer;
import synod.habits.Clients;
import synod.habits.Habit;
import synod.habits.HabitSizes;
import synod.process.Lone;
import synod.process.Processes;
import synod.server.RawClient;

/**
 * The same clients get the same replies from three replicas and from Valkey, both with their
 * default settings. None is hung, dropped or refused.
 *
 * <pre>
 *   -Dhabits.scale=10      ten times the usual volume, as in the profile soak
 *   -Dhabits.seeds=20      tries more shapes; the seed 0 has the usual ones
 *   -Dhabits.seed=N        begins with this seed
 *   -Dhabits.only=FAN.*    runs only these habits
 * </pre>
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("full")
@Tag("limits")
@Tag("soak")
class HabitsIT {
  private static final int SCALE = Integer.getInteger("habits.scale", 1);
  private static final long FIRST_SEED = Long.getLong("habits.seed", 0);
  private static final long SEEDS = Long.getLong("habits.seeds", 2);
  private static final String ONLY = System.getProperty("habits.only", ".*");
  private static final Duration TIMEOUT = Duration.ofSeconds(60L * SCALE);
  private static final List<Integer> THREE = List.of(1, 2, 3);

  private final Processes replicas = new Processes("-Xmx" + 256 * (1 + SCALE) + "m");
  private RedisServer valkey;

  @BeforeAll
  void start(@TempDir Path directory) throws IOException, InterruptedException {
    Path ofValkey = Files.createDirectory(directory.resolve("valkey"));
    valkey = RedisServer.start("valkey-server", ofValkey, List.of());
    replicas.startOnly(directory, THREE);
  }

  @AfterAll
  void end() {
    replicas.close();
    if (valkey != null) {
      valkey.close();
    }
  }

  static Stream<Arguments> runs() {
    return LongStream.range(FIRST_SEED, FIRST_SEED + SEEDS)
        .boxed()
        .flatMap(seed ->
            Stream.of(Habit.values())
                .filter(habit -> habit.name().matches(ONLY))
                .map(habit -> arguments(habit, seed)));
  }

  @ParameterizedTest(name = "{0} with the seed {1}")
  @MethodSource("runs")
  void synodDoesWhatValkeyDoes(Habit habit, long seed) throws IOException {
    Clients.Seen expected = run(habit, seed, List.of(valkey.port()));
    assertEquals(Map.of(), expected.errors(), "Valkey does not take this habit");

    try {
      assertEquals(expected, run(habit, seed, ports(seed)));
    } catch (IOException | AssertionError failure) {
      throw new AssertionError(failure + "\n" + replicas.lastLines(), failure);
    }
  }

  /** With the seed 0 the clients use a follower, with 1 the leader, and so on. */
  private List<Integer> ports(long seed) {
    List<Integer> ports = new ArrayList<>(THREE.stream().map(replicas::clientPort).toList());
    int leader = THREE.indexOf(replicas.awaitLeader(THREE));
    Collections.rotate(ports, (int) ((1 - leader - seed) % THREE.size()));
    return ports;
  }

  /** A write to a socket has no timeout. Closing the clients ends it. */
  private static Clients.Seen run(Habit habit, long seed, List<Integer> ports) throws IOException {
    try (RawClient client = new RawClient(ports.get(0))) {
      assertEquals("+OK", client.call("FLUSHALL").reply());
    }
    long began = System.nanoTime();
    try (Clients clients = new Clients(ports, Lone.openFiles())) {
      HabitSizes sizes = new HabitSizes(SCALE, seed * (1 + habit.ordinal()));
      assertTimeoutPreemptively(TIMEOUT, () -> habit.run(clients, sizes));
      return clients.seen();
    } finally {
      long ms = Duration.ofNanos(System.nanoTime() - began).toMillis();
      System.out.println(habit + " " + seed + " at " + ports.size() + " server(s): " + ms + " ms");
    }
  }
}
