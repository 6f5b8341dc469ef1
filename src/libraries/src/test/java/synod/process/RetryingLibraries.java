package synod.process;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lettuce.core.ClientOptions;
import io.lettuce.core.ClientOptions.DisconnectedBehavior;
import io.lettuce.core.RedisURI;
import io.lettuce.core.cluster.ClusterClientOptions;
import io.lettuce.core.cluster.ClusterTopologyRefreshOptions;
import io.vertx.core.Vertx;
import io.vertx.redis.client.Redis;
import io.vertx.redis.client.RedisAPI;
import io.vertx.redis.client.RedisClientType;
import io.vertx.redis.client.RedisOptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.redisson.Redisson;
import org.redisson.api.RScript;
import org.redisson.api.RedissonClient;
import org.redisson.client.codec.StringCodec;
import org.redisson.config.BaseConfig;
import org.redisson.config.Config;
import org.springframework.boot.data.redis.autoconfigure.LettuceClientOptionsBuilderCustomizer;
import org.springframework.context.annotation.Bean;
import org.springframework.data.redis.core.StringRedisTemplate;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.RedisClusterClient;
import redis.clients.jedis.RedisSentinelClient;
import redis.clients.jedis.UnifiedJedis;

/** Clients of the Java libraries, with or without the manual's setting that disables retries. */
final class RetryingLibraries implements AutoCloseable {
  private static final String REJECT = "disconnectedBehavior(DisconnectedBehavior.REJECT_COMMANDS)";

  private final List<Runnable> closers = new ArrayList<>();
  private final List<HostAndPort> addresses;

  enum Mode {
    STANDALONE,
    SENTINEL,
    CLUSTER
  }

  /**
   * A library in one mode.
   *
   * @param setting the code in the manual, or empty for the library's defaults
   */
  record Client(String library, Mode mode, String setting) {
    /** Fails if the manual has another setting than the one that the caller will make. */
    private boolean has(String made) {
      if (!setting.isEmpty()) {
        assertEquals(made, setting, library);
      }
      return !setting.isEmpty();
    }

    /** The key that this client increments. */
    String key() {
      return library + ":" + mode + (setting.isEmpty() ? ":default" : ":set");
    }
  }

  /** Standalone clients use the first port. */
  RetryingLibraries(List<Integer> ports) {
    addresses = ports.stream().map(port -> new HostAndPort("127.0.0.1", port)).toList();
  }

  /** Returns a function that sends {@code INCR} for a key. */
  Consumer<String> connect(Client client) {
    return switch (client.library()) {
      case "Jedis" -> jedis(client);
      case "Lettuce" -> client.mode() == Mode.CLUSTER ? lettuceCluster(client) : lettuce(client);
      case "Spring Boot" -> springBoot(client);
      case "Redisson" -> redisson(client);
      case "Vert.x" -> vertx(client);
      default -> throw new AssertionError("no test for " + client);
    };
  }

  @Override
  public void close() {
    closers.parallelStream().forEach(Runnable::run);
  }

  private Consumer<String> jedis(Client client) {
    UnifiedJedis jedis =
        switch (client.mode()) {
          case STANDALONE -> RedisClient.create(addresses.getFirst());
          case SENTINEL ->
              RedisSentinelClient.builder()
                  .masterName("synod")
                  .sentinels(Set.copyOf(addresses))
                  .build();
          case CLUSTER -> {
            var builder = RedisClusterClient.builder().nodes(Set.copyOf(addresses));
            yield (client.has("maxAttempts(1)") ? builder.maxAttempts(1) : builder).build();
          }
        };
    closers.add(jedis::close);
    return jedis::incr;
  }

  private Consumer<String> lettuce(Client client) {
    var lettuce =
        io.lettuce.core.RedisClient.create(
            client.mode() == Mode.SENTINEL
                ? "redis-sentinel://" + allAddresses() + "/0#synod"
                : urls()[0]);
    closers.add(lettuce::close);
    lettuce.setOptions(ClientOptions.builder().disconnectedBehavior(behavior(client)).build());
    return lettuce.connect().sync()::incr;
  }

  private Consumer<String> lettuceCluster(Client client) {
    var lettuce =
        io.lettuce.core.cluster.RedisClusterClient.create(
            List.of(urls()).stream().map(url -> RedisURI.create(url + "?timeout=2s")).toList());
    closers.add(lettuce::close);
    var refresh =
        ClusterTopologyRefreshOptions.builder().enablePeriodicRefresh(Duration.ofSeconds(1));
    lettuce.setOptions(
        ClusterClientOptions.builder()
            .topologyRefreshOptions(refresh.build())
            .disconnectedBehavior(behavior(client))
            .build());
    return lettuce.connect().sync()::incr;
  }

  private static DisconnectedBehavior behavior(Client client) {
    return client.has(REJECT) ? DisconnectedBehavior.REJECT_COMMANDS : DisconnectedBehavior.DEFAULT;
  }

  private Consumer<String> springBoot(Client client) {
    List<String> properties =
        switch (client.mode()) {
          case STANDALONE -> List.of("url=" + urls()[0]);
          case SENTINEL ->
              List.of(
                  "sentinel.master=synod",
                  "sentinel.nodes=" + allAddresses(),
                  "lettuce.read-from=master");
          case CLUSTER ->
              List.of("cluster.nodes=" + allAddresses(), "lettuce.cluster.refresh.period=1s");
        };
    String text =
        properties.stream()
            .map(line -> "spring.data.redis." + line)
            .collect(joining("\n", "spring.data.redis.timeout=2s\n", ""));
    var application =
        client.has(NoRetries.CODE)
            ? SpringBoot.start(text, NoRetries.class)
            : SpringBoot.start(text);
    closers.add(application::close);
    return application.getBean(StringRedisTemplate.class).opsForValue()::increment;
  }

  static final class NoRetries {
    private static final String CODE =
        "@Bean LettuceClientOptionsBuilderCustomizer noRetries() { return options -> options."
            + REJECT
            + "; }";

    @Bean
    LettuceClientOptionsBuilderCustomizer noRetries() {
      return options -> options.disconnectedBehavior(DisconnectedBehavior.REJECT_COMMANDS);
    }
  }

  /** The pools are small, because each connection takes two threads of a relay. */
  private Consumer<String> redisson(Client client) {
    Config config = new Config().setNettyThreads(2);
    BaseConfig<?> servers =
        switch (client.mode()) {
          case STANDALONE ->
              config.useSingleServer().setAddress(urls()[0]).setConnectionMinimumIdleSize(1);
          case SENTINEL ->
              config
                  .useSentinelServers()
                  .setMasterName("synod")
                  .addSentinelAddress(urls())
                  .setMasterConnectionMinimumIdleSize(1)
                  .setSlaveConnectionMinimumIdleSize(1);
          case CLUSTER ->
              config
                  .useClusterServers()
                  .setScanInterval(1000)
                  .addNodeAddress(urls())
                  .setMasterConnectionMinimumIdleSize(1)
                  .setSlaveConnectionMinimumIdleSize(1);
        };
    if (client.has("setRetryAttempts(0)")) {
      servers.setRetryAttempts(0);
    }
    RedissonClient redisson = Redisson.create(config);
    closers.add(redisson::shutdown);
    // Redisson knows that INCR is not idempotent, but repeats a script.
    RScript scripts = redisson.getScript(StringCodec.INSTANCE);
    String script = "return redis.call('incr', KEYS[1])";
    return key ->
        scripts.eval(key, RScript.Mode.READ_WRITE, script, RScript.ReturnType.LONG, List.of(key));
  }

  private Consumer<String> vertx(Client client) {
    RedisOptions options =
        new RedisOptions()
            .setType(RedisClientType.valueOf(client.mode().name()))
            .setMasterName("synod")
            .setEndpoints(client.mode() == Mode.STANDALONE ? List.of(urls()[0]) : List.of(urls()));
    Vertx vertx = Vertx.vertx();
    closers.add(() -> vertx.close().await());
    RedisAPI redis = RedisAPI.api(Redis.createClient(vertx, options));
    return key -> LibraryClients.join(redis.incr(key));
  }

  private String allAddresses() {
    return addresses.stream().map(String::valueOf).collect(joining(","));
  }

  private String[] urls() {
    return addresses.stream().map(at -> "redis://" + at).toArray(String[]::new);
  }
}
