package synod.benchmarks.locks;

import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.HdrHistogram.Histogram;
import synod.benchmarks.Benchmark;
import synod.benchmarks.Checkout;
import synod.benchmarks.MarkdownTable;
import synod.benchmarks.Options;
import synod.benchmarks.Rounds;
import synod.benchmarks.Workspace;
import synod.benchmarks.locks.LockUsers.Times;
import synod.benchmarks.redis.RedisServers;
import synod.benchmarks.redis.Servers;
import synod.benchmarks.redis.SynodStore;
import synod.benchmarks.zookeeper.ZooKeeperStore;

/** Synod, Curator with ZooKeeper, and Redisson with a single Redis take turns. */
final class LockBenchmark implements Benchmark {
  /** Each call of {@code start} starts new servers. */
  private record Library(String name, Callable<LockUsers> start) {
    /** No other servers run meanwhile: they would go on compiling, and take the processor. */
    Times youngTurn(Duration length) throws Exception {
      LockUsers users = start.call();
      Times times = users.turn(length);
      users.end();
      return times;
    }
  }

  public static void main(String[] arguments) {
    new LockBenchmark().runAndExit(List.of(arguments));
  }

  @Override
  public void run(Workspace workspace, Options options) throws Exception {
    List<Library> libraries = new ArrayList<>();
    Map<String, Integer> lastOfName = new TreeMap<>();
    for (String name : options.names("synod", "curator", "redisson")) {
      libraries.addAll(libraries(name, workspace));
      lastOfName.put(name, libraries.size() - 1);
    }
    int rounds = options.rounds(5);
    Duration length = options.turn(6);
    MarkdownTable table =
        MarkdownTable.print(
            "ms",
            List.of("lock and unlock", "99th percentile", "to the next owner", "99th percentile"));
    print(table, libraries, "young", Rounds.run(rounds, libraries, one -> one.youngTurn(length)));

    List<LockUsers> warm = new ArrayList<>();
    for (Library library : libraries) {
      LockUsers users = library.start().call();
      users.warmUp(options.warmUp(60));
      warm.add(users);
    }
    print(table, libraries, "warm", Rounds.run(rounds, warm, one -> one.turn(length)));

    if (lastOfName.containsKey("synod") && lastOfName.containsKey("curator")) {
      LockUsers ofSynod = warm.get(lastOfName.get("synod"));
      LockUsers ofCurator = warm.get(lastOfName.get("curator"));
      try (var synod = new RecipeUsers(client -> new SynodRecipes(ofSynod.port(client)));
          var curator = new RecipeUsers(client -> new CuratorRecipes(ofCurator.port(client)))) {
        RecipeComparison.print(synod, curator, options);
      }
    }
  }

  private static void print(
      MarkdownTable table, List<Library> libraries, String age, List<List<Times>> turns) {
    for (int library = 0; library < libraries.size(); library++) {
      Histogram alone = new Histogram(3);
      Histogram handedOver = new Histogram(3);
      for (Times turn : turns.get(library)) {
        alone.add(turn.alone());
        handedOver.add(turn.handedOver());
      }
      table.row(
          libraries.get(library).name() + ", " + age,
          List.of(ms(alone, 50), ms(alone, 99), ms(handedOver, 50), ms(handedOver, 99)));
    }
  }

  private static double ms(Histogram nanos, double percentile) {
    return nanos.getValueAtPercentile(percentile) / 1e6;
  }

  /** Synod comes once for each checkout. */
  private static List<Library> libraries(String name, Workspace workspace)
      throws MalformedURLException {
    List<Library> libraries = new ArrayList<>();
    switch (name) {
      case "synod" -> {
        for (Checkout checkout : workspace.checkouts()) {
          libraries.add(synod(workspace, checkout));
        }
      }
      case "curator" ->
          libraries.add(new Library("Curator, five ZooKeepers", () -> curator(workspace)));
      case "redisson" ->
          libraries.add(new Library("Redisson, a single Redis", () -> redisson(workspace)));
      default -> throw new Options.Invalid("unknown library " + name + ": see 'run.sh help'");
    }
    return libraries;
  }

  /** The client has the same version as the replicas. */
  private static Library synod(Workspace workspace, Checkout checkout)
      throws MalformedURLException {
    URL[] jars = {
      SynodLock.class.getProtectionDomain().getCodeSource().getLocation(),
      checkout.home().resolve("target/synod-client.jar").toUri().toURL()
    };
    ClassLoader client = new URLClassLoader(jars, ClassLoader.getPlatformClassLoader());
    return new Library(
        checkout.title("Java client, five replicas"),
        () -> {
          Servers synod = new SynodStore(workspace, checkout);
          synod.start();
          return new LockUsers(
              synod.cluster(), synod::port, port -> LockClient.synod(client, port));
        });
  }

  private static LockUsers curator(Workspace workspace) throws Exception {
    ZooKeeperStore zooKeeper = new ZooKeeperStore(workspace);
    zooKeeper.cluster().start();
    return new LockUsers(zooKeeper.cluster(), zooKeeper::port, LockClient::curator);
  }

  private static LockUsers redisson(Workspace workspace) throws Exception {
    Servers redis = RedisServers.redisInMemory(workspace);
    redis.start();
    return new LockUsers(redis.cluster(), client -> redis.port(0), LockClient::redisson);
  }
}
