package synod.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import synod.client.core.Origin;

final class ThisProcessTest {
  @Test
  void namesTheProcessAndTheVersionOfTheBuild() {
    Origin origin = ThisProcess.ORIGIN;

    assertTrue(origin.process().matches(ProcessHandle.current().pid() + "@.+"), origin::process);
    assertTrue(origin.version().matches("\\d+\\.\\d+\\.\\d+"), origin::version);
  }

  @Test
  void aNameHasOnlyTheCharactersThatAReplicaAccepts() {
    assertEquals("7@J?rg's?Mac", new Origin("7@J\u00f6rg's Mac", "1").process());
  }
}
