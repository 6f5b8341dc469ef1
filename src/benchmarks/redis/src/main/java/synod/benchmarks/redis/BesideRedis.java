package synod.benchmarks.redis;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.util.ArrayList;
import java.util.List;
import synod.benchmarks.Cluster;
import synod.benchmarks.Figures;
import synod.benchmarks.MarkdownTable;
import synod.benchmarks.Options;
import synod.benchmarks.Workspace;
import synod.benchmarks.redis.RedisTools.Result;

/** Five replicas beside one Redis that syncs each write. */
final class BesideRedis {
  /** {@code redis-benchmark} counts requests and not time, so a second stands for this many. */
  private static final int SETS_A_SECOND = 50_000;

  private static final String PIPELINES = "-c 64 -P 16";

  private final Workspace workspace;
  private final Options options;
  private final long setsInATurn;
  private final SynodStore synod;
  private final List<Servers> stores;
  private final MarkdownTable table;

  private interface Figure {
    double measure(Servers servers) throws Exception;
  }

  BesideRedis(Workspace workspace, Options options) throws Exception {
    this.workspace = workspace;
    this.options = options;
    this.setsInATurn = SETS_A_SECOND * options.turn(4).toSeconds();
    this.synod = new SynodStore(workspace);
    this.stores = List.of(RedisServers.durableRedis(workspace), synod);
    this.table = MarkdownTable.print("what", List.of("Redis", "Synod"));
  }

  void run() throws Exception {
    for (Servers servers : stores) {
      servers.start();
    }
    row("seconds for a start without keys", this::restart);
    row("ms for the longest SET right after a start", this::longestAfterAStart);
    pipelines();
    table.row("seconds until a killed follower answers", List.of("", followerReturns().range()));
    List<Double> memory = new ArrayList<>();
    for (Servers servers : stores) {
      servers.call(servers.leader(), "FLUSHALL");
      RedisTools.fill(workspace, servers, options.keys(RedisTools.KEYS));
      memory.add(servers.cluster().usage().residentMb());
    }
    table.row("MB of a process after loading " + options.keys(RedisTools.KEYS) + " keys", memory);
    row("seconds for a start with these keys", this::restart);
    memory.clear();
    for (Servers servers : stores) {
      memory.add(servers.cluster().usage().residentMb());
    }
    table.row("MB of a process after that start", memory);
  }

  private void row(String title, Figure figure) throws Exception {
    List<String> cells = new ArrayList<>();
    for (Servers servers : stores) {
      List<Double> values = new ArrayList<>();
      while (values.size() < options.rounds(3)) {
        values.add(figure.measure(servers));
      }
      cells.add(Figures.of(values).range());
    }
    table.row(title, cells);
  }

  private double restart(Servers servers) throws Exception {
    servers.cluster().stop();
    long start = System.nanoTime();
    servers.start();
    return (System.nanoTime() - start) / 1e9;
  }

  private double longestAfterAStart(Servers servers) throws Exception {
    restart(servers);
    return RedisTools.sets(servers, setsInATurn, "-c 100 -P 16").longestMs();
  }

  private void pipelines() throws Exception {
    long warm = System.nanoTime() + options.warmUp(90).toNanos();
    while (System.nanoTime() < warm) {
      RedisTools.sets(synod, setsInATurn, PIPELINES);
    }
    List<List<Result>> turns = List.of(new ArrayList<>(), new ArrayList<>());
    for (int round = 0; round < options.rounds(3); round++) {
      for (int store = 0; store < stores.size(); store++) {
        turns.get(store).add(RedisTools.sets(stores.get(store), setsInATurn, PIPELINES));
      }
    }
    table.row(
        "SETs a second with " + PIPELINES,
        turns.stream().map(own -> Figures.of(own, Result::rate).median()).toList());
    table.row(
        "µs of CPU for one of them",
        turns.stream().map(own -> Figures.of(own, Result::cpuMicros).median()).toList());
  }

  private Figures followerReturns() throws Exception {
    int follower = (synod.leader() + 1) % Cluster.SIZE;
    Process load =
        RedisTools.benchmark(synod, "-c 64 -l")
            .redirectErrorStream(true)
            .redirectOutput(Redirect.DISCARD)
            .start();
    List<Double> seconds = new ArrayList<>();
    while (seconds.size() < options.rounds(3)) {
      synod.cluster().kill(follower);
      long start = System.nanoTime();
      synod.cluster().start(follower);
      synod.cluster().await(() -> synod.call(follower, "SET", "key", "value"));
      seconds.add((System.nanoTime() - start) / 1e9);
      synod.awaitVoter(follower);
    }
    if (!load.isAlive()) {
      throw new IOException("redis-benchmark ended while the follower was starting");
    }
    load.destroyForcibly().waitFor();
    return Figures.of(seconds);
  }
}
