package synod.server.discovery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import synod.server.SimulatedFixture;
import synod.server.TestClient;
import synod.tools.sim.script.WorldSettings;
import synod.tools.sim.world.SimulatedReplica;

/**
 * What a replica tells clients with Sentinel or Cluster support. It is replica 2 of three; replica
 * 1 leads, and replica 3 is down.
 */
final class FindTheLeaderTest extends SimulatedFixture {
  private static final String NO_SUCH_MASTER = "-ERR No such master with that name";
  private static final String NO_CLUSTER = "-ERR This instance has cluster support disabled";

  @Override
  public WorldSettings worldSettings() {
    return threeReplicas();
  }

  @Override
  public List<SimulatedReplica> running() {
    return List.of(machine(1), machine(2));
  }

  private String say(String request) {
    return ask(request.split(" ", -1));
  }

  private static String id(int replica) {
    return String.format(Locale.ROOT, "%040d", replica);
  }

  // ---------------------------------------------------------------- Sentinel

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "SENTINEL GET-MASTER-ADDR-BY-NAME synod | [10.0.0.1, 7001]",
        "SENTINEL GET-MASTER-ADDR-BY-NAME other | nil array",
        "SENTINEL GET-PRIMARY-ADDR-BY-NAME synod | [10.0.0.1, 7001]",
        "SENTINEL MASTER other | " + NO_SUCH_MASTER,
        "SENTINEL REPLICAS other | " + NO_SUCH_MASTER,
        "SENTINEL SLAVES other | " + NO_SUCH_MASTER,
        "SENTINEL SENTINELS other | " + NO_SUCH_MASTER,
        "SENTINEL CKQUORUM other | " + NO_SUCH_MASTER,
        "SENTINEL CKQUORUM synod | +OK 2 usable Sentinels. Quorum and failover authorization can be"
            + " reached",
      })
  void leadsClientsOfASentinel(String request, String reply) {
    assertEquals(reply, say(request));
  }

  @Test
  void aSentinelShowsWhoIsDown() {
    String replicas = say("SENTINEL REPLICAS synod");

    assertTrue(replicas.contains("10.0.0.2, port, 7001, runid, " + id(2) + ", flags, slave,"));
    assertTrue(replicas.contains("flags, s_down,slave,disconnected,"), replicas);
    assertEquals(3, replicas.split("\\[name, ", -1).length, "a replica each");
    assertTrue(say("SENTINEL MASTERS").startsWith("[[name, synod, ip, 10.0.0.1, port, 7001,"));
    String sentinels = say("SENTINEL SENTINELS synod");
    assertTrue(sentinels.contains("10.0.0.1") && sentinels.contains("10.0.0.3"), sentinels);
  }

  @Test
  void subscribersHearOfEachNewLeader() {
    TestClient client = connect();
    client.call("SUBSCRIBE", "+switch-master").reply();
    machine(3).start();
    await("replica 3 has caught up", () -> machine(3).state().applied() > 0);

    lead(3);
    assertEquals("[message, +switch-master, synod 10.0.0.1 7001 10.0.0.3 7001]", client.reply());
    assertEquals(":0", ask("PUBLISH", "+switch-master", "synod a 1 b 2"));

    machine(3).kill("it leads");
    lead(2);
    String last = client.reply();
    assertTrue(last.startsWith("[message, +switch-master, synod 10.0.0.3 7001 10.0.0."), last);
  }

  @Test
  void withoutALeaderClientsUseTheReplicaThatTheyAsk() {
    machine(3).start();
    await("replica 3 has caught up", () -> machine(3).state().applied() > 0);
    machine(1).kill("it leads");
    machine(3).hang();
    await("no replica leads", () -> replica.leader().isEmpty());

    assertEquals("[10.0.0.2, 7001]", say("SENTINEL GET-MASTER-ADDR-BY-NAME synod"));
    assertTrue(say("CLUSTER SLOTS").startsWith("[[:0, :16383, [10.0.0.2, :7001, "));
    assertTrue(say("CLUSTER INFO").startsWith("cluster_state:fail\r\n"));
  }

  // ---------------------------------------------------------------- Cluster

  @ParameterizedTest
  @CsvSource({
    "SELECT 0, 1, true",
    "CLIENT SETINFO lib-name redis-py, 1, true",
    "SELECT 1, 0, true",
    "CLIENT SETNAME redis-commander, 0, true",
    "CLIENT SETNAME redisinsight-browser, 0, false",
  })
  void infoNamesAClusterOnlyToThoseWhoMayWantOne(String greeting, int enabled, boolean hasSlots) {
    TestClient client = connect();
    client.call(greeting.split(" ", -1)).reply();

    assertEquals(
        "# Cluster\r\ncluster_enabled:" + enabled + "\r\n", client.call("INFO", "cluster").reply());
    assertTrue(client.call("INFO").reply().contains("cluster_enabled:" + enabled));
    assertEquals(hasSlots, client.call("CLUSTER", "SLOTS").reply().startsWith("[[:0, :16383"));
  }

  @Test
  void theLeaderServesAllSlots() {
    long round = replica.status().ballot().round();
    assertEquals(
        "[[:0, :16383, [10.0.0.1, :7001, "
            + id(1)
            + ", []], [10.0.0.2, :7001, "
            + id(2)
            + ", []]]]",
        say("CLUSTER SLOTS"));
    assertEquals(
        String.join(
            "\n",
            id(1) + " 10.0.0.1:7001@2561 master - 0 0 " + round + " connected 0-16383",
            id(2) + " 10.0.0.2:7001@2561 myself,slave " + id(1) + " 0 0 " + round + " connected",
            id(3)
                + " 10.0.0.3:7001@2561 slave,fail,noaddr "
                + id(1)
                + " 0 0 "
                + round
                + " disconnected",
            ""),
        say("CLUSTER NODES"));
    assertTrue(say("CLUSTER SHARDS").endsWith("health, failed]]]]"));
    assertTrue(say("CLUSTER REPLICAS " + id(1)).startsWith("[" + id(2) + " 10.0.0.2:7001@"));
    assertEquals("-ERR The specified node is not a master", say("CLUSTER SLAVES " + id(2)));
    assertEquals(id(2), say("CLUSTER MYID"));
    assertTrue(say("CLUSTER INFO").contains("cluster_state:ok\r\n"));
  }

  @Test
  void clientsWithoutSuchSupportSeeASingleServer() {
    assertTrue(say("HELLO").contains("mode, standalone, role, master"));
    String info = say("INFO");
    assertTrue(info.contains("redis_mode:standalone") && info.contains("role:master"), info);
    assertEquals("[master, :0, []]", say("ROLE"));
  }

  /** The keys have the slots that redis-cli computes. */
  @ParameterizedTest
  @CsvSource({
    "123456789, 12739",
    "a{b}c, 3300",
    "b, 3300",
    "a{}b, 13694",
    "{a, 10276",
    "a}{b}{c}, 3300",
  })
  void computesSlotsAsRedisDoes(String key, int slot) {
    assertEquals(":" + slot, say("CLUSTER KEYSLOT " + key));
  }

  @Test
  void countsTheKeysOfASlot() {
    ask("EVAL", "for i = 0, 2499 do redis.call('set', '{b}' .. i, 'x') end", "0");
    say("SET a x");

    assertEquals(":2500", say("CLUSTER COUNTKEYSINSLOT 3300"));
    assertEquals(":1", say("CLUSTER COUNTKEYSINSLOT 15495"));
    assertEquals("[a]", say("CLUSTER GETKEYSINSLOT 15495 10"));
    assertEquals("[{b}0, {b}1]", say("CLUSTER GETKEYSINSLOT 3300 2"));
    assertEquals("-ERR Invalid slot", say("CLUSTER COUNTKEYSINSLOT 16384"));
  }

  // ---------------------------------------------------------------- libraries that guess

  @ParameterizedTest
  @ValueSource(strings = {"SE.Redis", "SE.Redis-cache", "rueidis", "valkey"})
  void aLibraryThatTakesWhatItFindsFindsNoCluster(String library) {
    TestClient client = connect();
    client.call("CLIENT", "SETINFO", "LIB-NAME", library).reply();

    assertEquals(NO_CLUSTER, client.call("CLUSTER", "SLOTS").reply());
  }

  @Test
  void redisInsightFindsNoSentinel() {
    TestClient client = connect();
    client.call("CLIENT", "SETNAME", "redisinsight-common").reply();

    assertEquals("-ERR This instance is no sentinel", client.call("SENTINEL", "MASTERS").reply());
  }

  /** Its earlier versions do not tell their name. */
  @Test
  void stackExchangeRedisFindsNoCluster() {
    TestClient client = connect();
    client.call("CONFIG", "GET", "timeout").reply();
    client.call("SENTINEL", "MASTERS").reply();
    client.call("INFO", "server").reply();

    assertEquals(NO_CLUSTER, client.call("CLUSTER", "NODES").reply());
  }

  // ---------------------------------------------------------------- rights

  @Test
  void aUserNeedsTheRightsOfRedis() {
    TestClient client = connect();
    client.call("ACL SETUSER shop on nopass ~* &* +@all -@dangerous".split(" ")).reply();
    client
        .call("ACL SETUSER finder on nopass &+switch-master +subscribe +sentinel".split(" "))
        .reply();
    client.call("AUTH", "shop", "any").reply();
    assertTrue(client.call("CLUSTER", "SLOTS").reply().startsWith("[[:0"));
    assertEquals("+OK", client.call("READONLY").reply());
    assertTrue(client.call("SENTINEL", "MASTERS").reply().startsWith("-NOPERM"));
    client.call("AUTH", "finder", "any").reply();
    assertTrue(client.call("SENTINEL", "MASTERS").reply().startsWith("[[name"));
  }
}
