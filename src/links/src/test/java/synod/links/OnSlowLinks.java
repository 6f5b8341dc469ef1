package synod.links;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.TempDir;
import synod.fixtures.Tools;

/**
 * Tests of real processes on slow links and disks (rule 45). They check counts, and ratios to the
 * physical limit. Their margins allow for a busy machine: the simulator checks the exact aims. Each
 * test prints its figures and the logs of the replicas.
 */
@Tag("full")
@Tag("alone")
@Tag("links")
abstract class OnSlowLinks {
  static final Path HOME = Path.of(System.getProperty("synod.home", "."));
  static final int KB = 1_000;
  static final int MB = 1_000_000;
  static final int LARGEST_VALUE = 16 << 20;

  /** Bytes sent or written for each byte that is needed. A repeat of each payload makes 2. */
  static final double MAX_COPIES = 1.5;

  /** The time that a transfer takes, as a multiple of its physical limit. */
  static final double MAX_SLOWDOWN = 3;

  /** Each start logs more than a hundred of them. */
  private static final Predicate<String> SETTING = Pattern.compile("^\\S+ = ").asPredicate();

  private final List<Load> loads = new ArrayList<>();
  @TempDir private Path directory;

  Replicas replicas;
  Network network;

  @BeforeEach
  void needsRootAndTools(TestInfo test) {
    assumeTrue(
        System.getProperty("user.name").equals("root") && Files.exists(Path.of("/dev/net/tun")),
        "network namespaces need root and /dev/net/tun");
    Tools.need("gcc", "gcc");
    Tools.need("ip", "iproute2");
    System.out.println("== " + test.getDisplayName());
  }

  /** Creates the replicas, and does not start them. */
  void create(int size) throws Exception {
    replicas = new Replicas(directory, size, HOME, "-Xmx1g -XX:TieredStopAtLevel=1");
    replicas.simulateDisks();
    network = replicas.network();
  }

  @AfterEach
  void endAll() throws IOException {
    loads.forEach(Load::stop);
    if (replicas == null) {
      return;
    }
    try (Replicas ending = replicas) {
      for (int id : ending.network().hosts()) {
        System.out.println("replica " + id + ":");
        ending.log(id).lines().filter(SETTING.negate()).forEach(System.out::println);
      }
      ending.checkAlive();
    }
  }

  Load load(int id, Requests requests) throws Exception {
    Load load = Load.start(replicas, id, requests);
    loads.add(load);
    return load;
  }

  /** Writes so many bytes through replica 1, in values of this size. */
  Load fill(int bytes, int size) throws Exception {
    Load load = load(1, Requests.burst(bytes / size, size, 2).pacedTo(20 * MB));
    awaitSuccess(load);
    return load;
  }

  /** Waits for the last request of each load, and checks that none has failed. */
  static void awaitSuccess(Load... all) throws InterruptedException {
    for (Load load : all) {
      assertTrue(load.awaitEnd(Store.TIMEOUT), () -> "only " + load.done() + " requests are done");
      assertEquals(List.of(), load.errors());
      assertTrue(load.done() > 0, "no request was sent");
    }
  }

  /** The same for loads that have no end of their own. */
  static void stopWithoutErrors(Load... all) throws InterruptedException {
    List.of(all).forEach(Load::stop);
    awaitSuccess(all);
  }

  /** All elections that were won since the first start. */
  long elections() throws IOException {
    long elections = 0;
    for (int id : network.hosts()) {
      elections += logged(id, "leads at ballot");
    }
    assertTrue(elections > 0, "the logs do not tell of the first election");
    return elections;
  }

  long logged(int id, String text) throws IOException {
    return replicas.log(id).lines().filter(line -> line.contains(text)).count();
  }

  static void assertAtMost(double most, double figure, String what) {
    String line = String.format(Locale.ROOT, "%s: %.2f, at most %.2f", what, figure, most);
    System.out.println(line);
    assertTrue(figure <= most, line);
  }

  /** A figure far below 1 would mean that the test does not count what it should. */
  static void assertOneCopy(double copies, String where) {
    assertAtMost(MAX_COPIES, copies, "copies " + where);
    assertTrue(copies > 0.5, "only " + copies + " copies " + where);
  }

  static void assertNearLimit(double seconds, double limit) {
    assertAtMost(MAX_SLOWDOWN, seconds / limit, "time / limit");
  }
}
