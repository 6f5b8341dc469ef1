package synod.spec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Read leases: what {@code Leases.tla} guarantees, and what {@code Reads.tla} needs of it. */
@Tag("model")
class LeasesSpecTest {
  private static final long MAX_SECONDS = 3_600;

  private final Path directory;

  LeasesSpecTest(@TempDir Path directory) {
    this.directory = directory;
  }

  /** A lease lasts for one tick. */
  private static SpecModel oneTick() throws IOException {
    return SpecModel.of("Leases").with("Use", 1).with("Grant", 2);
  }

  /** The holder has a ballot below it and one above it. One promise is a quorum. */
  private static SpecModel threeBallots() throws IOException {
    return oneTick()
        .with("Acceptor", "{a1, a2}")
        .with("Quorum1", 1)
        .with("Ballots", 3)
        .with("Holder", 2)
        .with("Restarts", 0)
        .named("three ballots");
  }

  private static Arguments of(SpecModel model, Object expected) {
    return Arguments.of(Named.of(model.name(), model), expected);
  }

  static Stream<Arguments> models() throws IOException {
    return Stream.of(of(SpecModel.of("Leases"), 20_000), of(threeBallots(), 20_000));
  }

  @ParameterizedTest
  @MethodSource("models")
  void noHigherBallotLeadsDuringALease(SpecModel model, int atLeast)
      throws IOException, InterruptedException {
    Tlc.Report report = new Tlc(directory).run(model, MAX_SECONDS);

    report.print("holds");
    assertTrue(report.isSound(), report::tail);
    assertTrue(report.distinct() >= atLeast, report::tail);
  }

  static Stream<Arguments> bugs() throws IOException {
    SpecModel noRestart = oneTick().with("Restarts", 0);
    SpecModel noConfirmations = SpecModel.of("Reads").with("Confirmations", 0);
    return Stream.of(
        of(noRestart.withBug("countedFromTheAnswer"), "Exclusive"),
        of(oneTick().withBug("acceptorForgets"), "Exclusive"),
        of(noRestart.withBug("keptAtHandover"), "Exclusive"),
        of(noRestart.withBug("keptAtOwnPrepare"), "Exclusive"),
        of(threeBallots().withBug("releasedByAnyBallot"), "Exclusive"),
        of(SpecModel.of("Leases").withBug("driftBeyondTheBound"), "Exclusive"),
        of(noConfirmations.withBug("leaseOutlivesItsBallot"), "Linearizable"),
        of(noConfirmations.withBug("leaseBeforeNoOp"), "Linearizable"));
  }

  @ParameterizedTest
  @MethodSource("bugs")
  void eachBugBreaksSomething(SpecModel model, String violated)
      throws IOException, InterruptedException {
    Tlc.Report report = new Tlc(directory).run(model, MAX_SECONDS);

    report.print(violated + " after " + report.states().size());
    assertEquals(Optional.of(violated), report.violated(), report::tail);
  }
}
