package synod.spec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What clients are promised: reads in {@code Reads.tla}, exactly once in {@code Sessions.tla}. */
@Tag("model")
class ClientsSpecTest {
  private static final long MAX_SECONDS = 3_600;

  private final Path directory;

  ClientsSpecTest(@TempDir Path directory) {
    this.directory = directory;
  }

  @ParameterizedTest
  @CsvSource({"Reads, 150000", "Sessions, 13000"})
  void allHolds(String module, long atLeast) throws IOException, InterruptedException {
    Tlc.Report report = new Tlc(directory).fast().run(SpecModel.of(module), MAX_SECONDS);

    report.print("holds");
    assertTrue(report.isSound(), report::tail);
    assertTrue(report.distinct() >= atLeast, report::tail);
  }

  @ParameterizedTest
  @CsvSource({
    "Reads, unconfirmed, Linearizable",
    "Reads, beforeNoOp, Linearizable",
    "Reads, confirmationBegunBefore, Linearizable",
    "Reads, rodeOnAnOpenSlot, Linearizable",
    "Reads, readAtFollower, Linearizable",
    "Reads, anyConfirmation, Linearizable",
    "Sessions, noDedup, OnceAtMost",
    "Sessions, retryAfterEnd, NothingAfterTheEnd",
    "Sessions, currentAnswer, OneAnswer",
    "Sessions, notSealed, OneAnswer",
    "Sessions, snapshotWithoutSessions, OnceAtMost",
  })
  void eachBugBreaksSomething(String module, String bug, String violated)
      throws IOException, InterruptedException {
    Tlc.Report report = new Tlc(directory).run(SpecModel.of(module).withBug(bug), MAX_SECONDS);

    report.print(violated + " after " + report.states().size());
    assertEquals(Optional.of(violated), report.violated(), report::tail);
  }
}
