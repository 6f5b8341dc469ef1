package synod.benchmarks.locks;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.HdrHistogram.Histogram;
import synod.benchmarks.Benchmark;
import synod.benchmarks.Cluster;
import synod.benchmarks.MarkdownTable;
import synod.benchmarks.Options;
import synod.benchmarks.Workspace;
import synod.benchmarks.redis.RedisServers;
import synod.benchmarks.redis.Servers;
import synod.benchmarks.redis.SynodStore;
import synod.benchmarks.zookeeper.ZooKeeperStore;

/** Synod, Curator with ZooKeeper, and Redisson with a single Redis take turns. */
final class LockBenchmark implements Benchmark {
  /** Five clients of one library, and their times in ns. */
  private record Library(
      String name, List<LockClient> clients, Histogram alone, Histogram handedOver) {
    Library(String name, IntFunction<LockClient> client) {
      this(
          name,
          IntStream.range(0, Cluster.SIZE).mapToObj(client).toList(),
          new Histogram(3),
          new Histogram(3));
    }

    void turn(Duration length) throws Exception {
      lockAlone(length.toNanos() / 2);
      handOver(length.toNanos() / 2);
    }

    /** Each client in turn, since one of them may be nearer to the leader. */
    private void lockAlone(long nanos) throws Exception {
      for (LockClient client : clients) {
        long end = System.nanoTime() + nanos / clients.size();
        for (long start = System.nanoTime(); start < end; start = System.nanoTime()) {
          client.acquire().get();
          client.release().get();
          alone.recordValue(System.nanoTime() - start);
        }
      }
    }

    /** From the call that releases the lock until the next client, which waits for it, has it. */
    private void handOver(long nanos) throws Exception {
      int owner = 0;
      clients.get(owner).acquire().get();
      long end = System.nanoTime() + nanos;
      while (System.nanoTime() < end) {
        int next = (owner + 1) % clients.size();
        Future<Long> acquired = clients.get(next).acquire();
        Thread.sleep(ThreadLocalRandom.current().nextInt(20, 80));
        long released = clients.get(owner).release().get();
        handedOver.recordValue(acquired.get() - released);
        owner = next;
      }
      clients.get(owner).release().get();
    }

    /** Returns the figures since the last call. */
    List<Double> takeFigures() {
      List<Double> figures =
          List.of(ms(alone, 50), ms(alone, 99), ms(handedOver, 50), ms(handedOver, 99));
      alone.reset();
      handedOver.reset();
      return figures;
    }

    private static double ms(Histogram nanos, double percentile) {
      return nanos.getValueAtPercentile(percentile) / 1e6;
    }
  }

  public static void main(String[] arguments) {
    new LockBenchmark().runAndExit(List.of(arguments));
  }

  private static Library start(String name, Workspace workspace) throws Exception {
    return switch (name) {
      case "synod" -> {
        Servers synod = new SynodStore(workspace);
        synod.start();
        yield new Library("Java client, five replicas", i -> LockClient.synod(synod.port(i)));
      }
      case "curator" -> {
        ZooKeeperStore zooKeeper = new ZooKeeperStore(workspace);
        zooKeeper.cluster().start();
        yield new Library("Curator, five ZooKeepers", i -> LockClient.curator(zooKeeper.port(i)));
      }
      case "redisson" -> {
        Servers redis = RedisServers.redisInMemory(workspace);
        redis.start();
        yield new Library("Redisson, a single Redis", i -> LockClient.redisson(redis.port(0)));
      }
      default -> throw new Options.Invalid("unknown library " + name + ": see 'run.sh help'");
    };
  }

  @Override
  public void run(Workspace workspace, Options options) throws Exception {
    List<Library> libraries = new ArrayList<>();
    for (String name : options.names("synod", "curator", "redisson")) {
      libraries.add(start(name, workspace));
    }
    MarkdownTable table =
        MarkdownTable.print(
            "ms",
            List.of("lock and unlock", "99th percentile", "to the next owner", "99th percentile"));
    for (Library library : libraries) {
      library.turn(options.turn(6));
      table.row(library.name() + ", young", library.takeFigures());
    }
    for (Library library : libraries) {
      library.turn(options.warmUp(6));
      library.takeFigures();
    }
    for (int round = 0; round < options.rounds(5); round++) {
      for (Library library : libraries) {
        library.turn(options.turn(6));
      }
    }
    libraries.forEach(library -> table.row(library.name() + ", warm", library.takeFigures()));
  }
}
