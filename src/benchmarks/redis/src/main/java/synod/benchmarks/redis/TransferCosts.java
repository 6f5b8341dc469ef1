package synod.benchmarks.redis;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import synod.benchmarks.Benchmark;
import synod.benchmarks.Checkout;
import synod.benchmarks.Figures;
import synod.benchmarks.MarkdownTable;
import synod.benchmarks.Options;
import synod.benchmarks.Placement;
import synod.benchmarks.ResourceUsage;
import synod.benchmarks.Rounds;
import synod.benchmarks.Workspace;

/**
 * The processor time of {@code import} and {@code export}, in the tool and in one new replica,
 * beside the time in which Valkey loads and saves the same keys.
 */
final class TransferCosts implements Benchmark {
  private static final int FIELDS = 10;
  private static final int PIPELINE = 1000;
  private static final List<String> STEPS =
      List.of("import of a file", "export", "import from Valkey");

  /** USER_HZ, which is 100 on all common architectures. */
  private static final double TICKS_A_SECOND = 100;

  /** Seconds of processor time. {@code serving} is that of the replica without its compilers. */
  private record Cost(double tool, double replica, double serving) {}

  /** A Valkey with the keys, and its RDB file. */
  private record Source(Servers valkey, Path file, int keys) {}

  @Override
  public void run(Workspace workspace, Options options) throws Exception {
    List<String> types = options.names("strings", "hashes");
    if (!List.of("strings", "hashes").containsAll(types)) {
      throw new Options.Invalid("a TYPE is strings or hashes");
    }
    for (String type : types) {
      Servers valkey = RedisServers.valkeyInMemory(workspace);
      valkey.start();
      compare(workspace, options, type, fill(valkey, type.equals("hashes"), options));
      valkey.cluster().kill();
    }
  }

  private static void compare(Workspace workspace, Options options, String type, Source source)
      throws Exception {
    int rounds = options.rounds(3);
    List<Double> saves = new ArrayList<>();
    List<Double> loads = new ArrayList<>();
    for (int round = 0; round < rounds; round++) {
      saves.add(save(source.valkey()));
      loads.add(load(source.valkey()));
    }
    List<Checkout> checkouts = workspace.checkouts();
    List<List<List<Cost>>> results =
        Rounds.run(rounds, checkouts, checkout -> round(workspace, checkout, source));
    MarkdownTable table =
        MarkdownTable.print(
            "seconds for " + source.keys() + " " + type,
            List.of("tool", "replica", "without its compilers", "tool and replica"));
    table.row("Valkey loads the file", List.of("", "", "", Figures.of(loads).median()));
    table.row("Valkey saves it", List.of("", "", "", Figures.of(saves).median()));
    for (int checkout = 0; checkout < checkouts.size(); checkout++) {
      for (String step : STEPS) {
        List<Cost> costs =
            results.get(checkout).stream().map(round -> round.get(STEPS.indexOf(step))).toList();
        table.row(
            checkouts.get(checkout).title(step),
            List.of(
                Figures.of(costs, Cost::tool).median(),
                Figures.of(costs, Cost::replica).median(),
                Figures.of(costs, Cost::serving).median(),
                Figures.of(costs, cost -> cost.tool() + cost.replica()).medianAndRange()));
      }
    }
  }

  // ---------------------------------------------------------------- Valkey

  /** The hashes have as many fields together as there are strings. */
  private static Source fill(Servers valkey, boolean hasHashes, Options options) throws Exception {
    int values = options.keys(1_000_000);
    String text = "v".repeat(options.valueBytes());
    try (BlockingClient client = valkey.open(0)) {
      for (int i = 0; i < values; i++) {
        String value = (i + text).substring(0, text.length());
        if (hasHashes) {
          client.send("HSET", "key:" + i / FIELDS, "field:" + i % FIELDS, value);
        } else {
          client.send("SET", "key:" + i, value);
        }
        if (i % PIPELINE == 0) {
          client.receive();
        }
      }
      client.receive();
      Path file = Path.of(client.callForList("CONFIG", "GET", "dir").get(1), "dump.rdb");
      return new Source(valkey, file, Integer.parseInt(client.call("DBSIZE")));
    }
  }

  private static double save(Servers valkey) throws Exception {
    ResourceUsage before = valkey.cluster().usage();
    valkey.call(0, "SAVE");
    return valkey.cluster().usage().since(before).cpuSeconds();
  }

  private static double load(Servers valkey) throws Exception {
    valkey.cluster().kill();
    valkey.start();
    return valkey.cluster().usage().cpuSeconds();
  }

  // ---------------------------------------------------------------- Synod

  /** Returns a cost for each of the {@link #STEPS}. Each import gets a new replica. */
  private static List<Cost> round(Workspace workspace, Checkout checkout, Source source)
      throws Exception {
    var layout = new SynodStore.Layout(Placement.LOOPBACK, false, 1, "-Xmx2g");
    List<Cost> costs = new ArrayList<>();
    for (boolean isOfFile : List.of(true, false)) {
      SynodStore synod = new SynodStore(workspace, checkout, layout);
      synod.start();
      String from = isOfFile ? source.file().toString() : "127.0.0.1:" + source.valkey().port(0);
      costs.add(measure(checkout, synod, "import", from));
      if (Integer.parseInt(synod.call(0, "DBSIZE")) != source.keys()) {
        throw new IOException("the import of " + from + " has left out keys");
      }
      if (isOfFile) {
        Path exported = synod.directory().resolve("exported");
        costs.add(measure(checkout, synod, "export", exported.toString()));
        Files.delete(exported);
      }
      synod.cluster().kill();
    }
    return costs;
  }

  private static Cost measure(Checkout checkout, SynodStore synod, String command, String operand)
      throws Exception {
    ProcessBuilder tool =
        new ProcessBuilder(checkout.home().resolve("run-cluster.sh").toString(), command, operand);
    tool.environment().put("SYNOD_URL", "redis://127.0.0.1:" + synod.port(0));
    Metered meter = new Metered(synod.title(), synod);
    ResourceUsage before = synod.cluster().usage();
    double ofEarlierChildren = secondsOfChildren();
    Metered.Work once =
        () -> {
          Workspace.output(tool);
          return 1;
        };
    double serving = meter.measure(Duration.ZERO, once).micros() / 1e6;
    return new Cost(
        secondsOfChildren() - ofEarlierChildren,
        synod.cluster().usage().since(before).cpuSeconds(),
        serving);
  }

  /** Of all children that have ended: the fields cutime and cstime of proc_pid_stat(5). */
  private static double secondsOfChildren() throws IOException {
    String stat = Files.readString(Path.of("/proc/self/stat"));
    String[] fromThird = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
    return (Long.parseLong(fromThird[13]) + Long.parseLong(fromThird[14])) / TICKS_A_SECOND;
  }
}
