package synod.spec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * How members and quorums change, in {@code Members.tla}. {@code -Pfull} checks the smallest change
 * and finds all bugs; {@code -Psoak} checks the others, which take minutes.
 */
@Tag("model")
class MembersSpecTest {
  private static final long MAX_SECONDS = 1_800;

  private final Path directory;

  MembersSpecTest(@TempDir Path directory) {
    this.directory = directory;
  }

  @Test
  void allHoldsWhileOneMemberReplacesAnother() throws IOException, InterruptedException {
    holds(changing("Swap12", "{1, 11, 12}", 2, 1), 37_000);
  }

  /** A history that leads there is a counterexample to {@code Stuck}. */
  @Test
  void theNewMembersGoOnWithoutTheOld() throws IOException, InterruptedException {
    violates("Stuck", changing("All", "{1, 11}", 2, 2).named("Progress"));
  }

  @ParameterizedTest
  @CsvSource({
    "voidLearned, Second, '{1, 11}', 2, 0, Agreement",
    "oldQuorum, Second, '{1, 11, 12}', 2, 0, Agreement",
    "notCaughtUp, Grow, '{1, 11}', 2, 1, CanGoOn",
    "voidAdopted, Two, '{1, 11}', 2, 0, ChangesAreChosen",
    "plainBallots, Third, '{3, 11, 14}', 2, 0, Agreement",
    "directoryIgnored, Wiped, '{1, 2}', 1, 1, Agreement",
    "readsGoOn, Swap21, '{1, 11}', 2, 0, Linearizable",
    "doneTooEarly, Grow, '{1, 11}', 2, 1, CanGoOn",
    "deadMembers, Swap21, '{1, 11}', 2, 1, CanGoOn",
  })
  void eachBugBreaksSomething(
      String bug, String change, String ballots, int slots, int lost, String violated)
      throws IOException, InterruptedException {
    violates(violated, changing(change, ballots, slots, lost).withBug(bug));
  }

  @Tag("variant")
  @ParameterizedTest
  @CsvSource({
    "Swap21, '{1, 2, 11}', 708000",
    "Grow, '{1, 11, 12}', 827000",
    "Shrink, '{1, 11}', 53000",
    "Quorums, '{1, 11}', 56000",
  })
  void allHoldsOfOtherChanges(String change, String ballots, long atLeast)
      throws IOException, InterruptedException {
    holds(changing(change, ballots, 2, 1), atLeast);
  }

  @Tag("variant")
  @Test
  void allHoldsWhenTwoDisksAreLost() throws IOException, InterruptedException {
    SpecModel model = changing("Replace", "{1, 11}", 2, 2);

    holds(model.also("CONSTRAINT ChangesFirst").also("SYMMETRY Symmetry"), 570_000);
  }

  @Tag("variant")
  @Test
  void allHoldsOfTwoChanges() throws IOException, InterruptedException {
    holds(changing("Two", "{1, 11, 21}", 3, 0).also("CONSTRAINT ChangesFirst"), 1_440_000);
  }

  @Tag("variant")
  @Test
  void nothingBreaksInRandomWalks() throws IOException, InterruptedException {
    SpecModel model = changing("Walk", "{1, 2, 3, 11, 12, 13, 21, 22, 23, 31}", 5, 2);

    Tlc.Report report = new Tlc(directory).walking(120).run(model, MAX_SECONDS);

    System.out.printf(
        Locale.ROOT,
        "| Members | Walk | %,d states checked | | %.0f s | holds |%n",
        report.checked(),
        report.seconds());
    assertEquals(Optional.empty(), report.violated(), report::tail);
    assertFalse(report.output().contains("Error"), report::tail);
    assertTrue(report.checked() >= Tlc.ENOUGH_CHECKED, report::tail);
  }

  private static SpecModel changing(String change, String ballots, int slots, int lost)
      throws IOException {
    return SpecModel.of("Members")
        .named(change)
        .with("Confs", change)
        .with("Ballots", ballots)
        .with("Slots", slots)
        .with("MostLost", lost);
  }

  private void holds(SpecModel model, long atLeast) throws IOException, InterruptedException {
    Tlc.Report report = new Tlc(directory).fast().run(model, MAX_SECONDS);

    report.print("holds");
    assertTrue(report.isSound(), report::tail);
    assertTrue(report.distinct() >= atLeast, report::tail);
  }

  /** Without the other properties, of which one may be violated sooner. */
  private void violates(String property, SpecModel model) throws IOException, InterruptedException {
    Tlc.Report report = new Tlc(directory).run(model.checking(property), MAX_SECONDS);

    report.print(property + " after " + report.states().size());
    assertEquals(Optional.of(property), report.violated(), report::tail);
  }
}
