package synod.benchmarks.redis;

import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import synod.benchmarks.Benchmark;
import synod.benchmarks.Checkout;
import synod.benchmarks.Cluster;
import synod.benchmarks.MarkdownTable;
import synod.benchmarks.Options;
import synod.benchmarks.Placement;
import synod.benchmarks.Workspace;

/** Answers in time against the offered load, for clients that time out and connect again. */
final class OverloadBenchmark implements Benchmark {
  private static final List<Double> LOADS = List.of(0.5, 1.0, 2.0, 4.0);
  private static final double LIGHT_LOAD = 0.5;
  private static final int PIPELINES = 50;
  private static final int PATIENT_CLIENTS = 16;
  private static final int DEPTH = 4;
  private static final Duration RECOVERY = Duration.ofSeconds(3);
  private static final Duration SAMPLE = Duration.ofSeconds(2);
  private static final Duration CAPACITY_SAMPLE = Duration.ofSeconds(4);
  private static final List<String> COLUMNS =
      List.of(
          "capacity before",
          "after",
          "in time / capacity",
          "in the second half",
          "run too late / capacity",
          "ms before",
          "ms 3 s after");

  @Override
  public void run(Workspace workspace, Options options) throws Exception {
    List<String> request = request(options);
    Map<String, Servers> stores = new LinkedHashMap<>();
    List<String> forms = new ArrayList<>(options.names());
    if (!forms.remove("synod")) {
      stores.put("Valkey", RedisServers.valkeyInMemory(workspace));
    }
    for (Checkout checkout : workspace.checkouts()) {
      var three = new SynodStore.Layout(Placement.LOOPBACK, false, 3, Cluster.HEAP);
      stores.put(checkout.title("Synod"), new SynodStore(workspace, checkout, three));
    }
    Map<String, List<Double>> curves = new LinkedHashMap<>();
    for (Map.Entry<String, Servers> store : stores.entrySet()) {
      store.getValue().start();
      capacity(store.getValue(), request, options.warmUp(45));
      for (String form : forms.isEmpty() ? List.of("pooled") : forms) {
        String title = store.getKey() + ", " + form;
        curves.put(title, measure(store.getValue(), title, connectionsOf(form), options));
      }
      store.getValue().cluster().kill();
    }
    Path picture = workspace.home().resolve("target/overload.svg");
    Files.writeString(picture, OverloadPicture.draw(LOADS, curves));
    System.out.println("\nThe picture is " + picture);
  }

  private static List<String> request(Options options) {
    String loop =
        "for i = 1, " + options.calls() + " do redis.call('hincrby', KEYS[1], 'n', 1) end";
    return List.of("EVAL", loop + " return 1", "1", "counter");
  }

  private static int connectionsOf(String form) {
    return switch (form) {
      case "pooled" -> 0;
      case "pipelined" -> PIPELINES;
      default -> throw new Options.Invalid("unknown form " + form + ": see 'run.sh help'");
    };
  }

  /** The requests a second that patient clients get. Each waits for its replies. */
  private static double capacity(Servers store, List<String> request, Duration time)
      throws Exception {
    ExecutorService threads = Executors.newFixedThreadPool(PATIENT_CLIENTS);
    try {
      long began = System.nanoTime();
      Callable<Long> client = () -> runUntil(store, request, began + time.toNanos());
      long done = 0;
      for (Future<Long> each : threads.invokeAll(Collections.nCopies(PATIENT_CLIENTS, client))) {
        done += each.get();
      }
      return done * 1e9 / (System.nanoTime() - began);
    } finally {
      threads.shutdown();
    }
  }

  private static long runUntil(Servers store, List<String> request, long end) throws Exception {
    try (BlockingClient client = store.open(store.leader())) {
      long done = 0;
      for (; System.nanoTime() - end < 0; done += DEPTH) {
        for (int i = 0; i < DEPTH; i++) {
          client.send(request.toArray(String[]::new));
        }
        client.receive();
      }
      return done;
    }
  }

  /**
   * Prints a table, and returns the answers in time at each load, as shares of the capacity. The
   * speed of a machine drifts, so the capacity is measured before and after each load.
   */
  private static List<Double> measure(Servers store, String title, int connections, Options options)
      throws Exception {
    MarkdownTable table = MarkdownTable.print(title + ": load / capacity", COLUMNS);
    List<Double> shares = new ArrayList<>();
    double after = capacity(store, request(options), CAPACITY_SAMPLE);
    for (double load : LOADS) {
      int rounds = load > 1 ? options.rounds(1) : 1;
      double sum = 0;
      for (int round = 0; round < rounds; round++) {
        double before = after;
        Turn turn = offer(store, connections, new Offer(load, before), options);
        after = capacity(store, request(options), CAPACITY_SAMPLE);
        double capacity = (before + after) / 2;
        sum += turn.inTime() / capacity;
        table.row(
            "" + load,
            List.of(
                before,
                after,
                turn.inTime() / capacity,
                turn.inSecondHalf() / capacity,
                turn.tooLate() / capacity,
                turn.msBefore(),
                turn.msAfter()));
      }
      shares.add(sum / rounds);
    }
    return shares;
  }

  private record Offer(double load, double capacity) {}

  /** The first three are requests for each second of the load. */
  private record Turn(
      double inTime, double inSecondHalf, double tooLate, double msBefore, double msAfter) {}

  /** Offers a load between two light ones. */
  private static Turn offer(Servers store, int connections, Offer offer, Options options)
      throws Exception {
    var server = new InetSocketAddress(Placement.LOOPBACK.host(0), store.port(store.leader()));
    Duration length = offer.load() <= LIGHT_LOAD ? SAMPLE : options.turn(20);
    long ranBefore = scriptsRun(store, options);
    try (var clients = new ImpatientLoad(server, request(options), connections)) {
      long began = System.nanoTime();
      clients.offer(LIGHT_LOAD * offer.capacity(), SAMPLE);
      long rose = System.nanoTime();
      clients.offer(offer.load() * offer.capacity(), length);
      long fell = System.nanoTime();
      clients.offer(LIGHT_LOAD * offer.capacity(), RECOVERY.plus(SAMPLE));
      long ended = System.nanoTime();
      clients.offer(0, ImpatientLoad.TIMEOUT);
      clients.disconnect();
      long tooLate = scriptsRun(store, options) - ranBefore - clients.answersInTime();
      return new Turn(
          clients.answersInTime(rose, fell),
          clients.answersInTime(rose + (fell - rose) / 2, fell),
          tooLate * 1e9 / (fell - rose),
          clients.medianMs(began, rose),
          clients.medianMs(fell + RECOVERY.toNanos(), ended));
    }
  }

  private static long scriptsRun(Servers store, Options options) throws Exception {
    try (BlockingClient client = store.open(store.leader())) {
      return Long.parseLong(client.call("HGET", "counter", "n")) / options.calls();
    }
  }
}
