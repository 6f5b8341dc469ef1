package synod.tools.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import synod.config.BadSettings;
import synod.fixtures.QuickSyncs;
import synod.tools.offline.OperatorDirectory;

/**
 * A {@link TiredOperator} loses no acknowledged write unless a command has said so first. {@link
 * WriteLedger} has the rules. {@code -Doperator.seeds=N} tries more days.
 */
@Tag("full")
@Tag("disks")
class TiredOperatorTest {
  private static final int SEEDS = Integer.getInteger("operator.seeds", 20);
  private static final int TASKS = 10;

  @Test
  void losesNoWriteUnawares(@TempDir(factory = QuickSyncs.class) Path root)
      throws IOException, BadSettings {
    Set<WriteLedger.Seen> seen = EnumSet.noneOf(WriteLedger.Seen.class);
    for (int seed = 1; seed <= SEEDS; seed++) {
      Path directory = Files.createDirectory(root.resolve("seed-" + seed));
      boolean configuresBackups = seed % 2 == 0;
      try (OperatorDirectory site = new OperatorDirectory(directory, configuresBackups)) {
        WriteLedger ledger = new WriteLedger(site, configuresBackups, seen);
        TiredOperator operator = new TiredOperator(site, ledger, seed);
        try {
          operator.work(TASKS);
        } catch (AssertionError | RuntimeException e) {
          throw new AssertionError("seed " + seed + ": " + e + " after\n" + ledger.diary(), e);
        }
      }
      ClassArchives.delete(directory);
    }

    assertEquals(EnumSet.allOf(WriteLedger.Seen.class), seen, "the seeds miss something");
  }
}
