package synod.benchmarks.redis;

import java.time.Duration;
import java.util.List;
import java.util.function.ToDoubleFunction;
import synod.benchmarks.Benchmark;
import synod.benchmarks.Checkout;
import synod.benchmarks.Cluster;
import synod.benchmarks.Figures;
import synod.benchmarks.MarkdownTable;
import synod.benchmarks.Options;
import synod.benchmarks.Placement;
import synod.benchmarks.Rounds;
import synod.benchmarks.Workspace;

/** How soon five new replicas serve, how soon they are fast, and how fast a new leader is. */
final class YoungReplicas implements Benchmark {
  private static final Pipelines ONE_WRITER = new Pipelines(Shape.SET, 1, 1);
  private static final Duration TURN = Duration.ofSeconds(5);

  private record Run(
      double start, double startWithTls, double youngRate, double oldRate, double successorRate) {}

  @Override
  public void run(Workspace workspace, Options options) throws Exception {
    List<Checkout> checkouts = workspace.checkouts();
    for (Checkout checkout : checkouts) {
      // This start loads the client's classes, and makes Synod's class-data archive.
      var one = new SynodStore.Layout(Placement.LOOPBACK, true, 1, Cluster.HEAP);
      startAndKill(new SynodStore(workspace, checkout, one));
    }
    List<List<Run>> runs =
        Rounds.run(options.rounds(3), checkouts, checkout -> measure(workspace, checkout));
    MarkdownTable table =
        MarkdownTable.print(
            "median (range)", checkouts.stream().map(one -> one.title("Synod")).toList());
    table.row("seconds to the first write", cells(runs, Run::start));
    table.row("the same with TLS", cells(runs, Run::startWithTls));
    table.row("SETs a second, 10 to 15 s later", cells(runs, Run::youngRate));
    table.row("SETs a second, 35 to 40 s later", cells(runs, Run::oldRate));
    table.row(
        "a new leader's first 5 s, to that rate",
        cells(runs, run -> run.successorRate() / run.oldRate()));
  }

  private static List<String> cells(List<List<Run>> runs, ToDoubleFunction<Run> figure) {
    return runs.stream().map(ofOne -> Figures.of(ofOne, figure).medianAndRange()).toList();
  }

  private static Run measure(Workspace workspace, Checkout checkout) throws Exception {
    double startWithTls = startAndKill(new SynodStore.WithTls(workspace, checkout));
    SynodStore store = new SynodStore(workspace, checkout);
    double start = start(store);
    int leader = store.leader();
    double youngRate = rateAfter(Duration.ofSeconds(10), store, leader);
    double oldRate = rateAfter(Duration.ofSeconds(20), store, leader);

    store.cluster().kill(leader);
    int survivor = (leader + 1) % Cluster.SIZE;
    awaitWrite(store, survivor);
    double successorRate = ONE_WRITER.run(store, store.leaderKnownTo(survivor), TURN).rate();
    store.cluster().kill();
    return new Run(start, startWithTls, youngRate, oldRate, successorRate);
  }

  private static double rateAfter(Duration load, SynodStore store, int server) throws Exception {
    ONE_WRITER.run(store, server, load);
    return ONE_WRITER.run(store, server, TURN).rate();
  }

  private static double startAndKill(SynodStore store) throws Exception {
    double seconds = start(store);
    store.cluster().kill();
    return seconds;
  }

  /** Returns the seconds until a write has succeeded. */
  private static double start(SynodStore store) throws Exception {
    long began = System.nanoTime();
    store.cluster().start();
    awaitWrite(store, 0);
    return (System.nanoTime() - began) / 1e9;
  }

  private static void awaitWrite(SynodStore store, int server) throws Exception {
    store.cluster().await(() -> store.call(server, "SET", "first", "1"));
  }
}
