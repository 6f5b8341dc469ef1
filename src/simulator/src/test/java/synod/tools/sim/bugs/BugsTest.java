package synod.tools.sim.bugs;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import synod.fixtures.ProcessorBudget;

/**
 * Puts each {@link Bug} into the code. Its {@link Check} must fail in the way that the bug names,
 * and pass at the same seeds without the bug.
 *
 * <p>{@code -Dbugs.only=WORD} selects the bugs with this word in their names. {@code
 * -Dbugs.all-seeds=true} goes on after the first catch, and prints all seeds that catch a bug.
 */
@Tag("slow")
@Tag("protocol")
class BugsTest {
  private static final String ONLY = System.getProperty("bugs.only", "");
  private static final boolean ALL_SEEDS = Boolean.getBoolean("bugs.all-seeds");

  /** Processor time for one bug. It ends a bug that loops for ever. */
  private static final Duration BUDGET = Duration.ofMinutes(5);

  private static final long POLL_MS = 500;

  @TestFactory
  Stream<DynamicTest> isCaught(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory)
      throws IOException {
    List<Bug> bugs = Bug.all().stream().filter(bug -> bug.name().contains(ONLY)).toList();
    assertFalse(bugs.isEmpty(), "no bug has " + ONLY + " in its name");
    Path log = directory.resolve("log");
    Process hunter = Hunter.of(bugs, ALL_SEEDS, directory).redirectError(log.toFile()).start();
    return bugs.stream()
        .map(bug -> dynamicTest(bug.title(), () -> judge(bug, hunter, log)))
        .onClose(() -> hunter.destroyForcibly().onExit().join());
  }

  private static void judge(Bug bug, Process hunter, Path log)
      throws IOException, InterruptedException {
    String report = nextLine(hunter);
    assertNotNull(report, () -> "the process has ended: see " + log);
    if (ALL_SEEDS) {
      System.out.println(bug + ": " + report);
    }
    assertTrue(report.startsWith(Hunter.CAUGHT), () -> bug + ": " + report);
  }

  private static String nextLine(Process hunter) throws IOException, InterruptedException {
    BufferedReader lines = hunter.inputReader();
    ProcessorBudget budget = new ProcessorBudget(hunter, BUDGET);
    while (!lines.ready() && !hunter.waitFor(POLL_MS, TimeUnit.MILLISECONDS)) {
      if (budget.isExhausted()) {
        hunter.destroyForcibly();
        throw new AssertionError("the search does not end");
      }
    }
    return lines.readLine();
  }
}
