package synod.server.admin;

import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import synod.base.Level;
import synod.server.SimulatedFixture;
import synod.server.TestClient;

final class UnfinishedUpgradeTest extends SimulatedFixture {
  @Test
  void theStatusAndAMetricShowIt() {
    startAtLevel(Level.NEWEST - 1);
    assertShown("unfinished", 1);
  }

  @Test
  void aNewStoreHasNone() {
    assertShown("finished", 0);
  }

  private void assertShown(String state, int gauge) {
    TestClient client = connect();
    String status = client.ask("SYNOD STATUS");
    assertTrue(status.matches("(?s).*upgrade\\W+" + state + ".*"), status);
    String metrics = client.call("SYNOD", "METRICS").reply();
    assertTrue(
        metrics.matches("(?s).*synod_upgrade_unfinished\\{[^}]*} " + gauge + "\n.*"), metrics);
  }
}
