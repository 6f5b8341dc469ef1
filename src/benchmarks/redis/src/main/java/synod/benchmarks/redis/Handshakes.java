package synod.benchmarks.redis;

import java.util.List;
import synod.benchmarks.Benchmark;
import synod.benchmarks.Cluster;
import synod.benchmarks.Figures;
import synod.benchmarks.MarkdownTable;
import synod.benchmarks.Options;
import synod.benchmarks.Placement;
import synod.benchmarks.Rounds;
import synod.benchmarks.Workspace;

/** A replica's processor time for a client that connects with TLS, sends PING and closes. */
final class Handshakes implements Benchmark {
  @Override
  public void run(Workspace workspace, Options options) throws Exception {
    var layout = new SynodStore.Layout(Placement.LOOPBACK, true, 1, Cluster.HEAP);
    SynodStore store = new SynodStore(workspace, workspace.own(), layout);
    store.start();
    Metered meter = new Metered("Synod", store);
    meter.measure(options.warmUp(15), () -> visit(store));
    List<List<Double>> micros =
        Rounds.run(
            options.rounds(3),
            List.of(meter),
            one -> one.measure(options.turn(2), () -> visit(store)).micros());
    MarkdownTable.print("median (range)", List.of(meter.title()))
        .row("µs for a connection", List.of(Figures.of(micros.get(0)).medianAndRange()));
  }

  /** Each client has its own TLS context, so none resumes a session. */
  private static int visit(SynodStore store) throws Exception {
    store.call(0, "PING");
    return 1;
  }
}
