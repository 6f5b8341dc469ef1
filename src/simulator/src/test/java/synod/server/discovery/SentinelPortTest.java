package synod.server.discovery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import synod.diagnostics.Contact;
import synod.paxos.ReplicaId;
import synod.server.ExampleSettings;
import synod.server.SimulatedFixture;
import synod.server.TestClient;
import synod.server.call.ServerSettings;
import synod.tools.sim.script.WorldSettings;
import synod.tools.sim.world.SimulatedReplica;

/**
 * A server with a password and all settings of {@code discovery} changed. It is replica 2 of three;
 * replica 1 leads, and replica 3 is down.
 */
final class SentinelPortTest extends SimulatedFixture {
  @Override
  public WorldSettings worldSettings() {
    return threeReplicas();
  }

  @Override
  public List<SimulatedReplica> running() {
    return List.of(machine(1), machine(2));
  }

  @Override
  public ServerSettings serverSettings() {
    var access =
        new ServerSettings.Access(true, Optional.of("pw"), Optional.empty(), Optional.empty());
    return ExampleSettings.withDiscovery(
        limits(), access, new ServerSettings.Discovery(19378, true, false, false));
  }

  private String askSentinel(String request) {
    TestClient client = connectToSentinel();
    return client.call(request.split(" ", -1)).reply();
  }

  private String askServer(String request) {
    TestClient client = connect();
    client.call("AUTH", "pw").reply();
    return client.call(request.split(" ", -1)).reply();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "SENTINEL GET-MASTER-ADDR-BY-NAME synod | [10.0.0.1, 7001]",
        "ROLE | [sentinel, [synod]]",
        "PING | +PONG",
        "AUTH pw | +OK",
        "AUTH user wrong | +OK",
        "CLIENT SETINFO LIB-NAME redis-py | +OK",
        "CLIENT SETNAME worker | +OK",
        "ROLE x | -ERR wrong number of arguments for 'role' command",
      })
  void answersWithoutAPassword(String request, String reply) {
    assertEquals(reply, askSentinel(request));
  }

  @Test
  void keepsTheClientsThatHaveSentARequestAlthoughTheyNeverLogIn() {
    TestClient mute = connectToSentinel();
    TestClient asking = connectToSentinel();
    TestClient subscriber = connectToSentinel();
    asking.ask("SENTINEL MASTERS");
    subscriber.ask("SUBSCRIBE +switch-master");

    pass(60_000);

    assertTrue(mute.isClosedByServer());
    assertEquals("+PONG", asking.ask("PING"));
    assertEquals("[pong, ]", subscriber.ask("PING"));
  }

  @ParameterizedTest
  @CsvSource({"CLIENT SETNAME predis, true", "HELLO 3, false", "PING, false"})
  void aCutOffReplicaClosesTheConnectionOfAClientThatMayTakeNilAsFinal(
      String greeting, boolean closes) {
    TestClient client = connectToSentinel();
    client.call(greeting.split(" ", -1)).reply();
    machine(3).start();
    await("it reaches both others", () -> replica.status().reaches(new ReplicaId(3)));
    world.network().isolate(replica.self());
    await("it is cut off", () -> replica.contact() == Contact.CUT_OFF);

    client.call("SENTINEL", "GET-MASTER-ADDR-BY-NAME", "synod");

    assertTrue(closes ? client.isClosedByServer() : client.reply().startsWith("nil"));
  }

  @Test
  void saysThatItIsASentinel() {
    String info = askSentinel("INFO");

    assertTrue(info.contains("redis_mode:sentinel\r\n"), info);
    assertTrue(info.contains("master0:name=synod,status=ok,address=10.0.0.1:7001,slaves=2,"), info);
    assertFalse(info.contains("process_id") || info.contains("Keyspace"), info);
    assertTrue(askSentinel("HELLO 3 AUTH default x").endsWith("mode, sentinel, modules, []]"));
  }

  @Test
  void eachPortNamesTheSamePortOfTheOtherSentinels() {
    assertTrue(askSentinel("SENTINEL SENTINELS synod").contains("ip, 10.0.0.1, port, 26379,"));
    assertTrue(askServer("SENTINEL SENTINELS synod").contains("ip, 10.0.0.1, port, 7001,"));
    assertTrue(askSentinel("SENTINEL REPLICAS synod").contains("ip, 10.0.0.2, port, 7001,"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"GET a", "PUBLISH a b", "SYNOD STATUS", "CLIENT LIST", "CONFIG GET *", "MULTI"})
  void hasNoOtherCommandsAlsoWithThePassword(String request) {
    TestClient client = connectToSentinel();
    client.call("AUTH", "pw").reply();

    assertTrue(client.call(request.split(" ", -1)).reply().startsWith("-ERR unknown "));
  }

  @Test
  void itsSubscribersHearOfLeadersAndOfNothingElse() {
    TestClient client = connectToSentinel();
    client.call("PSUBSCRIBE", "*").reply();
    askServer("SET secret 1");
    assertEquals(":0", askServer("PUBLISH secret 1"));
    lead(2);

    assertEquals(
        "[pmessage, *, +switch-master, synod 10.0.0.1 7001 10.0.0.2 7001]", client.reply());
  }

  @Test
  void itsSubscriptionsTakeBoundedMemoryOfTheirOwn() {
    TestClient client = connectToSentinel();
    int taken = 0;
    while (client.call("SUBSCRIBE", "c".repeat(4000) + taken).reply().startsWith("[subscribe")) {
      assertTrue(++taken < 2100, "at most 8 MiB");
    }

    assertTrue(taken > 1000);
    assertEquals("[subscribe, a, :1]", askServer("SUBSCRIBE a"));
  }

  // ---------------------------------------------------------------- the client port

  @Test
  void aFollowerCallsItselfAReplicaAndTakesWrites() {
    assertEquals("+OK", askServer("SET a 1"));

    long applied = replica.status().applied();
    assertEquals("[slave, 10.0.0.1, :7001, connected, :" + applied + "]", askServer("ROLE"));
    assertTrue(askServer("HELLO").contains("mode, standalone, role, replica"));
    assertTrue(
        askServer("INFO replication")
            .contains("role:slave\r\nmaster_host:10.0.0.1\r\nmaster_port:7001\r\n"));
  }

  @Test
  void theLeaderCallsItselfTheMasterOfThoseThatAreUp() {
    lead(2);

    assertTrue(askServer("ROLE").matches("\\[master, :\\d+, \\[\\[10.0.0.1, 7001, 0]]]"));
    assertTrue(askServer("HELLO").contains("role, master"));
    assertTrue(askServer("INFO").contains("role:master\r\nconnected_slaves:1\r\nslave0:ip=10.0"));
  }

  @Test
  void aPlainServerRefusesCluster() {
    assertEquals("-ERR This instance has cluster support disabled", askServer("CLUSTER INFO"));
    assertTrue(askServer("INFO cluster").contains("cluster_enabled:0"));
  }

  @Test
  void theErrorForAnotherCommandRepeatsNoPassword() {
    for (String request : List.of("CONFIG SET requirepass hunter2", "ACL SETUSER u >hunter2")) {
      String error = connectToSentinel().ask(request);
      assertTrue(error.startsWith("-ERR ") && !error.contains("hunter2"), error);
    }
  }
}
