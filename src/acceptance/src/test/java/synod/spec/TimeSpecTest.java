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
import org.junit.jupiter.params.provider.ValueSource;

/** The time of the log: what {@code Time.tla} guarantees. */
@Tag("model")
class TimeSpecTest {
  private static final long MAX_SECONDS = 3_600;

  private final Path directory;

  TimeSpecTest(@TempDir Path directory) {
    this.directory = directory;
  }

  @Test
  void noKeyEndsEarly() throws IOException, InterruptedException {
    Tlc.Report report = new Tlc(directory).run(SpecModel.of("Time"), MAX_SECONDS);

    report.print("holds");
    assertTrue(report.isSound(), report::tail);
    assertTrue(report.distinct() >= 20_000, report::tail);
  }

  @Test
  void theTimeCanKeepUpAcrossLeaders() throws IOException, InterruptedException {
    SpecModel model = SpecModel.of("Time").checking("AlwaysLate");

    Tlc.Report report = new Tlc(directory).run(model, MAX_SECONDS);

    assertEquals(Optional.of("AlwaysLate"), report.violated(), report::tail);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "openingDoesNotWait",
        "strayLeavesTheRunOpen",
        "strayLeavesTheDay",
        "everyStampCounts",
        "noMargin"
      })
  void eachBugEndsAKeyEarly(String bug) throws IOException, InterruptedException {
    Tlc.Report report = new Tlc(directory).run(SpecModel.of("Time").withBug(bug), MAX_SECONDS);

    report.print("NeverEarly after " + report.states().size());
    assertEquals(Optional.of("NeverEarly"), report.violated(), report::tail);
  }
}
