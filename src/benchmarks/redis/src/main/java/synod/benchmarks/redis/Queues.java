package synod.benchmarks.redis;

import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import synod.benchmarks.Benchmark;
import synod.benchmarks.Checkout;
import synod.benchmarks.Options;
import synod.benchmarks.Workspace;

/** Runs BullMQ and Sidekiq on Synod and on one Redis. {@code bench.mjs} does the measuring. */
final class Queues implements Benchmark {
  /** The libraries have the versions of the tests in {@code src/libraries}. */
  private static final List<String> FILES =
      List.of(
          "src/benchmarks/queues/bench.mjs",
          "src/benchmarks/queues/bench.rb",
          "src/libraries/queues/package.json",
          "src/libraries/queues/package-lock.json");

  private static final String[] PARTS = {"bullmq", "sidekiq", "latency"};

  @Override
  public void run(Workspace workspace, Options options) throws Exception {
    List<String> parts = options.names(PARTS);
    if (!List.of(PARTS).containsAll(parts)) {
      throw new Options.Invalid("the parts of queues are " + String.join(", ", PARTS));
    }
    Path directory = workspace.newDirectory("queues");
    for (String name : FILES) {
      Path file = workspace.home().resolve(name);
      Files.copy(file, directory.resolve(file.getFileName()));
    }
    Workspace.output(
        new ProcessBuilder("npm", "ci", "--prefer-offline", "--no-audit", "--no-fund")
            .directory(directory.toFile()));
    Servers redis = RedisServers.durableRedis(workspace);
    redis.start();
    ProcessBuilder node =
        new ProcessBuilder("node", "bench.mjs", Long.toString(options.turn(4).toSeconds()));
    node.command().add(String.join(",", parts));
    for (Checkout checkout : workspace.checkouts()) {
      SynodStore synod = new SynodStore(workspace, checkout);
      synod.start();
      synod.call(0, "SYNOD", "LEAD");
      node.command().addAll(describe(synod.title(), synod, synod.port(1)));
    }
    node.command().addAll(describe("Redis", redis, redis.port(0)));
    if (node.directory(directory.toFile()).inheritIO().start().waitFor() != 0) {
      throw new IOException("bench.mjs failed");
    }
  }

  /** The four arguments of {@code bench.mjs} for one store. */
  private static List<String> describe(String title, Servers servers, int followerPort) {
    String pids = servers.cluster().pids().stream().map(String::valueOf).collect(joining(","));
    return List.of(title, String.valueOf(servers.port(0)), String.valueOf(followerPort), pids);
  }
}
