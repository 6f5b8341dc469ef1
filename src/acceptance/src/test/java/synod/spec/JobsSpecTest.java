package synod.spec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Blocking pops: what {@code Jobs.tla} guarantees. */
@Tag("model")
class JobsSpecTest {
  private static final long MAX_SECONDS = 3_600;

  private final Path directory;

  JobsSpecTest(@TempDir Path directory) {
    this.directory = directory;
  }

  @ParameterizedTest
  @CsvSource({"'{w1, w2}', 1", "'{w1}', 2"})
  void noJobIsLostAndFewComeTwice(String workers, int faults)
      throws IOException, InterruptedException {
    Tlc.Report report = run(SpecModel.of("Jobs").with("Worker", workers).with("Faults", faults));

    report.print("holds");
    assertTrue(report.isSound(), report::tail);
    assertTrue(report.distinct() >= 5_000, report::tail);
  }

  @Test
  void aJobCanComeTwice() throws IOException, InterruptedException {
    Tlc.Report report = run(SpecModel.of("Jobs").checking("NeverTwice"));

    assertEquals(Optional.of("NeverTwice"), report.violated(), report::tail);
  }

  @ParameterizedTest
  @CsvSource({
    "reportPrecedesTheWrite, ReportedIsWritten",
    "returnKeepsTheRecord, OnePlace",
    "orphansAreDropped, OnePlace",
    "unknownTakeIsForgotten, NothingStaysHeld",
    "reportIsNotRepeated, NothingStaysHeld",
    "reportFollowsTheNextTake, FewRepeats"
  })
  void eachBugBreaksItsInvariant(String bug, String invariant)
      throws IOException, InterruptedException {
    Tlc.Report report = run(SpecModel.of("Jobs").with("Worker", "{w1}").withBug(bug));

    report.print(invariant + " after " + report.states().size());
    assertEquals(Optional.of(invariant), report.violated(), report::tail);
  }

  private Tlc.Report run(SpecModel model) throws IOException, InterruptedException {
    return new Tlc(directory).run(model, MAX_SECONDS);
  }
}
