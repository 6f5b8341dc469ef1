package synod.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static synod.server.FollowingTest.run;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.RedisClusterClient;
import redis.clients.jedis.params.SetParams;
import synod.fixtures.FreePorts;
import synod.fixtures.RedisServer;
import synod.process.Await;
import synod.testing.TestStore;
import synod.tools.console.remote.Daemon;

/** {@code import} from a Redis Cluster of three masters. */
@Tag("full")
@Tag("tools")
final class FollowingAClusterTest {
  private static final int COUNTERS = 20;
  private static final int OLD_KEYS = 300;
  private static final int LAST_SLOT = 16383;

  private final Deque<AutoCloseable> open = new ArrayDeque<>();
  private final List<Jedis> masters = new ArrayList<>();
  private final List<Integer> ports = new ArrayList<>();
  private final AtomicBoolean works = new AtomicBoolean(true);
  private final AtomicLong rounds = new AtomicLong();

  @TempDir Path directory;
  private TestStore cluster;

  @AfterEach
  void closeAll() throws Exception {
    works.set(false);
    for (AutoCloseable each : open) {
      each.close();
    }
  }

  @Test
  void copiesAllMastersAndFollowsThemUnderLoadWhileASlotMoves() throws Exception {
    startMasters();
    cluster = keep(TestStore.start(1));
    Jedis store = keep(new Jedis("127.0.0.1", cluster.port(1), 60_000));
    RedisClusterClient programs =
        keep(RedisClusterClient.create(new HostAndPort("127.0.0.1", ports.get(0))));
    for (int i = 0; i < OLD_KEYS; i++) {
      programs.set((i % 10 == 0 ? "{b}" : "old:") + i, "value " + i, new SetParams().ex(9000));
    }
    store.set("leftover", "1");
    masters.get(2).clusterSetSlotMigrating(LAST_SLOT, masters.get(0).clusterMyId());
    console("").failsWith("moves slots: import again");
    masters.get(2).clusterSetSlotStable(LAST_SLOT);
    console("--delete --yes").succeeds();
    assertEquals(ofMasters(), values(store));

    FutureTask<Boolean> load = new FutureTask<>(() -> work(programs), true);
    Daemon.start("programs", load);
    RunningImport running = console("--follow --delete --yes").await("caught up");
    run(masters.get(1), "CLIENT KILL TYPE replica");
    running.await("continuing at offset");
    moveSlotOfB();
    running.await("other masters or slots");
    long goal = rounds.get() + 100;
    running.await(() -> Long.parseLong(store.get("counter:0")) > goal);
    works.set(false);
    load.get();
    Jedis last = masters.get(2);
    last.clusterSetSlotMigrating(LAST_SLOT, masters.get(0).clusterMyId());
    RunningImport finish = console("--follow --finish").await("waiting: the Redis Cluster moves");
    last.clusterSetSlotStable(LAST_SLOT);
    finish.succeeds();

    assertEquals(ofMasters(), values(store));
    assertEquals(OLD_KEYS + COUNTERS + 1, store.dbSize());
    assertEquals(rounds.get() + 1, store.incr("{b}counter"));
    for (int i = 0; i < COUNTERS; i++) {
      assertEquals(rounds.get() + 1, store.incr("counter:" + i));
    }
  }

  private void work(RedisClusterClient programs) {
    while (works.get()) {
      for (int i = 0; i < COUNTERS; i++) {
        programs.incr("counter:" + i);
      }
      programs.incr("{b}counter");
      rounds.incrementAndGet();
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(5));
    }
  }

  /** From the first master to the last one, as {@code redis-cli --cluster reshard} does it. */
  private void moveSlotOfB() {
    Jedis from = masters.get(0);
    Jedis to = masters.get(2);
    int slot = (int) from.clusterKeySlot("b");
    to.clusterSetSlotImporting(slot, from.clusterMyId());
    from.clusterSetSlotMigrating(slot, to.clusterMyId());
    for (String key : from.clusterGetKeysInSlot(slot, OLD_KEYS)) {
      from.migrate("127.0.0.1", ports.get(2), key, 0, 30_000);
    }
    String id = to.clusterMyId();
    List.of(to, from, masters.get(1)).forEach(master -> master.clusterSetSlotNode(slot, id));
  }

  private void startMasters() throws Exception {
    int firstBus = 0;
    for (int i = 0; i < 3; i++) {
      int bus = FreePorts.find(1).get(0);
      firstBus = i == 0 ? bus : firstBus;
      String options = "--cluster-enabled yes --repl-diskless-sync-delay 0 --cluster-port " + bus;
      Path home = Files.createDirectory(directory.resolve("master" + i));
      ports.add(keep(RedisServer.start("redis-server", home, List.of(options.split(" ")))).port());
      Jedis master = keep(new Jedis("127.0.0.1", ports.get(i), 60_000));
      masters.add(master);
      run(master, "CLUSTER SET-CONFIG-EPOCH " + (i + 1));
      run(master, "CLUSTER ADDSLOTSRANGE " + 16384 * i / 3 + " " + (16384 * (i + 1) / 3 - 1));
      run(master, "CLUSTER MEET 127.0.0.1 " + ports.get(0) + " " + firstBus);
    }
    Await.until(
        "the masters are a cluster",
        () -> masters.stream().allMatch(it -> it.clusterInfo().contains("cluster_state:ok")),
        masters.get(0)::clusterNodes);
  }

  private Map<String, String> ofMasters() {
    Map<String, String> all = new TreeMap<>();
    masters.forEach(master -> all.putAll(values(master)));
    return all;
  }

  private static Map<String, String> values(Jedis server) {
    Map<String, String> values = new TreeMap<>();
    server.keys("*").forEach(key -> values.put(key, server.get(key) + (server.ttl(key) > 0)));
    return values;
  }

  private RunningImport console(String options) {
    String line = "import 127.0.0.1:" + ports.get(1) + " " + options;
    return keep(new RunningImport(cluster.port(1), output -> {}, line));
  }

  private <T extends AutoCloseable> T keep(T resource) {
    open.push(resource);
    return resource;
  }
}
