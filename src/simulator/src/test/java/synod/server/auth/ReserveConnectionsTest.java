package synod.server.auth;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import synod.server.ExampleSettings;
import synod.server.SimulatedFixture;
import synod.server.TestClient;
import synod.server.call.ServerSettings;
import synod.server.call.ServerSettings.Access;

/** A replica with a password that has reached its limit of one connection. */
final class ReserveConnectionsTest extends SimulatedFixture {
  private static final String FULL = "-ERR max number of clients reached";

  private TestClient first;

  @Override
  public ServerSettings serverSettings() {
    Access access = new Access(true, Optional.of("secret"), Optional.empty(), Optional.empty());
    return ExampleSettings.of(limits(), ExampleSettings.monitoring(Duration.ZERO, false), access);
  }

  @BeforeEach
  void fill() {
    first = as("default");
    first.ask("ACL SETUSER haproxy on nopass +synod|ready");
    first.ask("ACL SETUSER app on nopass ~* +@all -@dangerous");
    assertEquals("+OK", first.ask("CONFIG SET maxclients 1"));
  }

  private TestClient as(String user) {
    TestClient client = connect();
    assertEquals("+OK", client.ask("AUTH " + user + " secret"));
    return client;
  }

  private void assertRejected(int connections) {
    String info = first.ask("INFO stats");
    assertTrue(info.contains("rejected_connections:" + connections + "\r"), info);
  }

  // ---------------------------------------------------------------- operators and health checks

  @Test
  void anOperatorRaisesTheLimitAndKeepsItsConnection() {
    TestClient operator = as("default");
    assertTrue(operator.ask("SYNOD STATUS").contains("clients.max-connections"));
    assertTrue(operator.ask("INFO clients").contains("maxclients:1"));

    assertEquals("+OK", operator.ask("CONFIG SET maxclients 3"));

    assertFalse(operator.ask("SYNOD STATUS").contains("clients.max-connections"));
    pass(100_000);
    assertEquals("+OK", operator.ask("SET k v"));
    assertEquals("v", as("app").ask("GET k"));
    assertRejected(0);
    assertEquals(FULL, as("app").ask("GET k"));
  }

  @Test
  void healthChecksPass() {
    assertEquals("+OK", as("haproxy").ask("SYNOD READY"));
    TestClient probe = connectLocally().send("SYNOD READY VOTER\r\nQUIT\r\n");

    assertEquals("+OK", probe.reply());
    assertEquals("+OK", probe.reply());
    assertTrue(probe.isClosedByServer());
    assertRejected(0);
  }

  // ---------------------------------------------------------------- ordinary clients

  @ParameterizedTest
  @ValueSource(
      strings = {
        "PING",
        "HELLO 3",
        "CLIENT SETINFO LIB-NAME x",
        "SET k v",
        "SUBSCRIBE news",
        "NONSENSE",
        "INFO",
        "CONFIG SET maxclients 9"
      })
  void anOrdinaryClientGetsTheErrorAndNoneOfItsRequestsRuns(String request) {
    TestClient client = connect().send("AUTH app any\r\n" + request + "\r\nSET k v\r\n");

    assertEquals("+OK", client.reply());
    assertEquals(FULL, client.reply());
    assertTrue(client.isClosedByServer());
    client.close();
    assertEquals("nil", first.ask("GET k"));
    assertRejected(1);
  }

  @Test
  void theCommandOfAnOperatorOpensNoWayToTheStore() {
    TestClient client = as("default");
    client.send("INFO\r\nSET k v\r\nCONFIG SET maxclients 9\r\n").close();

    assertEquals("nil", first.ask("GET k"));
    assertEquals("[maxclients, 1]", first.ask("CONFIG GET maxclients"));
    assertRejected(1);
  }

  @Test
  void aSilentClientGetsTheErrorSoon() {
    List<TestClient> silent = List.of(connect(), as("app"));

    pass(1500);

    for (TestClient client : silent) {
      assertTrue(client.hasReply());
      assertEquals(FULL, client.reply());
      assertTrue(client.isClosedByServer());
    }
    assertRejected(2);
  }

  @Test
  void aClientTakesTheConnectionThatAnotherHasClosed() {
    TestClient next = as("app");

    first.close();

    assertEquals("+PONG", next.ask("PING"));
    assertEquals(FULL, connect().ask("PING"));
  }

  // ---------------------------------------------------------------- bounds

  @Test
  void noConnectionStaysInTheReserve() {
    TestClient idle = as("default");
    TestClient polling = as("default");
    idle.ask("INFO");

    for (int second = 0; second < 60; second++) {
      assertEquals("+OK", polling.ask("SYNOD READY"));
      pass(1001);
      assertTrue(second <= 10 || !idle.holdsASocket());
    }

    assertTrue(idle.isClosedByServer());
    assertEquals(FULL, polling.ask("SYNOD READY"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "PING\r\n", "AUTH secret\r\nINFO\r\n", "AUTH app any\r\n"})
  void aCrowdNeitherExceedsTheReserveNorKeepsAHealthCheckOut(String requests) {
    List<TestClient> crowd = Stream.generate(() -> connect().send(requests)).limit(300).toList();

    TestClient check = as("haproxy");
    for (int i = 0; i < 10; i++) {
      connect().send(requests);
    }

    assertEquals("+OK", check.ask("SYNOD READY"));
    assertTrue(crowd.stream().filter(TestClient::holdsASocket).count() <= 256);
  }

  @Test
  void aCrowdDoesNotDisplaceTheOperatorOfAnotherMachine() {
    TestClient operator = connectLocally();

    List<TestClient> crowd = Stream.generate(this::connect).limit(300).toList();

    assertEquals("+OK", operator.ask("AUTH secret"));
    assertEquals(FULL, crowd.get(0).reply());
  }
}
