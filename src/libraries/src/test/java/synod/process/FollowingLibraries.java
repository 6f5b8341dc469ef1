package synod.process;

import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import io.lettuce.core.cluster.ClusterClientOptions;
import io.lettuce.core.cluster.ClusterTopologyRefreshOptions;
import io.lettuce.core.cluster.RedisClusterClient;
import io.lettuce.core.cluster.api.sync.RedisClusterCommands;
import io.lettuce.core.masterreplica.MasterReplica;
import io.vertx.core.Vertx;
import io.vertx.redis.client.Redis;
import io.vertx.redis.client.RedisAPI;
import io.vertx.redis.client.RedisClientType;
import io.vertx.redis.client.RedisOptions;
import io.vertx.redis.client.Response;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.redisson.Redisson;
import org.redisson.api.RBlockingDeque;
import org.redisson.api.RedissonClient;
import org.redisson.client.codec.StringCodec;
import org.redisson.config.BaseConfig;
import org.redisson.config.Config;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.RedisSentinelClient;
import redis.clients.jedis.UnifiedJedis;

/** The Java libraries, which find the leader by Sentinel or Cluster as docs/use/clients.md says. */
final class FollowingLibraries implements AutoCloseable {
  private final List<Runnable> closers = new CopyOnWriteArrayList<>();
  private final Processes processes;

  /** Whether the clients have the timeouts of the page, or the defaults of their libraries. */
  private final boolean hasTimeouts;

  /** What a program needs of its library. */
  interface Store {
    boolean exists(String key);

    void add(String set, String member);

    /** Null if no job has come in time. */
    String take(String queue);
  }

  FollowingLibraries(Processes processes, boolean hasTimeouts) {
    this.processes = processes;
    this.hasTimeouts = hasTimeouts;
  }

  /** How to make a new client, for each library and mode. */
  Map<String, Supplier<Store>> all() {
    return Map.of(
        "jedis-sentinel", this::jedisSentinel,
        "jedis-cluster", this::jedisCluster,
        "lettuce-sentinel", this::lettuceSentinel,
        "lettuce-cluster", this::lettuceCluster,
        "redisson-sentinel", this::redissonSentinel,
        "redisson-cluster", this::redissonCluster,
        "vertx-sentinel",
            () ->
                vertx(new RedisOptions().setType(RedisClientType.SENTINEL).setMasterName("synod")),
        "vertx-cluster", () -> vertx(new RedisOptions().setType(RedisClientType.CLUSTER)));
  }

  @Override
  public void close() {
    closers.forEach(Runnable::run);
  }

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
    closers.add(client::close);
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
    closers.add(client::close);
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
            addresses().stream().map(FollowingLibraries::lettuceAddress).toList());
    client.setOptions(
        ClusterClientOptions.builder()
            .topologyRefreshOptions(
                ClusterTopologyRefreshOptions.builder()
                    .enablePeriodicRefresh(Duration.ofSeconds(1))
                    .build())
            .build());
    closers.add(client::close);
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
    closers.add(client::shutdown);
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

  private Store vertx(RedisOptions options) {
    addresses().forEach(at -> options.addConnectionString("redis://" + at));
    if (hasTimeouts) {
      options.getNetClientOptions().setReadIdleTimeout(2).setConnectTimeout(2000);
    }
    Vertx vertx = Vertx.vertx();
    closers.add(() -> vertx.close().await());
    RedisAPI client = RedisAPI.api(Redis.createClient(vertx, options));
    return new Store() {
      @Override
      public boolean exists(String key) {
        return LibraryClients.join(client.exists(List.of(key))).toBoolean();
      }

      @Override
      public void add(String set, String member) {
        LibraryClients.join(client.sadd(List.of(set, member)));
      }

      @Override
      public String take(String queue) {
        Response popped =
            LibraryClients.join(client.brpop(List.of(queue, String.valueOf(waitInSeconds()))));
        return popped == null ? null : popped.get(1).toString();
      }
    };
  }
}
