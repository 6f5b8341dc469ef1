package synod.benchmarks.redis;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import synod.benchmarks.Benchmark;
import synod.benchmarks.Options;
import synod.benchmarks.Workspace;

/** Runs BullMQ and Sidekiq on Synod and on one Redis. {@code bench.mjs} does the measuring. */
final class Queues implements Benchmark {
  /** The libraries have the versions of the compatibility tests. */
  private static final List<String> FILES =
      List.of(
          "src/benchmarks/queues/bench.mjs",
          "src/benchmarks/queues/bench.rb",
          "src/compatibility/queues/package.json",
          "src/compatibility/queues/package-lock.json");

  @Override
  public void run(Workspace workspace, Options options) throws Exception {
    Path directory = workspace.newDirectory("queues");
    for (String name : FILES) {
      Path file = workspace.home().resolve(name);
      Files.copy(file, directory.resolve(file.getFileName()));
    }
    Workspace.output(
        new ProcessBuilder("npm", "ci", "--prefer-offline", "--no-audit", "--no-fund")
            .directory(directory.toFile()));
    Servers redis = RedisServers.durableRedis(workspace);
    Servers synod = new SynodStore(workspace);
    redis.start();
    synod.start();
    ProcessBuilder node =
        new ProcessBuilder(
            "node",
            "bench.mjs",
            Long.toString(options.turn(4).toSeconds()),
            Integer.toString(redis.port(0)),
            Integer.toString(synod.port(0)),
            Integer.toString(synod.port(1)));
    for (Servers servers : List.of(redis, synod)) {
      servers.cluster().pids().forEach(pid -> node.command().add(pid.toString()));
    }
    if (node.directory(directory.toFile()).inheritIO().start().waitFor() != 0) {
      throw new IOException("bench.mjs failed");
    }
  }
}
