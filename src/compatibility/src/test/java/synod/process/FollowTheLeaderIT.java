package synod.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import io.lettuce.core.cluster.ClusterClientOptions;
import io.lettuce.core.cluster.ClusterTopologyRefreshOptions;
import io.lettuce.core.cluster.RedisClusterClient;
import io.lettuce.core.cluster.api.sync.RedisClusterCommands;
import io.lettuce.core.masterreplica.MasterReplica;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.redisson.Redisson;
import org.redisson.api.RBlockingDeque;
import org.redisson.api.RedissonClient;
import org.redisson.client.codec.StringCodec;
import org.redisson.config.BaseConfig;
import org.redisson.config.Config;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.Pipeline;
import redis.clients.jedis.RedisSentinelClient;
import redis.clients.jedis.Response;
import redis.clients.jedis.UnifiedJedis;
import redis.clients.jedis.commands.ProtocolCommand;
import synod.fixtures.Tools;

/**
 * Programs that find the leader by Sentinel and by Cluster, as docs/use/clients.md describes it.
 * With each library, one program writes and one waits for jobs in {@code BRPOP}. Meanwhile the
 * leader and a follower are cut off, frozen and killed. Each program soon goes on, and no
 * acknowledged write is lost.
 */
@Tag("full")
final class FollowTheLeaderIT {
  private static final Path CLIENTS =
      Path.of(System.getProperty("synod.home", "."), "src/compatibility");

  private static final Path REDIS_PY = Path.of("/usr/lib/python3/dist-packages/redis");

  private static final Path PREDIS = Path.of("/usr/share/php/Predis");
  private static final int SENTINEL_OFFSET = 1;

  private static final String STOP = "stop";
  private static final String WORKER = "-worker";
  private static final String JOBS = "-jobs";
  private static final ProtocolCommand SYNOD = () -> "SYNOD".getBytes(StandardCharsets.UTF_8);
  private static final int WRITES = 3;

  /** The libraries ask this replica first. */
  private static final int FIRST = 1;

  /** This one is never troubled. */
  private static final int WITNESS = 2;

  /** Nearly twice what the manual says of the slowest library. The build runs this test alone. */
  private static final Duration LONGEST_STALL = Duration.ofSeconds(12);

  private final Processes processes = new Processes();
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final List<AutoCloseable> open = new CopyOnWriteArrayList<>();

  /** Whether the programs have the timeouts of the page, or the defaults of their libraries. */
  private boolean hasTimeouts;

  /** What a program needs of its library. */
  private interface Store {
    boolean exists(String key);

    void add(String set, String member);

    /** Null if no job has come in time. */
    String take(String queue);
  }

  @Test
  void programsThatWaitForEverGoOnWhenAReplicaIsCutOffOrKilled(@TempDir Path directory)
      throws Exception {
    survive(
        directory,
        "",
        withFiveLibraries(directory),
        programs -> {
          cutOffTheFirst("the leader is cut off", programs);
          cutOffTheFirst("a follower is cut off", programs);
        });
  }

  @Test
  void programsWithTimeoutsGoOnWhenAReplicaIsFrozenOrKilled(@TempDir Path directory)
      throws Exception {
    hasTimeouts = true;
    survive(directory, "", withFiveLibraries(directory), this::freezeAndKillTheFirst);
  }

  /** It needs other settings than the rest. */
  @Test
  void predisGoesOnWhenAReplicaIsCutOffFrozenOrKilled(@TempDir Path directory) throws Exception {
    Tools.need("php", "php-cli");
    assumeTrue(Files.isDirectory(PREDIS), "Predis is not installed (Debian: package php-predis)");
    survive(
        directory,
        "discovery.follower-role = replica, discovery.sentinel-port-offset = " + SENTINEL_OFFSET,
        () -> predis(directory),
        programs -> {
          cutOffTheFirst("the leader is cut off", programs);
          gatherAtTheFirst(programs);
          freezeAndKillTheFirst(programs);
        });
  }

  /** The first replica leads when the faults begin. After them it leads again, and is killed. */
  private void survive(
      Path directory,
      String settings,
      Supplier<Map<String, CompletableFuture<Integer>>> starter,
      Consumer<Map<String, CompletableFuture<Integer>>> faults)
      throws Exception {
    try {
      processes.startIn(Files.createDirectory(directory.resolve("replicas")), settings);
      Map<String, CompletableFuture<Integer>> programs = starter.get();
      awaitWrites(programs, () -> true);

      gatherAtTheFirst(programs);
      faults.accept(programs);
      gatherAtTheFirst(programs);
      processes.process(FIRST).kill();
      assertShort("the leader is killed", awaitWrites(programs, () -> true));
      processes.set(WITNESS, STOP, "1");
      programs.keySet().forEach(name -> processes.call(WITNESS, "RPUSH", name + JOBS, STOP));

      for (String name : programs.keySet()) {
        int acknowledged = programs.get(name).get(1, TimeUnit.MINUTES);
        try (Jedis jedis = processes.connect(WITNESS)) {
          List<String> expected =
              IntStream.range(0, acknowledged).mapToObj(String::valueOf).toList();
          assertTrue(jedis.smembers(name).containsAll(expected), name);
        }
      }
    } finally {
      threads.shutdownNow();
      for (AutoCloseable each : open) {
        each.close();
      }
      processes.close();
    }
  }

  /** Some libraries stay at a replica for as long as their connection lasts. */
  private void gatherAtTheFirst(Map<String, CompletableFuture<Integer>> programs) {
    do {
      processes.lead(FIRST);
      processes.awaitLeader(Processes.ALL);
      processes.others(FIRST).forEach(id -> processes.call(id, "CLIENT", "KILL", "TYPE", "normal"));
      awaitWrites(programs, () -> true);
    } while (processes.awaitLeader(Processes.ALL) != FIRST);
  }

  private void cutOffTheFirst(String what, Map<String, CompletableFuture<Integer>> programs) {
    int cuts = processes.told(FIRST, "is cut off").size();
    try (Jedis jedis = processes.connect(FIRST);
        Pipeline atOnce = jedis.pipelined()) {
      processes.others(FIRST).forEach(peer -> atOnce.sendCommand(SYNOD, "CUT", peer.toString()));
    }
    assertShort(
        what, awaitWrites(programs, () -> processes.told(FIRST, "is cut off").size() > cuts));
    processes.synod(FIRST, "HEAL");
    processes.awaitSettled(Processes.ALL);
  }

  private void freezeAndKillTheFirst(Map<String, CompletableFuture<Integer>> programs) {
    freezeTheFirst("the leader is frozen", programs);
    freezeTheFirst("a follower is frozen", programs);
    processes.process(FIRST).kill();
    assertShort("a follower is killed", awaitWrites(programs, () -> true));
    processes.start(FIRST);
  }

  /** Its connections stay open, as those of a machine that has died. */
  private void freezeTheFirst(String what, Map<String, CompletableFuture<Integer>> programs) {
    long noticed = System.nanoTime() + TimeUnit.SECONDS.toNanos(3);
    processes.process(FIRST).pause();
    assertShort(what, awaitWrites(programs, () -> System.nanoTime() > noticed));
    processes.process(FIRST).resume();
    processes.awaitSettled(Processes.ALL);
    awaitWrites(programs, () -> true);
  }

  private static void assertShort(String what, Map<String, Long> stalls) {
    System.out.println(what + ", and the longest stalls in ms are " + stalls);
    assertTrue(Collections.max(stalls.values()) < LONGEST_STALL.toMillis(), what + ": " + stalls);
  }

  /**
   * Waits until each program and worker has made {@link #WRITES} writes since the condition came
   * true. Returns the longest time without a write of each, in ms.
   */
  private Map<String, Long> awaitWrites(
      Map<String, CompletableFuture<Integer>> programs, BooleanSupplier condition) {
    Map<String, Progress> all = new TreeMap<>();
    for (String name : programs.keySet()) {
      all.put(name, new Progress());
      all.put(name + WORKER, new Progress());
    }
    try (Jedis jedis = processes.connect(WITNESS)) {
      Await.until(
          "all programs write",
          () -> {
            boolean counts = condition.getAsBoolean();
            counts(jedis, programs.keySet()).forEach((name, n) -> all.get(name).see(n, counts));
            return all.values().stream().allMatch(each -> each.writes >= WRITES);
          },
          () -> all + "\n" + programs);
    }
    Map<String, Long> stalls = new TreeMap<>();
    all.forEach((name, each) -> stalls.put(name, TimeUnit.NANOSECONDS.toMillis(each.longestStall)));
    return stalls;
  }

  /** The size of a set that a program fills. The first look may wait, and shows no progress. */
  private static final class Progress {
    private long size = Long.MAX_VALUE;
    private long grewAt = System.nanoTime();
    private long longestStall;
    private int writes;

    void see(long newSize, boolean counts) {
      if (newSize > size) {
        longestStall = Math.max(longestStall, System.nanoTime() - grewAt);
        grewAt = System.nanoTime();
        writes += counts ? 1 : 0;
      }
      size = newSize;
    }

    @Override
    public String toString() {
      return writes + " writes";
    }
  }

  /** Also gives each worker a job. */
  private static Map<String, Long> counts(Jedis jedis, Set<String> programs) {
    Map<String, Response<Long>> sizes = new TreeMap<>();
    try (Pipeline pipeline = jedis.pipelined()) {
      for (String name : programs) {
        pipeline.lpush(name + JOBS, String.valueOf(System.nanoTime()));
        sizes.put(name, pipeline.scard(name));
        sizes.put(name + WORKER, pipeline.scard(name + WORKER));
      }
    }
    Map<String, Long> counts = new TreeMap<>();
    sizes.forEach((name, size) -> counts.put(name, size.get()));
    return counts;
  }

  // ---------------------------------------------------------------- programs

  /** Installs the libraries, and returns how to start their programs. */
  private Supplier<Map<String, CompletableFuture<Integer>>> withFiveLibraries(Path directory)
      throws IOException {
    Tools.need("npm", "npm");
    assumeTrue(
        Files.isDirectory(REDIS_PY), "redis-py is not installed (Debian: package python3-redis)");
    Path node = Files.createDirectory(directory.resolve("node"));
    for (String file : List.of("package.json", "package-lock.json", "follow.mjs")) {
      Files.copy(CLIENTS.resolve("node").resolve(file), node.resolve(file));
    }
    assertEquals("", run(node, "npm", "ci", "--silent", "--no-audit", "--no-fund"));
    return () -> start(node);
  }

  private Map<String, CompletableFuture<Integer>> predis(Path directory) {
    threads.execute(() -> php(directory, "worker"));
    return Map.of(
        "predis-sentinel",
        CompletableFuture.supplyAsync(
            () -> Integer.parseInt(php(directory, "writer").strip()), threads));
  }

  private String php(Path directory, String role) {
    String program = CLIENTS.resolve("php/follow.php").toAbsolutePath().toString();
    List<String> command = new ArrayList<>(List.of("php", program, role));
    Processes.ALL.forEach(
        id -> command.add(String.valueOf(processes.clientPort(id) + SENTINEL_OFFSET)));
    return run(directory, command.toArray(String[]::new));
  }

  /** Each completes with the number of its acknowledged writes. */
  private Map<String, CompletableFuture<Integer>> start(Path node) {
    Map<String, CompletableFuture<Integer>> programs = new LinkedHashMap<>();
    java("jedis-sentinel", this::jedisSentinel, programs);
    java("jedis-cluster", this::jedisCluster, programs);
    java("lettuce-sentinel", this::lettuceSentinel, programs);
    java("lettuce-cluster", this::lettuceCluster, programs);
    java("redisson-sentinel", this::redissonSentinel, programs);
    java("redisson-cluster", this::redissonCluster, programs);
    String patience = hasTimeouts ? "timeouts" : "defaults";
    for (String mode : List.of("sentinel", "cluster")) {
      script("ioredis-" + mode, node, List.of("node", "follow.mjs", mode, patience), programs);
      Path python = CLIENTS.resolve("python/follow.py").toAbsolutePath();
      List<String> arguments = List.of("/usr/bin/python3", python.toString(), mode, patience);
      script("redis-py-" + mode, node, arguments, programs);
    }
    return programs;
  }

  private void java(
      String name, Supplier<Store> connect, Map<String, CompletableFuture<Integer>> programs) {
    programs.put(name, CompletableFuture.supplyAsync(() -> write(name, connect.get()), threads));
    threads.execute(() -> work(name, connect.get()));
  }

  private void work(String name, Store store) {
    while (!threads.isShutdown()) {
      try {
        String job = store.take(name + JOBS);
        if (STOP.equals(job)) {
          return;
        } else if (job != null) {
          store.add(name + WORKER, job);
        }
      } catch (RuntimeException unavailable) {
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(100));
      }
    }
  }

  private static int write(String name, Store store) {
    int done = 0;
    while (true) {
      try {
        if (store.exists(STOP)) {
          return done;
        }
        store.add(name, String.valueOf(done));
        done++;
      } catch (RuntimeException unavailable) {
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(100));
      }
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
    }
  }

  private void script(
      String name,
      Path directory,
      List<String> arguments,
      Map<String, CompletableFuture<Integer>> programs) {
    List<String> command = new ArrayList<>(arguments);
    Processes.ALL.forEach(id -> command.add(String.valueOf(processes.clientPort(id))));
    programs.put(
        name,
        CompletableFuture.supplyAsync(
            () -> Integer.parseInt(run(directory, command.toArray(String[]::new)).strip()),
            threads));
  }

  private String run(Path directory, String... command) {
    try {
      Path errors = Files.createTempFile(directory, "errors", ".log");
      Process process =
          new ProcessBuilder(command)
              .directory(directory.toFile())
              .redirectError(errors.toFile())
              .start();
      open.add(process::destroy);
      process.getOutputStream().close();
      String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      assertEquals(0, process.waitFor(), said + Files.readString(errors));
      return said;
    } catch (IOException | InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  // ---------------------------------------------------------------- libraries

  private Set<HostAndPort> addresses() {
    Set<HostAndPort> all = new LinkedHashSet<>();
    Processes.ALL.forEach(id -> all.add(new HostAndPort("127.0.0.1", processes.clientPort(id))));
    return all;
  }

  private Store jedisSentinel() {
    return jedis(
        RedisSentinelClient.builder()
            .masterName("synod")
            .sentinels(addresses())
            .clientConfig(jedisConfig())
            .build());
  }

  private Store jedisCluster() {
    return jedis(
        redis.clients.jedis.RedisClusterClient.builder()
            .nodes(addresses())
            .clientConfig(jedisConfig())
            .build());
  }

  private JedisClientConfig jedisConfig() {
    return DefaultJedisClientConfig.builder()
        .blockingSocketTimeoutMillis(hasTimeouts ? 2000 : 0)
        .build();
  }

  private int waitInSeconds() {
    return hasTimeouts ? 1 : 0;
  }

  private Store jedis(UnifiedJedis client) {
    open.add(client);
    return new Store() {
      @Override
      public boolean exists(String key) {
        return client.exists(key);
      }

      @Override
      public void add(String set, String member) {
        client.sadd(set, member);
      }

      @Override
      public String take(String queue) {
        List<String> popped = client.brpop(waitInSeconds(), queue);
        return popped == null ? null : popped.get(1);
      }
    };
  }

  private Store lettuceSentinel() {
    RedisClient client = RedisClient.create();
    open.add(client);
    String options = hasTimeouts ? "?timeout=2s" : "";
    var uri =
        RedisURI.create("redis-sentinel://" + processes.addresses() + "/0" + options + "#synod");
    return lettuce(
        hasTimeouts
            ? MasterReplica.connect(client, io.lettuce.core.codec.StringCodec.UTF8, uri).sync()
            : client.connect(uri).sync());
  }

  private Store lettuceCluster() {
    RedisClusterClient client =
        RedisClusterClient.create(
            addresses().stream().map(FollowTheLeaderIT::lettuceAddress).toList());
    client.setOptions(
        ClusterClientOptions.builder()
            .topologyRefreshOptions(
                ClusterTopologyRefreshOptions.builder()
                    .enablePeriodicRefresh(Duration.ofSeconds(1))
                    .build())
            .build());
    open.add(client);
    return lettuce(client.connect().sync());
  }

  /** A refresh of the topology waits for a dead node as long as this timeout, 60 s by default. */
  private static RedisURI lettuceAddress(HostAndPort at) {
    return RedisURI.Builder.redis(at.getHost(), at.getPort())
        .withTimeout(Duration.ofSeconds(2))
        .build();
  }

  private Store lettuce(RedisClusterCommands<String, String> commands) {
    return new Store() {
      @Override
      public boolean exists(String key) {
        return commands.exists(key) > 0;
      }

      @Override
      public void add(String set, String member) {
        commands.sadd(set, member);
      }

      @Override
      public String take(String queue) {
        var popped = commands.brpop(waitInSeconds(), queue);
        return popped == null ? null : popped.getValue();
      }
    };
  }

  private Store redissonSentinel() {
    Config config = new Config();
    limitWaits(
        config.useSentinelServers().setMasterName("synod").addSentinelAddress(redissonAddresses()));
    return redisson(config);
  }

  private Store redissonCluster() {
    Config config = new Config();
    limitWaits(
        config.useClusterServers().setScanInterval(1000).addNodeAddress(redissonAddresses()));
    return redisson(config);
  }

  private void limitWaits(BaseConfig<?> servers) {
    if (hasTimeouts) {
      servers.setTimeout(1000);
      servers.setConnectTimeout(1000);
    }
  }

  private String[] redissonAddresses() {
    return addresses().stream().map(at -> "redis://" + at).toArray(String[]::new);
  }

  private Store redisson(Config config) {
    config.setCodec(StringCodec.INSTANCE);
    RedissonClient client = Redisson.create(config);
    open.add(client::shutdown);
    return new Store() {
      @Override
      public boolean exists(String key) {
        return client.getBucket(key).isExists();
      }

      @Override
      public void add(String set, String member) {
        client.getSet(set).add(member);
      }

      /** As the page advises: Redisson can forget a wait, and then only its timeout ends it. */
      @Override
      public String take(String queue) {
        RBlockingDeque<String> jobs = client.getBlockingDeque(queue);
        return jobs.pollLastAsync(1, TimeUnit.SECONDS).toCompletableFuture().join();
      }
    };
  }
}
