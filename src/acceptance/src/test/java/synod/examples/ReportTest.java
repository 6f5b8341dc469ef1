package synod.examples;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import synod.client.HeldLock;
import synod.client.SynodClient;
import synod.testing.SynodExtension;
import synod.testing.TestStore;

/** The example of docs/use/java-client.md. */
@ExtendWith(SynodExtension.class)
class ReportTest {
  private static final Duration LEASE = Duration.ofMinutes(5);

  @Test
  void anotherInstanceGoesOnAfterTheLease(TestStore store, SynodClient one, SynodClient other) {
    HeldLock hanging = one.lock("report", LEASE).acquire().join();

    store.advance(LEASE);

    assertFalse(hanging.isHeld());
    other.lock("report", LEASE).acquire().join();
  }

  @Test
  void theReportSurvivesTheLeader(TestStore store, SynodClient synod) {
    synod.put("report", "done").join();

    store.stop(store.leader().orElseThrow());

    assertEquals("done", synod.get("report").join().orElseThrow().text());
  }
}
