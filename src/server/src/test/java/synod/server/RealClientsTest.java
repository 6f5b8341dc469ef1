package synod.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lettuce.core.KeyValue;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisNoScriptException;
import io.lettuce.core.RedisURI;
import io.lettuce.core.ScriptOutputType;
import io.lettuce.core.SetArgs;
import io.lettuce.core.TransactionResult;
import io.lettuce.core.api.sync.RedisCommands;
import io.lettuce.core.pubsub.RedisPubSubAdapter;
import io.lettuce.core.pubsub.StatefulRedisPubSubConnection;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Pipeline;
import redis.clients.jedis.RedisProtocol;
import redis.clients.jedis.Transaction;
import redis.clients.jedis.args.ExpiryOption;
import redis.clients.jedis.exceptions.JedisAccessControlException;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.params.SetParams;
import synod.fixtures.Tools;

/** Clients for Redis work unchanged. */
final class RealClientsTest extends ServerFixture {

  @ParameterizedTest
  @EnumSource(RedisProtocol.class)
  void jedisWorksUnchanged(RedisProtocol protocol) {
    DefaultJedisClientConfig config =
        DefaultJedisClientConfig.builder()
            .timeoutMillis(60_000)
            .protocol(protocol)
            .clientName("tester")
            .build();
    try (Jedis jedis = new Jedis(new HostAndPort("127.0.0.1", server.port()), config)) {
      assertEquals("OK", jedis.mset("a", "1", "b", "2"));
      assertEquals("1", jedis.get("a"));
      assertNull(jedis.get("none"));
      assertEquals("tester", jedis.clientGetname());
      Pipeline pipeline = jedis.pipelined();
      pipeline.set("c", "3");
      pipeline.get("c");
      pipeline.del("a", "b", "none");
      assertEquals(List.of("OK", "3", 2L), pipeline.syncAndReturnAll());
      assertEquals(1, jedis.dbSize());
      assertTrue(jedis.info("replication").contains("role:master"));
    }
  }

  @Test
  void lettuceWorksUnchanged() {
    RedisClient client = RedisClient.create("redis://127.0.0.1:" + server.port() + "/0");
    try {
      RedisCommands<String, String> redis = client.connect().sync();
      assertEquals("OK", redis.mset(Map.of("a", "1", "b", "2")));
      assertEquals(List.of(KeyValue.just("a", "1"), KeyValue.empty("c")), redis.mget("a", "c"));
      assertEquals(1, redis.del("a"));
      assertEquals(1, redis.exists("a", "b"));
      assertFalse(redis.command().isEmpty());
    } finally {
      client.shutdown();
    }
  }

  @ParameterizedTest
  @EnumSource(RedisProtocol.class)
  void jedisUsesTheDataCommands(RedisProtocol protocol) {
    DefaultJedisClientConfig config =
        DefaultJedisClientConfig.builder().timeoutMillis(60_000).protocol(protocol).build();
    try (Jedis jedis = new Jedis(new HostAndPort("127.0.0.1", server.port()), config)) {
      assertEquals(1, jedis.incr("n"));
      assertEquals(11, jedis.incrBy("n", 10));
      assertEquals(10, jedis.decr("n"));
      assertEquals(7, jedis.decrBy("n", 3));
      assertEquals("OK", jedis.set("s", "a", new SetParams().nx().px(100_000)));
      assertNull(jedis.set("s", "b", new SetParams().nx()));
      assertEquals("a", jedis.setGet("s", "b", new SetParams().keepTtl()));
      assertEquals(2, jedis.append("s", "c"));
      assertEquals(2, jedis.strlen("s"));
      assertTrue(jedis.ttl("s") > 0);
      assertEquals(1, jedis.persist("s"));
      assertEquals(-1, jedis.pttl("s"));
      assertEquals(1, jedis.expire("s", 1000, ExpiryOption.NX));
      assertEquals(0, jedis.pexpire("s", 5, ExpiryOption.GT));
      assertEquals(1, jedis.msetnx("x", "1", "y", "2"));
      assertEquals("1", jedis.getDel("x"));
      assertEquals("OK", jedis.set("e", "v", new SetParams().ex(100)));
      sole.leap(100_001);
      assertNull(jedis.get("e"));
      assertEquals(-2, jedis.ttl("e"));
      JedisDataException error = assertThrows(JedisDataException.class, () -> jedis.incr("s"));
      assertEquals("ERR value is not an integer or out of range", error.getMessage());
    }
  }

  @Test
  @SuppressWarnings("deprecation") // applications still make these calls
  void lettuceUsesTheDataCommands() {
    RedisClient client = RedisClient.create("redis://127.0.0.1:" + server.port() + "/0");
    try {
      RedisCommands<String, String> redis = client.connect().sync();
      assertEquals(5, redis.incrby("n", 5));
      assertEquals(4, redis.decr("n"));
      assertEquals("OK", redis.set("s", "a", SetArgs.Builder.nx().ex(100)));
      assertNull(redis.set("s", "b", SetArgs.Builder.nx()));
      assertEquals("a", redis.setGet("s", "b", SetArgs.Builder.xx()));
      assertEquals(-1, redis.ttl("s"));
      assertTrue(redis.expire("s", Duration.ofSeconds(500)));
      assertTrue(redis.pttl("s") > 400_000);
      assertTrue(redis.persist("s"));
      assertEquals(3, redis.append("s", "cd"));
      assertEquals(3, redis.strlen("s"));
      assertEquals("OK", redis.psetex("e", 100_000, "v"));
      assertFalse(redis.setnx("e", "w"));
      assertTrue(redis.msetnx(Map.of("x", "1")));
      assertEquals("bcd", redis.getdel("s"));
      sole.leap(100_001);
      assertNull(redis.get("e"));
    } finally {
      client.shutdown();
    }
  }

  @Test
  @Tag("full")
  void redisCliWorksUnchanged() throws Exception {
    assertEquals("OK", run("redis-cli", "set", "k", "v").strip());
    assertEquals("v", run("redis-cli", "get", "k").strip());
    assertEquals("v", run("redis-cli", "-3", "get", "k").strip());
    assertEquals("1", run("redis-cli", "synod", "leader").strip());
    assertTrue(run("redis-cli", "synod", "status").startsWith("id\n1\nleader\n1\nballot\n"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"1", "16"})
  @Tag("full")
  void redisBenchmarkReportsNoErrors(String pipeline) throws Exception {
    String said =
        run(
            "redis-benchmark",
            "-t",
            "ping,set,get,mset",
            "-n",
            "1000",
            "-c",
            "5",
            "-q",
            "-P",
            pipeline);

    assertFalse(said.contains("ERR") || said.contains("WARN") || said.contains("rror"), said);
    assertEquals(5, said.split("requests per second", -1).length - 1, said);
  }

  private String run(String tool, String... arguments) throws IOException, InterruptedException {
    Tools.need(tool, "redis-tools");
    List<String> line = new ArrayList<>(List.of(tool, "-p", Integer.toString(server.port())));
    line.addAll(List.of(arguments));
    Process process = new ProcessBuilder(line).redirectErrorStream(true).start();
    process.getOutputStream().close();
    String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, process.waitFor(), said);
    return said;
  }

  @Test
  void jedisRunsTransactionsAndScripts() {
    try (Jedis jedis = new Jedis("127.0.0.1", server.port(), 60_000)) {
      Transaction transaction = jedis.multi();
      transaction.set("a", "1");
      transaction.incr("a");
      assertEquals(List.of("OK", 2L), transaction.exec());

      jedis.watch("a");
      jedis.set("a", "5");
      Transaction late = jedis.multi();
      late.set("a", "6");
      assertNull(late.exec());

      assertThrows(JedisDataException.class, () -> jedis.evalsha("0".repeat(40)));
      String hash = jedis.scriptLoad("return redis.call('incrby', KEYS[1], ARGV[1])");
      assertEquals(12L, jedis.evalsha(hash, List.of("a"), List.of("7")));
    }
  }

  @Test
  void lettuceRunsTransactionsAndScripts() {
    try (RedisClient client = RedisClient.create("redis://127.0.0.1:" + server.port())) {
      RedisCommands<String, String> commands = client.connect().sync();
      commands.multi();
      commands.set("a", "1");
      commands.hset("h", "f", "v");
      TransactionResult result = commands.exec();
      assertEquals("OK", result.get(0));

      commands.watch("a");
      commands.set("a", "5");
      commands.multi();
      commands.set("a", "6");
      assertTrue(commands.exec().wasDiscarded());

      assertThrows(
          RedisNoScriptException.class, () -> commands.evalsha("a", ScriptOutputType.STATUS));
      assertEquals(
          List.of("5", "x"),
          commands.eval(
              "return {redis.call('get', KEYS[1]), ARGV[1]}",
              ScriptOutputType.MULTI,
              new String[] {"a"},
              "x"));
    }
  }

  @Test
  void lettuceSubscribes() throws InterruptedException {
    BlockingQueue<String> messages = new ArrayBlockingQueue<>(10);
    try (RedisClient client = RedisClient.create("redis://127.0.0.1:" + server.port())) {
      StatefulRedisPubSubConnection<String, String> connection = client.connectPubSub();
      connection.addListener(
          new RedisPubSubAdapter<>() {
            @Override
            public void message(String channel, String message) {
              messages.add(channel + " " + message);
            }
          });
      connection.sync().subscribe("a", "b");
      client.connect().sync().publish("b", "hello");

      assertEquals("b hello", messages.poll(20, TimeUnit.SECONDS));
    }
  }

  @ParameterizedTest
  @EnumSource(RedisProtocol.class)
  @Tag("full")
  void jedisLogsIn(RedisProtocol protocol) throws IOException {
    try (RawClient client = new RawClient(server)) {
      client.send("ACL SETUSER app on >secret ~app:* +@all -@dangerous\r\n").reply();
    }
    DefaultJedisClientConfig config =
        DefaultJedisClientConfig.builder()
            .timeoutMillis(60_000)
            .protocol(protocol)
            .user("app")
            .password("secret")
            .build();
    try (Jedis jedis = new Jedis(new HostAndPort("127.0.0.1", server.port()), config)) {
      assertEquals("OK", jedis.set("app:a", "1"));
      assertEquals("app", jedis.aclWhoAmI());
      assertThrows(JedisAccessControlException.class, () -> jedis.get("other"));
    }
  }

  @Test
  @Tag("full")
  void lettuceLogsIn() throws IOException {
    try (RawClient client = new RawClient(server)) {
      client.send("ACL SETUSER app on >secret ~app:* +@all -@dangerous\r\n").reply();
    }
    RedisURI uri =
        RedisURI.builder()
            .withHost("127.0.0.1")
            .withPort(server.port())
            .withAuthentication("app", "secret".toCharArray())
            .build();
    RedisClient client = RedisClient.create(uri);
    try {
      assertEquals("OK", client.connect().sync().set("app:a", "1"));
    } finally {
      client.shutdown();
    }
  }

  @Test
  @Tag("full")
  void anHttpClientChangesNothing() throws InterruptedException {
    URI here = URI.create("http://127.0.0.1:" + server.port() + "/");
    HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    for (String method : new String[] {"PUT", "POST", "PATCH", "SET", "PROPFIND"}) {
      HttpRequest request =
          HttpRequest.newBuilder(here)
              .method(method, HttpRequest.BodyPublishers.ofString("SET a 1\r\nSET b 1\r\n"))
              .build();
      try {
        throw new AssertionError(http.send(request, HttpResponse.BodyHandlers.ofString()));
      } catch (IOException noHttp) {
        assertEquals(0, replica.status().keys(), method);
      }
    }
  }
}
