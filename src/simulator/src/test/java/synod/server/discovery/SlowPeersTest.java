package synod.server.discovery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import synod.server.SimulatedFixture;
import synod.server.TestClient;
import synod.tools.sim.script.WorldSettings;

/** A healthy replica keeps serving its clients while its peers are slow. */
final class SlowPeersTest extends SimulatedFixture {
  @Override
  public WorldSettings worldSettings() {
    return threeReplicas();
  }

  @Test
  void discoveryWithAPasswordAnswersWhileTheLeaderHangs() {
    connect().ask("ACL SETUSER app on >secret ~* +@all");
    machine(1).pause(5_000_000);

    TestClient client = connect().call("AUTH", "app", "secret").call("SENTINEL", "masters");
    pass(350);

    assertTrue(client.hasReply());
    assertEquals("+OK", client.reply());
    assertTrue(client.hasReply());
  }

  @Test
  void aLeaderWhosePingsWaitBehindLargeWritesIsNotCutOff() {
    lead(2);
    TestClient subscriber = connect();
    subscriber.ask("SUBSCRIBE news");

    for (int ms = 100; ms <= 3_000; ms += 100) {
      world.network().queuePings(1_000L * ms);
      pass(300);
    }
    world.network().queuePings(0);

    assertTrue(subscriber.holdsASocket(), () -> takeLog().toString());
  }
}
