package synod.server.general;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import synod.server.ExampleSettings;
import synod.server.SimulatedFixture;
import synod.server.TestClient;
import synod.tools.sim.net.Line;
import synod.tools.sim.net.RedisConnection;
import synod.tools.sim.world.SimulatedLoop;

/** A dashboard sends {@code CLIENT LIST} on one connection for each of its queues. */
final class ClientListTest extends SimulatedFixture {
  private static final int IDLE = 900;
  private static final int QUEUES = 60;

  private void connectACrowd() {
    restartServer(ExampleSettings.of(ExampleSettings.DEFAULTS.limits()));
    for (int i = 0; i < IDLE; i++) {
      connect();
    }
  }

  @Test
  void aRenewalWaitsForFewOfManyLists() {
    connectACrowd();
    List<RedisConnection> queues =
        Stream.generate(() -> network().connect(machine, Line.FAST)).limit(QUEUES).toList();
    RedisConnection holder = network().connect(machine, Line.FAST);
    pass(1_500);
    machine.process().orElseThrow().loop().setSpeed(new SimulatedLoop.Speed(5_000, 0));

    List<String> answered = new ArrayList<>();
    queues.forEach(each -> each.send(List.of("CLIENT", "LIST"), reply -> answered.add("list")));
    holder.send(List.of("PEXPIRE", "lock", "1000"), reply -> answered.add("renewal"));
    await("all are answered", () -> answered.size() == QUEUES + 1);

    assertTrue(answered.indexOf("renewal") < 10, answered.indexOf("renewal") + " lists came first");
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  void unreadListsDelayNoWriteAndCloseNoConnection(int protocol) {
    startWithClientMemory(8 * MIB);
    connectACrowd();
    List<TestClient> queues =
        Stream.generate(() -> connect(machine, new Line(8 << 10, 8 << 10, 20, 0)))
            .limit(QUEUES)
            .toList();
    queues.forEach(each -> each.ask("HELLO " + protocol));
    queues.forEach(each -> each.call("CLIENT", "LIST"));

    assertTrue(connect().call("PEXPIRE", "lock", "1000").hasReply());
    queues.forEach(TestClient::readInBackground);
    queues.forEach(each -> assertTrue(each.reply().lines().count() > IDLE));
  }

  @Test
  void aListKeepsItsPlaceInAPipeline() {
    TestClient client = connect();
    client.send("CLIENT SETNAME first\r\nCLIENT LIST\r\nCLIENT SETNAME second\r\n");

    assertEquals("+OK", client.reply());
    assertTrue(client.reply().matches("(?s).* name=first .* cmd=client\\|list .*"));
    assertEquals("+OK", client.reply());
  }

  @Test
  void aListHasAConnectionThatTheNextRequestCloses() {
    String id = connect().ask("CLIENT ID").substring(1);
    TestClient client = connect().send("CLIENT LIST\r\nCLIENT KILL ID " + id + "\r\n");

    assertTrue(client.reply().contains("id=" + id + " "));
    assertEquals(":1", client.reply());
  }

  @Test
  void aListKeepsItsPlaceInATransaction() {
    TestClient client = connect();
    Stream.of("MULTI", "CLIENT SETNAME first", "CLIENT LIST", "CLIENT SETNAME second")
        .forEach(client::ask);

    assertTrue(client.ask("EXEC").matches("(?s)\\[\\+OK, .* name=first .*, \\+OK]"));
  }
}
