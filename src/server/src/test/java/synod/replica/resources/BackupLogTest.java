package synod.replica.resources;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import synod.diagnostics.BackupState;

class BackupLogTest {
  private final List<String> lines = new ArrayList<>();
  private final BackupLog log = new BackupLog((warns, text) -> lines.add(warns + " " + text));

  private void check(long second, Optional<String> problem) {
    log.check(new BackupState("/b", second, Optional.of(Instant.EPOCH), problem), second * 1_000);
  }

  @Test
  void aDiskThatFailsAndWorksInTurnIsReportedOnce() {
    for (long second = 1; second < 100; second++) {
      check(second, second % 5 == 0 && second <= 50 ? Optional.of("full") : Optional.empty());
    }

    assertEquals(
        List.of(
            "false the backups in /b reach slot 1",
            "true the backups in /b fail, and the store serves on: full",
            "false the backups in /b work again, and reach slot 60"),
        lines);
  }
}
