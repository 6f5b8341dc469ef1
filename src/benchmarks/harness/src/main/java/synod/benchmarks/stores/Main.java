package synod.benchmarks.stores;

import java.util.List;
import synod.benchmarks.Benchmark;
import synod.benchmarks.Workload;
import synod.benchmarks.stores.Clients.Route;

/** The first argument names the benchmark. */
final class Main {
  private Main() {}

  public static void main(String[] arguments) {
    Benchmark benchmark =
        switch (arguments[0]) {
          case "stores" ->
              (workspace, options) ->
                  new Throughput(Contender.chosen(workspace, options), options)
                      .run(List.of(Workload.values()), List.of(Route.values()));
          case "tls" ->
              (workspace, options) ->
                  new Throughput(Contender.all(workspace, List.of("synod", "synod-tls")), options)
                      .run(
                          List.of(Workload.PUT_64, Workload.GET_64, Workload.PUT_1),
                          List.of(Route.LEADER));
          case "start" -> new Startup();
          case "failover" -> new Failover();
          default -> throw new IllegalArgumentException(arguments[0]);
        };
    benchmark.runAndExit(List.of(arguments).subList(1, arguments.length));
  }
}
