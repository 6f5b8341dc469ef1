package synod.benchmarks.links;

import static java.time.Duration.ofMillis;

import com.google.errorprone.annotations.FormatMethod;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import synod.benchmarks.Benchmark;
import synod.benchmarks.Checkout;
import synod.benchmarks.MarkdownTable;
import synod.benchmarks.Options;
import synod.benchmarks.Workspace;
import synod.links.CatchUp;
import synod.links.CatchUp.Follower;
import synod.links.LinkQuality;
import synod.links.Load;
import synod.links.Replicas;
import synod.links.Requests;
import synod.links.Stopwatch;
import synod.links.Store;

/**
 * Three servers on slow links, beside the physical limit. The clients run beside the leader, and
 * the servers sync the real disk. Each cell has a new cluster, so that an overload cannot outlast
 * its row.
 */
final class LinksBenchmark {
  private static final int SERVERS = 3;
  private static final int FOLLOWERS = SERVERS - 1;
  private static final int KB = 1_000;
  private static final int MB = 1_000_000;

  private static final LinkQuality LONG_LINE = LinkQuality.of(ofMillis(80), 200);
  private static final LinkQuality FAR_LINE = LinkQuality.of(ofMillis(30), 20);

  /** The timeout of a burst, as a multiple of its limit. */
  private static final int TIMEOUT_FACTOR = 4;

  /** Before a rate counts, TCP and the stores find their windows. */
  private static final Duration WARM_UP = Duration.ofSeconds(6);

  private final Workspace workspace;
  private final Duration turn;
  private final Map<String, Callable<Store>> stores = new LinkedHashMap<>();

  /** Measures a store that has started, and returns the text of its cell. */
  private interface Measurement {
    String of(Store store) throws Exception;
  }

  private LinksBenchmark(Workspace workspace, Options options) {
    this.workspace = workspace;
    this.turn = options.turn(5);
    for (String name : options.names("synod", "etcd")) {
      switch (name) {
        case "synod" -> workspace.checkouts().forEach(this::addSynod);
        case "etcd" -> stores.put("etcd", () -> new EtcdServers(directory("etcd"), SERVERS));
        default -> throw new Options.Invalid(name + " is neither synod nor etcd");
      }
    }
  }

  public static void main(String[] arguments) {
    Benchmark benchmark = (workspace, options) -> new LinksBenchmark(workspace, options).print();
    benchmark.runAndExit(List.of(arguments));
  }

  private void addSynod(Checkout checkout) {
    stores.put(
        checkout.title("Synod"),
        () -> new Replicas(directory("synod"), SERVERS, checkout.home(), "-Xmx1g"));
  }

  private Path directory(String name) throws Exception {
    return workspace.newDirectory(name);
  }

  private void print() throws Exception {
    List<String> columns = new ArrayList<>(List.of("limit"));
    columns.addAll(stores.keySet());
    MarkdownTable table = MarkdownTable.print("three servers", columns);
    table.row(
        "40 values of 1 MB, 100 Mbit/s",
        burstRow(Requests.burst(40, MB, 8), LinkQuality.of(ofMillis(2), 100)));
    table.row(
        "600 values of 20 KB, 20 Mbit/s",
        burstRow(Requests.burst(600, 20 * KB, 64), LinkQuality.of(ofMillis(2), 20)));
    double stream = TcpStream.rateOn(LONG_LINE, directory("tcp"));
    for (int clients : List.of(64, 256)) {
      Requests values = Requests.flood(30 * KB, clients);
      table.row(
          clients + " clients, 30 KB, 80 ms, 200 Mbit/s",
          row(
              text("%.1f MB/s in one TCP stream", stream / MB),
              store -> flood(store, values, stream)));
    }
    // The writes of the time away must pass through the half of the line that is free.
    table.row(
        "catch-up after 8 s away, writes at half of 20 Mbit/s",
        row(text("%d s", CatchUp.AWAY.toSeconds()), LinksBenchmark::catchUp));
  }

  private List<String> row(String limit, Measurement measurement) throws Exception {
    List<String> cells = new ArrayList<>(List.of(limit));
    for (Callable<Store> newStore : stores.values()) {
      try (Store store = newStore.call()) {
        store.start();
        cells.add(measurement.of(store));
        store.checkAlive();
      }
    }
    return cells;
  }

  /** The leader's uplink carries each value to both followers. */
  private List<String> burstRow(Requests values, LinkQuality uplink) throws Exception {
    double limit = uplink.secondsFor(FOLLOWERS * values.totalBytes());
    Duration timeout = ofMillis((long) (1000 * TIMEOUT_FACTOR * limit));
    return row(
        text("%.1f s, 1 copy", limit),
        store -> {
          store.network().uplinks(uplink);
          return burst(store, values, timeout);
        });
  }

  /** The time ends when all servers have applied the values: a quorum alone needs fewer bytes. */
  private static String burst(Store store, Requests values, Duration timeout) throws Exception {
    long before = store.network().delivered();
    Stopwatch clock = new Stopwatch();
    try (Load small = Load.start(store, 1, Requests.SMALL_WRITES);
        Load large = Load.start(store, 1, values)) {
      if (!large.awaitEnd(timeout) || large.done() < values.count()) {
        return text("%d values in %.0f s", large.done(), clock.seconds()) + errors(large, small);
      }
      small.stop();
      store.awaitAllApplied();
      double seconds = clock.seconds();
      double copies = (double) (store.network().delivered() - before) / FOLLOWERS / large.bytes();
      small.awaitEnd(timeout);
      return text("%.1f s, %.2f copies; ", seconds, copies)
          + text("a small write waits up to %.2f s", small.longestWait())
          + errors(small);
    }
  }

  private String flood(Store store, Requests values, double stream) throws Exception {
    store.network().everywhere(LONG_LINE);
    try (Load load = Load.start(store, 1, values)) {
      Thread.sleep(WARM_UP.toMillis());
      long before = load.bytes();
      Stopwatch clock = new Stopwatch();
      Thread.sleep(turn.toMillis());
      double rate = (load.bytes() - before) / clock.seconds();
      return text("%.1f MB/s, %.2f of the stream", rate / MB, rate / stream) + errors(load);
    }
  }

  private static String catchUp(Store store) throws Exception {
    store.network().site(SERVERS, FAR_LINE);
    Follower far = new Follower(store, SERVERS, FAR_LINE);
    try (Load writes = far.startHalfLoad()) {
      CatchUp result = far.leaveAndReturn(writes);
      return (result.isComplete() ? "" : "not within ")
          + text("%.1f s, %.2f copies", result.seconds(), result.copies())
          + errors(writes);
    }
  }

  /** The cell only mentions errors. Their texts go to the error output. */
  private static String errors(Load... loads) {
    List<String> errors = new ArrayList<>();
    List.of(loads).forEach(load -> errors.addAll(load.errors()));
    errors.forEach(System.err::println);
    return errors.isEmpty() ? "" : "; requests failed";
  }

  @FormatMethod
  private static String text(String format, Object... figures) {
    return String.format(Locale.ROOT, format, figures);
  }
}
