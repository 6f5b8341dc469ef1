package synod.benchmarks.redis;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import synod.benchmarks.Benchmark;
import synod.benchmarks.Checkout;
import synod.benchmarks.MarkdownTable;
import synod.benchmarks.Options;
import synod.benchmarks.Placement;
import synod.benchmarks.Workspace;

/** What clients and operators feel with millions of keys. A change of the ballot fails it. */
final class Scale implements Benchmark {
  private static final int SMALL_VALUE = 100;
  private static final int LARGE_VALUE = 1000;
  private static final int LIMIT_MB = 4096;
  private static final int LOOK_MS = 20;
  private static final String GC_LOG = " -Xlog:gc:file=gc-%p.log";
  private static final Pattern PAUSE = Pattern.compile("Pause.* ([\\d.]+)ms");

  /** So many large values are more than the log keeps for a replica that is away. */
  private static final int BEYOND_THE_LOG = 150_000;

  @Override
  public void run(Workspace workspace, Options options) throws Exception {
    for (String name : options.names("valkey", "three")) {
      if (name.equals("valkey")) {
        valkey(workspace, options.keys(9_000_000));
      } else {
        for (Checkout checkout : workspace.checkouts()) {
          run(name, workspace, checkout, options);
        }
      }
    }
  }

  private static void run(String part, Workspace workspace, Checkout checkout, Options options)
      throws Exception {
    switch (part) {
      case "three" -> replicas(synod(workspace, checkout, 3, "-Xmx5g"), 3, options.keys(9_000_000));
      case "one" -> replicas(synod(workspace, checkout, 1, ""), 1, options.keys(40_000_000));
      case "full" -> full(synod(workspace, checkout, 3, "-XX:MaxRAM=" + LIMIT_MB + "m"));
      default -> throw new Options.Invalid(part + " is none of valkey, three, one and full");
    }
  }

  private static SynodStore synod(Workspace workspace, Checkout checkout, int replicas, String heap)
      throws Exception {
    var layout = new SynodStore.Layout(Placement.LOOPBACK, false, replicas, heap + GC_LOG);
    SynodStore synod = new SynodStore(workspace, checkout, layout);
    synod.start();
    synod.call(0, "SET", WaitProbe.KEY, WaitProbe.VALUE);
    return synod;
  }

  private static void valkey(Workspace workspace, int keys) throws Exception {
    Servers valkey = RedisServers.durableValkey(workspace);
    valkey.start();
    MarkdownTable table = MarkdownTable.print(keys + " keys", List.of("Valkey"));
    write(valkey, keys, table);
    table.row("seconds until it serves after kill -9", List.of(restart(valkey, 0)));
    valkey.cluster().kill();
  }

  private static void replicas(SynodStore synod, int replicas, int keys) throws Exception {
    MarkdownTable table =
        MarkdownTable.print(keys + " keys", List.of(synod.title() + ", replicas: " + replicas));
    String ballot = status(synod, 0, "ballot");
    write(synod, keys, table);
    requireBallot(synod, 0, ballot);
    table.row("ms for the longest pause of the collector", List.of(longestPauseMs(synod)));
    int follower = replicas == 1 ? 0 : followerOf(synod.leader());
    killAtTheWorstMoment(synod, follower, keys);
    table.row("seconds until it serves after kill -9", List.of(restart(synod, follower)));
    if (replicas > 1) {
      synod.cluster().kill(follower);
      Workspace.delete(synod.directory().resolve("run/data/" + (follower + 1)));
      WaitProbe loss = WaitProbe.beside(synod, synod.leader(), () -> restart(synod, follower));
      table.row("seconds until it serves after the loss of its disk", List.of(loss.seconds()));
      table.row("ms for the longest wait at the leader meanwhile", List.of(loss.longestMs()));
    }
    synod.cluster().kill();
  }

  /** The log is longest when the next snapshot is almost written. Writes go on until then. */
  private static void killAtTheWorstMoment(SynodStore synod, int server, int keys)
      throws Exception {
    Path snapshots = synod.directory().resolve("run/data/" + (server + 1) + "/snapshots");
    Process load = inBackground(sets(synod, keys, SMALL_VALUE, "-l"));
    while (!isAlmostWritten(snapshots)) {
      require(load.isAlive(), "the load has ended early");
      Thread.sleep(LOOK_MS);
    }
    synod.cluster().kill(server);
    load.destroyForcibly().waitFor();
  }

  private static boolean isAlmostWritten(Path snapshots) throws IOException {
    try (Stream<Path> files = Files.list(snapshots)) {
      long last = files.mapToLong(file -> file.toFile().length()).max().orElse(0);
      return snapshots.resolve("making.tmp").toFile().length() > 0.8 * last;
    }
  }

  private static Process inBackground(ProcessBuilder program) throws IOException {
    return program.redirectErrorStream(true).redirectOutput(Redirect.DISCARD).start();
  }

  /** Never the first replica, which is asked for the leader. */
  private static int followerOf(int leader) {
    return leader == 1 ? 2 : 1;
  }

  /** Writes each key, and then replaces half as many at random. */
  private static void write(Servers servers, int keys, MarkdownTable table) throws Exception {
    for (boolean fills : List.of(true, false)) {
      int count = fills ? keys : keys / 2;
      ProcessBuilder sets =
          sets(servers, keys, SMALL_VALUE, "-n " + count + (fills ? " --sequential" : ""));
      WaitProbe probe = WaitProbe.beside(servers, 0, () -> Workspace.output(sets));
      String what = fills ? "new keys" : "replaced values";
      table.row(what + " a second", List.of(count / probe.seconds()));
      table.row("ms for the longest wait beside them", List.of(probe.longestMs()));
    }
    table.row("MB of a process", List.of(servers.cluster().usage().residentMb()));
  }

  /** A follower with a full state falls behind the log, and takes a snapshot under load. */
  private static void full(SynodStore synod) throws Exception {
    MarkdownTable table =
        MarkdownTable.print(LIMIT_MB + " MiB for each process", List.of(synod.title()));
    int leader = synod.leader();
    int follower = followerOf(leader);
    String ballot = status(synod, leader, "ballot");
    int keys = fillUp(synod, leader);
    table.row("MiB of data", List.of(Long.parseLong(status(synod, leader, "memory")) >> 20));
    synod.cluster().kill(follower);
    Workspace.output(sets(synod, keys, LARGE_VALUE, "-n " + BEYOND_THE_LOG));
    Process load = inBackground(sets(synod, keys, LARGE_VALUE, "-c 4 -P 1 -l"));
    WaitProbe back = WaitProbe.beside(synod, leader, () -> restart(synod, follower));
    require(load.isAlive(), "the load has ended early");
    load.destroyForcibly().waitFor();
    Path log = synod.directory().resolve("run/logs/replica-" + (follower + 1) + ".log");
    require(Files.readString(log).contains("took over the state"), "it needed no snapshot");
    table.row("seconds until the follower serves", List.of(back.seconds()));
    table.row("ms for the longest wait at the leader meanwhile", List.of(back.longestMs()));
    table.row("ms for the longest pause of the collector", List.of(longestPauseMs(synod)));
    double peak = synod.cluster().peakResidentMb();
    table.row("MiB of the largest process, at its peak", List.of(peak));
    require(peak < LIMIT_MB, "a process has exceeded its limit");
    requireBallot(synod, leader, ballot);
    synod.cluster().kill();
  }

  /** Leaves a hundredth of the limit, since a full store refuses all sets. Returns the keys. */
  private static int fillUp(SynodStore synod, int leader) throws Exception {
    int sample = 50_000;
    Workspace.output(sets(synod, sample, LARGE_VALUE, "--sequential -n " + sample));
    double each = Double.parseDouble(status(synod, leader, "memory")) / sample;
    int keys = (int) (0.99 * Long.parseLong(status(synod, leader, "maxmemory")) / each);
    Workspace.output(sets(synod, keys, LARGE_VALUE, "--sequential -n " + keys));
    return keys;
  }

  /** Later options replace earlier ones. */
  private static ProcessBuilder sets(Servers servers, int keys, int bytes, String options)
      throws Exception {
    String command =
        String.format(
            Locale.ROOT,
            "valkey-benchmark --csv -t set -c 16 -P 32 -p %d -r %d -d %d %s",
            servers.port(servers.leader()),
            keys,
            bytes,
            options);
    return new ProcessBuilder(command.split(" ", -1));
  }

  /** Returns the seconds from the new start until the server reads. */
  private static double restart(Servers servers, int server) throws Exception {
    servers.cluster().kill(server);
    long began = System.nanoTime();
    servers.cluster().start(server);
    String value = servers.cluster().await(() -> servers.call(server, "GET", WaitProbe.KEY));
    require(value.equals(WaitProbe.VALUE), "the key of the probe is lost");
    return (System.nanoTime() - began) / 1e9;
  }

  private static String status(Servers synod, int server, String field) throws Exception {
    try (BlockingClient client = synod.open(server)) {
      List<String> fields = client.callForList("SYNOD", "STATUS");
      return fields.get(fields.indexOf(field) + 1);
    }
  }

  private static void requireBallot(Servers synod, int server, String before) throws Exception {
    String now = status(synod, server, "ballot");
    require(now.equals(before), "the ballot has changed from " + before + " to " + now);
  }

  private static double longestPauseMs(SynodStore synod) throws IOException {
    double longest = 0;
    try (Stream<Path> files = Files.list(synod.directory())) {
      for (Path log : files.filter(file -> file.toString().contains("/gc-")).toList()) {
        for (Matcher pause = PAUSE.matcher(Files.readString(log)); pause.find(); ) {
          longest = Math.max(longest, Double.parseDouble(pause.group(1)));
        }
      }
    }
    return longest;
  }

  private static void require(boolean holds, String otherwise) throws IOException {
    if (!holds) {
      throw new IOException(otherwise);
    }
  }
}
