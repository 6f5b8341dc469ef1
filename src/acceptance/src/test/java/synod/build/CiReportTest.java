package synod.build;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import synod.fixtures.Shell;

/** {@code .ci/report} decides whether a run with skipped tests passes. */
@Tag("full")
class CiReportTest {
  private static final String PASSED = "passed\ta.ATest#one\t0.10\nclass\ta.ATest\t1.00\t2.00\n";
  private static final String SKIPPED = "skipped\ta.BTest#two\tno valkey-server is installed\n";

  @TempDir Path directory = Path.of("");

  private Shell report(String ledger, String skips) throws IOException, InterruptedException {
    Files.copy(Path.of(".ci/report"), directory.resolve("report"));
    Files.writeString(directory.resolve("skips.txt"), skips);
    if (!ledger.isEmpty()) {
      Files.writeString(directory.resolve("ledger.tsv"), ledger);
    }
    return Shell.run("cd '" + directory + "' && bash report .");
  }

  @Test
  void aSkipFailsTheRunAndIsNamedWithItsCause() throws IOException, InterruptedException {
    Shell report = report(PASSED + SKIPPED, "# a.BTest#two a comment\na.BTest#other a reason\n");

    assertEquals(1, report.exitCode(), report.output());
    assertTrue(report.output().contains("a.BTest#two: no valkey-server"), report.output());
  }

  @Test
  void aSkipPassesIfTheListGivesItsReason() throws IOException, InterruptedException {
    Shell report = report(PASSED + SKIPPED, "a.BTest#two Debian has no Valkey.\n");

    assertEquals(0, report.exitCode(), report.output());
    assertTrue(report.output().endsWith("\n1 passed, 0 failed, 1 skipped\n"), report.output());
  }

  @Test
  void aNameWithoutAReasonAllowsNoSkip() throws IOException, InterruptedException {
    assertEquals(1, report(PASSED + SKIPPED, "a.BTest#two \n").exitCode());
  }

  @Test
  void aFailedTestFailsTheRun() throws IOException, InterruptedException {
    assertEquals(1, report(PASSED + "failed\ta.BTest#two\t0.10\n", "").exitCode());
  }

  @Test
  void aRunWithoutTestsFails() throws IOException, InterruptedException {
    assertEquals(1, report("", "").exitCode());
  }
}
