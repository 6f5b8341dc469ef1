package synod.benchmarks.stores;

import static java.util.concurrent.TimeUnit.MINUTES;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import synod.benchmarks.Checkout;
import synod.benchmarks.Cluster;
import synod.benchmarks.Load;
import synod.benchmarks.Options;
import synod.benchmarks.Store;
import synod.benchmarks.Store.Driver;
import synod.benchmarks.Workload;
import synod.benchmarks.Workspace;

/** A kind of store in a comparison. A class loader of its own keeps its libraries apart. */
final class Contender {
  /** Each name stands for a class in {@code synod.benchmarks}, whose package names its module. */
  private static final Map<String, String> CLASSES =
      Map.of(
          "synod", "redis.SynodStore",
          "synod-tls", "redis.SynodStore$WithTls",
          "synod-consolidated", "redis.SynodStore$WithFlushConsolidation",
          "zookeeper", "zookeeper.ZooKeeperStore",
          "etcd", "etcd.EtcdStore",
          "jraft", "jraft.JRaftStore",
          "ratis", "ratis.RatisStore");

  private static final int VALUE_BYTES = 100;
  private static final int LOADING_CLIENTS = 50;

  private final String name;
  private final Workspace workspace;
  private final Checkout checkout;
  private final Class<? extends Store> type;

  private Contender(String name, Workspace workspace, Checkout checkout) throws Exception {
    String className = CLASSES.get(name);
    if (className == null) {
      throw new Options.Invalid(
          "unknown store " + name + ": choose among " + new TreeSet<>(CLASSES.keySet()));
    }
    List<URL> jars = new ArrayList<>();
    for (String jar : workspace.classPath(className.substring(0, className.indexOf('.')))) {
      jars.add(Path.of(jar).toUri().toURL());
    }
    ClassLoader loader = new URLClassLoader(jars.toArray(URL[]::new), Store.class.getClassLoader());
    this.name = name;
    this.workspace = workspace;
    this.checkout = checkout;
    this.type = loader.loadClass("synod.benchmarks." + className).asSubclass(Store.class);
  }

  /** The stores of the command line, or else those of the manual. */
  static List<Contender> chosen(Workspace workspace, Options options) throws Exception {
    return all(workspace, options.names("zookeeper", "jraft", "synod"));
  }

  /** A store of Synod comes once for each checkout. */
  static List<Contender> all(Workspace workspace, List<String> names) throws Exception {
    List<Contender> contenders = new ArrayList<>();
    for (String name : names) {
      for (Checkout checkout : isSynod(name) ? workspace.checkouts() : List.of(workspace.own())) {
        contenders.add(new Contender(name, workspace, checkout));
      }
    }
    return contenders;
  }

  private static boolean isSynod(String name) {
    return name.startsWith("synod");
  }

  static List<String> names(List<Contender> contenders) {
    return contenders.stream().map(Contender::title).toList();
  }

  String title() {
    return checkout.title(name);
  }

  boolean isBaseline() {
    return checkout.isBaseline();
  }

  boolean isBaselineOf(Contender other) {
    return isBaseline() && name.equals(other.name);
  }

  /** A store with empty directories. */
  Store newStore() throws ReflectiveOperationException {
    return isSynod(name)
        ? type.getConstructor(Workspace.class, Checkout.class).newInstance(workspace, checkout)
        : type.getConstructor(Workspace.class).newInstance(workspace);
  }

  /** Starts all servers. Returns the seconds until a put has succeeded. */
  double start(Store store) throws Exception {
    long began = System.nanoTime();
    store.cluster().start();
    Driver first = connect(store, 1, Cluster.ALL);
    double seconds = (System.nanoTime() - began) / 1e9;
    first.close();
    return seconds;
  }

  /** Returns when a put has succeeded. */
  Driver connect(Store store, int clients, List<Integer> servers)
      throws IOException, InterruptedException {
    // Libraries find their plug-ins through this loader, and their threads inherit it.
    Thread.currentThread().setContextClassLoader(type.getClassLoader());
    return store.cluster().await(() -> tryPut(store.connect(clients, servers)));
  }

  private static Driver tryPut(Driver driver) throws Exception {
    try {
      driver.put(0, Workload.key(0), new byte[VALUE_BYTES]).get(1, MINUTES);
      return driver;
    } catch (Exception e) {
      driver.close();
      throw e;
    }
  }

  /** Writes all keys. Then it checks that a get sees the put of another client. */
  static void fill(Driver driver) throws Exception {
    byte[] value = Load.randomBytes(VALUE_BYTES);
    for (int first = 0; first < Workload.KEYS; first += LOADING_CLIENTS) {
      CompletableFuture<?>[] puts = new CompletableFuture<?>[LOADING_CLIENTS];
      for (int client = 0; client < puts.length; client++) {
        puts[client] = driver.put(client, Workload.key(first + client), value);
      }
      CompletableFuture.allOf(puts).get(1, MINUTES);
    }
    for (int client = 0; client < LOADING_CLIENTS; client++) {
      byte[] written = Load.randomBytes(VALUE_BYTES);
      driver.put(client, Workload.key(client), written).get(1, MINUTES);
      if (!Arrays.equals(written, driver.get(client + 1, Workload.key(client)).get(1, MINUTES))) {
        throw new IOException("a get did not see the put before it");
      }
    }
  }
}
