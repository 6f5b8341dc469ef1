package synod.benchmarks.redis;

import java.util.List;
import synod.benchmarks.Benchmark;

/** The first argument names the benchmark. */
final class Main {
  private Main() {}

  public static void main(String[] arguments) {
    Benchmark benchmark =
        switch (arguments[0]) {
          case "redis" -> (workspace, options) -> new BesideRedis(workspace, options).run();
          case "disk" -> new DiskCosts();
          case "scale" -> new Scale();
          case "queues" -> new Queues();
          case "endless" -> new EndlessScripts();
          case "churn" -> new Churn();
          case "overload" -> new OverloadBenchmark();
          case "everyday" -> new Everyday();
          case "sizes" -> new Sizes();
          case "width" -> (workspace, options) -> new Width(options).run(workspace);
          case "bytes" -> new ElementBytes();
          case "transfer" -> new TransferCosts();
          case "young" -> new YoungReplicas();
          case "handshakes" -> new Handshakes();
          case "hits" -> new HitRate();
          case "shapes" -> BesideValkey::onOneHost;
          case "zones" -> BesideValkey::inZones;
          default -> throw new IllegalArgumentException(arguments[0]);
        };
    benchmark.runAndExit(List.of(arguments).subList(1, arguments.length));
  }
}
