package synod.tools.console.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import synod.tools.console.remote.ReplicaFields;

class BackupLinesTest {
  private static ReplicaFields replica(int id, String problem, String slot, String ageMs) {
    return new ReplicaFields(
        id,
        Map.of(
            "backup_directory", "/b",
            "backup", problem,
            "restorable_slot", slot,
            "restorable_age_ms", ageMs));
  }

  @Test
  void namesTheNewestPointOfAllAndEachProblemOnce() {
    assertEquals(
        List.of(
            "backups: restorable up to 2 s ago (slot 90) from /b",
            "backups: replica 1 3: /b: its disk is full"),
        BackupLines.of(
            List.of(
                replica(1, "its disk is full", "7", "600000"),
                replica(2, "right", "90", "2500"),
                replica(3, "its disk is full", "", ""))));
  }

  @Test
  void saysThatNothingCanBeRestoredOnlyIfBackupsAreOn() {
    assertEquals(
        List.of("backups: nothing can be restored from /b"),
        BackupLines.of(List.of(replica(1, "right", "", ""))));
    assertEquals(List.of(), BackupLines.of(List.of(new ReplicaFields(1, Map.of("id", "1")))));
  }
}
