package synod.process;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lettuce.core.ClientOptions;
import io.lettuce.core.RedisClient;
import io.lettuce.core.XReadArgs;
import io.lettuce.core.protocol.ProtocolVersion;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.redisson.api.RBlockingQueue;
import org.redisson.api.RStream;
import org.redisson.api.RedissonClient;
import org.redisson.api.stream.StreamAddArgs;
import org.redisson.api.stream.StreamCreateGroupArgs;
import org.redisson.api.stream.StreamReadGroupArgs;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.data.redis.connection.stream.Consumer;
import org.springframework.data.redis.connection.stream.MapRecord;
import org.springframework.data.redis.connection.stream.ReadOffset;
import org.springframework.data.redis.connection.stream.StreamOffset;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.data.redis.stream.StreamMessageListenerContainer;
import org.springframework.data.redis.stream.StreamMessageListenerContainer.StreamMessageListenerContainerOptions;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.RedisProtocol;
import redis.clients.jedis.StreamEntryID;
import redis.clients.jedis.params.XAutoClaimParams;
import redis.clients.jedis.params.XReadGroupParams;
import synod.testing.TestStore;

/** The Java libraries wait for entries, and understand the replies about streams and groups. */
@Tag("full")
@Tag("libraries")
final class StreamsOfLibrariesIT {
  private static final int TIMEOUT_S = 60;
  private static final Map<String, String> JOB = Map.of("send", "mail");

  private final TestStore store = TestStore.start();

  @AfterEach
  void stop() {
    store.close();
  }

  private Jedis jedis(RedisProtocol protocol) {
    var config = DefaultJedisClientConfig.builder().timeoutMillis(TIMEOUT_S * 1000);
    return new Jedis("127.0.0.1", store.port(1), config.protocol(protocol).build());
  }

  private void awaitWaiter() {
    try (Jedis jedis = jedis(RedisProtocol.RESP2)) {
      Await.until(
          "a client waits",
          () -> jedis.info("clients").contains("blocked_clients:1"),
          jedis::clientList);
    }
  }

  @Test
  void aListenerOfSpringGetsAnEntryOfItsGroup() throws Exception {
    LettuceConnectionFactory factory = LibraryClients.spring(store.port(1));
    var got = new CompletableFuture<MapRecord<String, String, String>>();
    var options =
        StreamMessageListenerContainerOptions.builder().errorHandler(got::completeExceptionally);
    var container = StreamMessageListenerContainer.create(factory, options.build());
    try {
      var streams = new StringRedisTemplate(factory).<String, String>opsForStream();
      streams.createGroup("jobs", "workers");
      container.receive(
          Consumer.from("workers", "a"),
          StreamOffset.create("jobs", ReadOffset.lastConsumed()),
          got::complete);
      container.start();
      awaitWaiter();

      streams.add("jobs", JOB);

      assertEquals(JOB, got.get(TIMEOUT_S, SECONDS).getValue());
      assertEquals(1, streams.info("jobs").streamLength());
      assertEquals(1, streams.groups("jobs").get(0).pendingCount());
      assertEquals("a", streams.consumers("jobs", "workers").get(0).consumerName());
      assertEquals(1, streams.acknowledge("workers", got.get()));
      assertEquals(0, streams.pending("jobs", "workers").getTotalPendingMessages());
    } finally {
      container.stop();
      factory.destroy();
    }
  }

  @Test
  void redissonWaitsForAStreamAndForAQueue() throws Exception {
    RedissonClient client = LibraryClients.redisson(store.port(1));
    try {
      RStream<String, String> stream = client.getStream("jobs");
      stream.createGroup(StreamCreateGroupArgs.name("workers").makeStream());
      var unread = StreamReadGroupArgs.neverDelivered().timeout(Duration.ofSeconds(TIMEOUT_S));
      var got = stream.readGroupAsync("workers", "a", unread);
      awaitWaiter();
      var id = stream.add(StreamAddArgs.entries(JOB));

      assertEquals(Map.of(id, JOB), got.get(TIMEOUT_S, SECONDS));
      assertEquals(id, stream.getInfo().getLastEntry().getId());
      assertEquals(1, stream.listGroups().get(0).getPending());
      assertEquals("a", stream.listConsumers("workers").get(0).getName());
      assertEquals(
          Map.of(id, JOB), stream.autoClaim("workers", "b", 0, SECONDS, id, 9).getMessages());
      assertEquals(1, stream.ack("workers", id));

      RBlockingQueue<String> queue = client.getBlockingQueue("queue");
      var taken = queue.takeAsync();
      awaitWaiter();
      queue.addAll(List.of("first", "second", "third"));

      assertEquals("first", taken.get(TIMEOUT_S, SECONDS));
      assertEquals(List.of("second", "third"), queue.poll(9));
    } finally {
      client.shutdown();
    }
  }

  @ParameterizedTest
  @EnumSource
  void jedisReadsAndClaimsAnEntry(RedisProtocol protocol) {
    try (Jedis jedis = jedis(protocol)) {
      jedis.xgroupCreate("jobs", "workers", new StreamEntryID(), true);
      StreamEntryID id = jedis.xadd("jobs", StreamEntryID.NEW_ENTRY, JOB);
      var unread = Map.of("jobs", StreamEntryID.XREADGROUP_UNDELIVERED_ENTRY);

      var got = jedis.xreadGroup("workers", "a", new XReadGroupParams().block(0), unread);
      jedis.xautoclaim("jobs", "workers", "b", 0, id, new XAutoClaimParams());

      assertEquals(JOB, got.get(0).getValue().get(0).getFields());
      assertEquals(Map.of("b", 1L), jedis.xpending("jobs", "workers").getConsumerMessageCount());
      assertEquals(JOB, jedis.xinfoStream("jobs").getLastEntry().getFields());
      assertEquals(id, jedis.xinfoGroups("jobs").get(0).getLastDeliveredId());
      assertEquals(1, jedis.xinfoConsumers2("jobs", "workers").get(1).getPending());
      assertEquals(2, jedis.xinfoStreamFull("jobs").getGroups().get(0).getConsumers().size());
    }
  }

  @ParameterizedTest
  @EnumSource
  @SuppressWarnings("unchecked") // Lettuce takes the streams as generic varargs
  void lettuceWaitsForAnEntry(ProtocolVersion protocol) throws Exception {
    try (RedisClient client = RedisClient.create("redis://127.0.0.1:" + store.port(1))) {
      client.setOptions(ClientOptions.builder().protocolVersion(protocol).build());
      var commands = client.connect().sync();
      var latest = XReadArgs.StreamOffset.latest("jobs");
      var got = client.connect().async().xread(XReadArgs.Builder.block(0), latest);
      awaitWaiter();

      String id = commands.xadd("jobs", JOB);
      commands.xgroupCreate(XReadArgs.StreamOffset.from("jobs", "0"), "workers");
      commands.xreadgroup(
          io.lettuce.core.Consumer.from("workers", "a"),
          XReadArgs.StreamOffset.lastConsumed("jobs"));

      assertEquals(JOB, got.get(TIMEOUT_S, SECONDS).get(0).getBody());
      assertEquals(
          Set.of("a"), commands.xpending("jobs", "workers").getConsumerMessageCount().keySet());
      List<Object> info = commands.xinfoStream("jobs");
      assertEquals(List.of(id, List.of("send", "mail")), info.get(info.indexOf("last-entry") + 1));
    }
  }
}
