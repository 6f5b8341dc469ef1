package synod.server.aging;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;
import synod.server.SimulatedFixture;
import synod.server.TestClient;
import synod.tools.sim.script.Knob;
import synod.tools.sim.script.WorldSettings;

/** An idle leader proposes slots for deferred work, and does not wait for heartbeats (rule 43). */
final class IdleCleanupTest extends SimulatedFixture {
  private static final int SESSIONS = 500;
  private static final int TIMEOUT_MS = 2000;

  @Override
  public WorldSettings worldSettings() {
    return super.worldSettings()
        .with(Knob.SESSION_COUNT, SESSIONS)
        .with(Knob.SESSION_TIME, TIMEOUT_MS);
  }

  @Test
  void removesSessionsThatExpireTogether() {
    TestClient client = connect();
    for (int i = 0; i < SESSIONS; i++) {
      client.ask("SYNOD SESSION OPEN");
    }
    assertEquals(SESSIONS, replica.state().clientSessions());

    pass(TIMEOUT_MS + 1500);

    assertEquals(0, replica.state().clientSessions());
  }
}
