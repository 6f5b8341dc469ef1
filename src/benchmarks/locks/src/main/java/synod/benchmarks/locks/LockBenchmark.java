package synod.benchmarks.locks;

import java.net.URL;
import java.net.URLClassLoader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import org.HdrHistogram.Histogram;
import synod.benchmarks.Benchmark;
import synod.benchmarks.Checkout;
import synod.benchmarks.Cluster;
import synod.benchmarks.MarkdownTable;
import synod.benchmarks.Options;
import synod.benchmarks.Rounds;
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
    static Library connect(String name, Connector connector) throws Exception {
      List<LockClient> clients = new ArrayList<>();
      while (clients.size() < Cluster.SIZE) {
        clients.add(connector.connect(clients.size()));
      }
      return new Library(name, clients, new Histogram(3), new Histogram(3));
    }

    /** Some libraries connect only at their first use. */
    void awaitServers() throws Exception {
      for (LockClient client : clients) {
        client.acquire().get();
        client.release().get();
      }
    }

    Library turn(Duration length) throws Exception {
      lockAlone(length.toNanos() / 2);
      handOver(length.toNanos() / 2);
      return this;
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

  private interface Connector {
    LockClient connect(int server) throws Exception;
  }

  public static void main(String[] arguments) {
    new LockBenchmark().runAndExit(List.of(arguments));
  }

  /** Each of them starts the servers of one library. */
  private static List<Callable<Library>> starts(String name, Workspace workspace) {
    return switch (name) {
      case "synod" ->
          workspace.checkouts().stream()
              .<Callable<Library>>map(checkout -> () -> synod(workspace, checkout))
              .toList();
      case "curator" -> List.of(() -> curator(workspace));
      case "redisson" -> List.of(() -> redisson(workspace));
      default -> throw new Options.Invalid("unknown library " + name + ": see 'run.sh help'");
    };
  }

  /** The client has the same version as the replicas. */
  private static Library synod(Workspace workspace, Checkout checkout) throws Exception {
    Servers synod = new SynodStore(workspace, checkout);
    synod.start();
    URL[] jars = {
      SynodLock.class.getProtectionDomain().getCodeSource().getLocation(),
      checkout.home().resolve("target/synod-client.jar").toUri().toURL()
    };
    ClassLoader client = new URLClassLoader(jars, ClassLoader.getPlatformClassLoader());
    return Library.connect(
        checkout.title("Java client, five replicas"), i -> LockClient.synod(client, synod.port(i)));
  }

  private static Library curator(Workspace workspace) throws Exception {
    ZooKeeperStore zooKeeper = new ZooKeeperStore(workspace);
    zooKeeper.cluster().start();
    return Library.connect("Curator, five ZooKeepers", i -> LockClient.curator(zooKeeper.port(i)));
  }

  private static Library redisson(Workspace workspace) throws Exception {
    Servers redis = RedisServers.redisInMemory(workspace);
    redis.start();
    return Library.connect("Redisson, a single Redis", i -> LockClient.redisson(redis.port(0)));
  }

  @Override
  public void run(Workspace workspace, Options options) throws Exception {
    List<Callable<Library>> starts =
        options.names("synod", "curator", "redisson").stream()
            .flatMap(name -> starts(name, workspace).stream())
            .toList();
    MarkdownTable table =
        MarkdownTable.print(
            "ms",
            List.of("lock and unlock", "99th percentile", "to the next owner", "99th percentile"));
    List<Library> libraries = new ArrayList<>();
    for (Callable<Library> start : starts) {
      Library library = start.call();
      library.awaitServers();
      library.turn(options.turn(6));
      table.row(library.name() + ", young", library.takeFigures());
      library.turn(options.warmUp(6));
      library.takeFigures();
      libraries.add(library);
    }
    Rounds.run(options.rounds(5), libraries, library -> library.turn(options.turn(6)));
    libraries.forEach(library -> table.row(library.name() + ", warm", library.takeFigures()));
  }
}
