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
  private static final String JDK_PROVIDER = " -Dio.netty.handler.ssl.noOpenSsl=true";

  private record Replica(SynodStore store, Metered meter) {
    /** Each client has its own TLS context, so none resumes a session. */
    int visit() throws Exception {
      store.call(0, "PING");
      return 1;
    }
  }

  @Override
  public void run(Workspace workspace, Options options) throws Exception {
    List<Replica> replicas =
        List.of(
            start(workspace, "BoringSSL", Cluster.HEAP),
            start(workspace, "JDK", Cluster.HEAP + JDK_PROVIDER));
    for (Replica replica : replicas) {
      replica.meter().measure(options.warmUp(15), replica::visit);
    }
    List<List<Double>> micros =
        Rounds.run(
            options.rounds(3),
            replicas,
            replica -> replica.meter().measure(options.turn(2), replica::visit).micros());
    MarkdownTable.print(
            "median (range)", replicas.stream().map(one -> one.meter().title()).toList())
        .row(
            "µs for a connection",
            micros.stream().map(ofOne -> Figures.of(ofOne).medianAndRange()).toList());
  }

  private static Replica start(Workspace workspace, String provider, String javaOptions)
      throws Exception {
    var layout = new SynodStore.Layout(Placement.LOOPBACK, true, 1, javaOptions);
    SynodStore store = new SynodStore(workspace, workspace.own(), layout);
    store.start();
    return new Replica(store, new Metered(provider, store));
  }
}
