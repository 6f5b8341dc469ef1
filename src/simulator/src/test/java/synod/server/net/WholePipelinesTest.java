package synod.server.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.server.RawClient.frame;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import synod.server.ExampleSettings;
import synod.server.SimulatedFixture;
import synod.server.TestClient;
import synod.server.call.ServerSettings;

/** Most libraries send all requests of a pipeline before they read its first reply. */
final class WholePipelinesTest extends SimulatedFixture {
  private static final String VALUE = "x".repeat(100_000);

  @Override
  public ServerSettings.Limits limits() {
    return ExampleSettings.DEFAULTS.limits();
  }

  @Test
  void twentyMegabytesOfWritesAndReadsKeepTheirOrder() {
    TestClient client = connect();
    for (int i = 0; i < 200; i++) {
      client.call("SET", "k", i + VALUE).call("GET", "k");
    }
    client.closeItsSide();

    for (int i = 0; i < 200; i++) {
      assertEquals("+OK", client.reply());
      assertTrue((i + VALUE).equals(client.reply()));
    }
    assertTrue(client.isClosedByServer());
  }

  /** Their replies would take 50 MB, and the parsed requests 30 MB. */
  @Test
  @Tag("slow")
  void readsWaitAsTheBytesThatWereSent() {
    startWithClientMemory(12 * MIB);
    String key = "k".repeat(20);
    TestClient client = connect();
    client.call("SET", key, "x".repeat(1000)).reply();

    client.send(frame("GET", key).repeat(50_000) + "*x\r\n");

    for (int i = 0; i < 50_000; i++) {
      assertEquals(1000, client.reply().length());
    }
    assertEquals("-ERR Protocol error: invalid multibulk length", client.reply());
  }

  @Test
  void theWritesOfAClientThatNeverReadsTakeEffect() {
    TestClient deaf = connect();
    TestClient other = connect();
    for (int i = 0; i < 150; i++) {
      deaf.call("GETSET", "k", VALUE);
    }
    deaf.call("RPUSH", "done", "1");

    assertEquals("[done, 1]", other.call("BLPOP", "done", "0").reply());
  }

  @Test
  void aPipelineIsTakenWhileItsFirstCommandWaitsForAKey() {
    TestClient worker = connect();
    TestClient other = connect();
    worker.call("BLPOP", "jobs", "0").send(frame("SET", "k", VALUE).repeat(150));
    other.call("RPUSH", "jobs", "1").reply();

    assertEquals("[jobs, 1]", worker.reply());
    for (int i = 0; i < 150; i++) {
      assertEquals("+OK", worker.reply());
    }
  }

  @Test
  void aPipelineThatDoesNotFitEndsItsConnectionAndDoesNotHang() {
    startWithClientMemory(8 * MIB);
    TestClient client = connect();
    client.call("SET", "k", VALUE).reply();

    client.send(frame("GET", "k").repeat(1_000_000));

    await("the server closes the connection", () -> !client.holdsASocket());
  }
}
