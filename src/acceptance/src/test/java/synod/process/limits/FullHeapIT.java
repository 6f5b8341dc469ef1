package synod.process.limits;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.AbstractList;
import java.util.List;
import java.util.Locale;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import synod.process.Await;
import synod.process.Processes;

/**
 * Fills the heap that the launcher chooses for a machine of 512 MiB, and changes all keys during a
 * snapshot. {@code -Dheap.machine=3g} tries all shapes for that size, with the default timeouts of
 * elections, and {@code -Dheap.replicas=3} on a cluster. That needs a quiet machine. {@code
 * -Dheap.shapes} is a pattern for the names of the shapes.
 */
@Tag("full")
@Tag("limits")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class FullHeapIT {
  private static final String MACHINE = System.getProperty("heap.machine", "");
  private static final String UNHURRIED =
      "liveness { suspect = 4 s, leader-timeout = 8 s }\n"
          + "ring { hop-timeout = 1 s, takeover-time = 3 s }\n"
          + "gateway.command-timeout = 50 s";

  private final List<Integer> replicas =
      IntStream.rangeClosed(1, Integer.getInteger("heap.replicas", 1)).boxed().toList();
  private final Processes cluster = new Processes();
  private List<String> ballots;
  private int leader;

  @BeforeAll
  void start(@TempDir Path directory) {
    cluster.launchAsAServer("-XX:MaxRAM=" + (MACHINE.isEmpty() ? "512m" : MACHINE));
    cluster.startOnly(directory, replicas, MACHINE.isEmpty() ? UNHURRIED : "");
  }

  @AfterAll
  void stop() {
    cluster.close();
  }

  @BeforeEach
  void empty() {
    leader = cluster.awaitLeader(replicas);
    cluster.call(leader, "FLUSHALL");
    cluster.synod(leader, "CACHE", "REMOVE", "0", "PREFIX", "page:");
    ballots = ballots();
  }

  /** Each replica answers once it has applied all slots, and has ended its snapshot. */
  private List<String> ballots() {
    for (int id : replicas) {
      assertTrue(cluster.process(id).isAlive(), cluster::lastLines);
      Await.until("it is idle", () -> isIdle(id), cluster::lastLines);
    }
    return replicas.stream().map(id -> cluster.fields(id, "STATUS").get("ballot")).toList();
  }

  private boolean isIdle(int id) {
    return cluster.fields(id, "STATUS").get("progress").isEmpty()
        && cluster.info(id, "master_repl_offset") + 10 > cluster.info(leader, "master_repl_offset");
  }

  /** Sends the commands with the numbers from one to before another in one pipeline. */
  private List<String> errorsOf(IntFunction<List<String>> command, int from, int to)
      throws IOException {
    List<List<String>> pipeline =
        new AbstractList<>() {
          @Override
          public List<String> get(int index) {
            return command.apply(from + index);
          }

          @Override
          public int size() {
            return to - from;
          }
        };
    try (PipeliningClient client = new PipeliningClient(cluster.clientPort(leader), pipeline)) {
      return client.errors().stream().distinct().toList();
    }
  }

  /** Writes until the next pipelines would be refused, and returns the number of commands. */
  private int fill(Shape shape) throws IOException {
    long limit = cluster.info(leader, "maxmemory") / 25 * 24; // the answers of a pipeline count too
    int count = 0;
    for (int step = 1; ; ) {
      long before = fixedMemory();
      assertEquals(List.of(), errorsOf(shape::write, count, count + step));
      count += step;
      long growth = fixedMemory() - before;
      if (before + 3 * growth > limit) {
        return count;
      }
      step *= growth < limit / 200 ? 2 : 1;
    }
  }

  private long fixedMemory() {
    return cluster.info(leader, "used_memory") - cluster.info(leader, "used_memory_caches");
  }

  private void changeAllDuringASnapshot(Shape shape) throws IOException {
    long start = System.nanoTime();
    int count = fill(shape);
    ballots();
    replicas.forEach(id -> cluster.call(id, "BGSAVE"));

    assertEquals(List.of(), errorsOf(shape::change, 0, count), cluster::lastLines);

    assertEquals(ballots, ballots(), cluster::lastLines);
    System.out.printf(
        Locale.ROOT,
        "%s: %d of %d MiB, %d MiB resident, %d s%n",
        shape,
        cluster.info(leader, "used_memory") >> 20,
        cluster.info(leader, "maxmemory") >> 20,
        cluster.info(leader, "used_memory_rss") >> 20,
        (System.nanoTime() - start) / 1_000_000_000);
  }

  /** Those with millions of records take minutes, and {@code OccupancyTest} has their kind. */
  static Stream<Shape> shapes() {
    String quick = "HALF_A_LEAF|JUST_OVER_A_PAGE|LONG_NAMES|BITMAPS|LARGE_FIELDS";
    String wanted = System.getProperty("heap.shapes", MACHINE.isEmpty() ? quick : ".*");
    return Stream.of(Shape.values()).filter(shape -> shape.name().matches(wanted));
  }

  @ParameterizedTest
  @MethodSource("shapes")
  void noShapeEndsAReplicaOrItsLeadership(Shape shape) throws IOException {
    changeAllDuringASnapshot(shape);
  }

  @Test
  void norDoQueuesThatDisplaceACache() throws IOException {
    cluster.synod(leader, "CACHE", "ADD", "0", "PREFIX", "page:");
    int pages = (int) (cluster.info(leader, "maxmemory") / 20_000);
    assertEquals(
        List.of(), errorsOf(n -> List.of("SETRANGE", "page:" + n, "20000", "x"), 0, pages));

    changeAllDuringASnapshot(Shape.QUEUES);
  }
}
