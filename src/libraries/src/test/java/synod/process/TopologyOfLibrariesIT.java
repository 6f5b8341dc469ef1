package synod.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lettuce.core.ReadFrom;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisCommandExecutionException;
import io.lettuce.core.RedisURI;
import io.lettuce.core.TrackingArgs;
import io.lettuce.core.codec.StringCodec;
import io.lettuce.core.masterreplica.MasterReplica;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.RedisSentinelClient;

/** Libraries whose picture of the replicas matters beyond the leader. Replica 1 leads three. */
@Tag("full")
@Tag("libraries")
@ExtendWith(SharedCluster.class)
final class TopologyOfLibrariesIT {
  private Processes processes;

  @BeforeEach
  void prepare(Processes shared) {
    processes = shared;
    processes.makeLeader(1);
    processes.set(1, "greeting", "hello");
  }

  private void awaitGreeting(Supplier<String> read) {
    Await.until(
        "the program reads again",
        () -> {
          try {
            return "hello".equals(read.get());
          } catch (RuntimeException notYet) {
            return false;
          }
        },
        processes::lastLines);
  }

  @Test
  void lettuceLeavesAFrozenFollowerThatItReadsFrom() {
    RedisURI sentinels =
        RedisURI.create("redis-sentinel://" + processes.addresses() + "/0?timeout=2s#synod");
    try (RedisClient client = RedisClient.create()) {
      var connection = MasterReplica.connect(client, StringCodec.UTF8, sentinels);
      connection.setReadFrom(ReadFrom.REPLICA_PREFERRED);
      connection.setTimeout(Duration.ofSeconds(2));
      awaitGreeting(() -> connection.sync().get("greeting"));
      int used = hasRead(2) ? 2 : 3;
      assertTrue(hasRead(used), "it reads from a follower");

      processes.process(used).pause();

      awaitGreeting(() -> connection.sync().get("greeting"));
    }
  }

  private boolean hasRead(int id) {
    try (Jedis jedis = processes.connect(id)) {
      return jedis.clientList().contains(" cmd=get ");
    }
  }

  /** It asks until it is led to the follower, which knows no leader only for a moment. */
  @Test
  void jedisLeavesAFollowerThatHasNamedItself() {
    HostAndPort follower = new HostAndPort("127.0.0.1", processes.clientPort(2));
    List<RedisSentinelClient> program = new ArrayList<>();
    Await.until(
        "a program is led to the follower",
        () -> {
          processes.makeLeader(1);
          processes.synod(2, "CUT", "1");
          Await.closely("2 knows no leader", () -> !processes.serves(2), processes::lastLines);
          startAtStandIn(follower).ifPresent(program::add);
          processes.synod(2, "HEAL");
          processes.awaitSettled(Processes.THREE);
          return !program.isEmpty();
        },
        processes::lastLines);

    try (RedisSentinelClient jedis = program.get(0)) {
      Await.until(
          "it follows the leader",
          () ->
              jedis.getCurrentMaster().getPort()
                  == processes.clientPort(processes.awaitLeader(Processes.THREE)),
          processes::lastLines);
      processes.process(2).kill();

      awaitGreeting(() -> jedis.get("greeting"));
    }
  }

  /** Empty unless the program takes this sentinel for the master. */
  private static Optional<RedisSentinelClient> startAtStandIn(HostAndPort sentinel) {
    try {
      var client =
          RedisSentinelClient.builder().masterName("synod").sentinels(Set.of(sentinel)).build();
      if (client.getCurrentMaster().equals(sentinel)) {
        return Optional.of(client);
      }
      client.close();
    } catch (RuntimeException cutOff) {
      // The follower names no master any more.
    }
    return Optional.empty();
  }

  @Test
  void socketIoCountsItsServersInClusterMode(@TempDir Path directory) throws Exception {
    Path program = Programs.withNodePackages("node").resolve("sockets.mjs");
    List<String> command = new ArrayList<>(List.of("node", program.toString()));
    Processes.THREE.forEach(id -> command.add(String.valueOf(processes.clientPort(id))));

    String said = Programs.run(directory, command.toArray(String[]::new));

    assertEquals("2 servers, 0 sockets\n", said);
  }

  @Test
  void lettuceIsToldIfItsTwoConnectionsForACacheReachDifferentReplicas() {
    try (RedisClient client = RedisClient.create()) {
      var reads = client.connect(at(2));
      long id = client.connect(at(3)).sync().clientId();

      var refusal =
          assertThrows(
              RedisCommandExecutionException.class,
              () -> reads.sync().clientTracking(TrackingArgs.Builder.enabled().redirect(id)));

      assertTrue(refusal.getMessage().contains("one of replica 3"), refusal::getMessage);
    }
  }

  private RedisURI at(int id) {
    return RedisURI.create("127.0.0.1", processes.clientPort(id));
  }
}
