package synod.benchmarks.redis;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import synod.benchmarks.Benchmark;
import synod.benchmarks.Cluster;
import synod.benchmarks.MarkdownTable;
import synod.benchmarks.Options;
import synod.benchmarks.Workspace;

/**
 * The hit rate of a cache beside that of Valkey with {@code allkeys-lfu}, at the same number of
 * keys. Both get the same requests in turns, so that their counters age alike. Each pipeline reads
 * some keys, and the next one writes those that were missing. Synod gets them at one replica after
 * the other.
 */
final class HitRate implements Benchmark {
  private static final int KEYS = 100_000;
  private static final int CACHED = 10_000;
  private static final int PIPELINE = 100;
  private static final String VALUE = "v".repeat(1000);

  /** Of the skewed load. The first third is not counted. */
  private static final int REQUESTS = 300_000;

  /** After so many of them, a scan reads as many new keys as the cache holds. */
  private static final int BETWEEN_SCANS = 50_000;

  /** {@code shifts}: whether other keys are popular from the end of the first third on. */
  private record Load(String title, double exponent, boolean shifts) {}

  private static final List<Load> LOADS =
      List.of(
          new Load("Zipf 0.99", 0.99, false),
          new Load("Zipf 0.8", 0.8, false),
          new Load("Zipf 0.99, new favourites", 0.99, true));

  /** The connections to one store, and what it has found. */
  private static final class Cache {
    private final List<BlockingClient> clients = new ArrayList<>();
    private int turn;
    private long hits;

    /** Returns how many of the keys were there. */
    int use(List<String> keys) {
      BlockingClient client = clients.get(turn++ % clients.size());
      keys.forEach(key -> client.send("GET", key));
      List<Object> values = client.receive();
      int found = 0;
      for (int i = 0; i < keys.size(); i++) {
        if (values.get(i) == null) {
          client.send("SET", keys.get(i), VALUE);
        } else {
          found++;
        }
      }
      client.receive();
      return found;
    }

    String call(String... command) {
      return clients.get(0).call(command);
    }

    String memory(String field) {
      return call("INFO", "memory").split("\n" + field + ":", -1)[1].split("\r", -1)[0];
    }
  }

  private final Cache synod = new Cache();
  private final Cache valkey = new Cache();
  private int scanned;

  @Override
  public void run(Workspace workspace, Options options) throws Exception {
    Servers one = RedisServers.valkeyInMemory(workspace);
    Servers five = new SynodStore(workspace);
    one.start();
    five.start();
    valkey.clients.add(one.open(0));
    for (int server = 0; server < Cluster.SIZE; server++) {
      synod.clients.add(five.open(server));
    }
    setSizes();
    MarkdownTable table =
        MarkdownTable.print("load", List.of("hits: Synod", "Valkey", "keys: Synod", "Valkey"));
    for (Load load : LOADS) {
      run(load);
      table.row(
          load.title(),
          List.of(rate(synod), rate(valkey), synod.call("DBSIZE"), valkey.call("DBSIZE")));
    }
  }

  /** Each store may take the memory that it needs for {@link #CACHED} keys. */
  private void setSizes() {
    synod.call("SYNOD", "CACHE", "ADD", "0");
    scan();
    synod.call("SYNOD", "CACHE", "ADD", "0", "SIZE", synod.memory("used_memory_caches"));
    String bytes = valkey.memory("used_memory");
    valkey.call("CONFIG", "SET", "maxmemory-policy", "allkeys-lfu", "maxmemory", bytes);
  }

  private void run(Load load) {
    for (Cache cache : List.of(synod, valkey)) {
      cache.call("FLUSHALL");
      cache.hits = 0;
    }
    double[] sums = new double[KEYS];
    for (int rank = 0; rank < KEYS; rank++) {
      sums[rank] = (rank == 0 ? 0 : sums[rank - 1]) + Math.pow(rank + 1, -load.exponent());
    }
    SplittableRandom random = new SplittableRandom(1);
    for (int sent = 0; sent < REQUESTS; sent += PIPELINE) {
      boolean counts = sent >= REQUESTS / 3;
      if (sent > 0 && sent % BETWEEN_SCANS == 0) {
        scan();
      }
      List<String> keys = new ArrayList<>();
      for (int i = 0; i < PIPELINE; i++) {
        int rank = Math.abs(Arrays.binarySearch(sums, random.nextDouble(sums[KEYS - 1])) + 1);
        keys.add(name("page", load.shifts() && counts ? KEYS - rank : rank));
      }
      for (Cache cache : List.of(synod, valkey)) {
        int found = cache.use(keys);
        cache.hits += counts ? found : 0;
      }
    }
  }

  private void scan() {
    for (int sent = 0; sent < CACHED; sent += PIPELINE) {
      List<String> keys = new ArrayList<>();
      for (int i = 0; i < PIPELINE; i++) {
        keys.add(name("scan", scanned++));
      }
      synod.use(keys);
      valkey.use(keys);
    }
  }

  private static String name(String kind, int number) {
    return String.format(Locale.ROOT, "%s:%07d", kind, number);
  }

  private static String rate(Cache cache) {
    return String.format(Locale.ROOT, "%.1f %%", 100.0 * cache.hits / (REQUESTS - REQUESTS / 3));
  }
}
