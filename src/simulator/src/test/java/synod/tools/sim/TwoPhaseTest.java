package synod.tools.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import synod.diagnostics.Entry;
import synod.diagnostics.Fact;
import synod.tools.sim.script.Knob;
import synod.tools.sim.script.WorldSettings;

/** Two-phase commit is atomic, and blocks while its coordinator is away. Paxos does not block. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class TwoPhaseTest {
  private static final TwoPhaseComparison.Scenario SCENARIO =
      new TwoPhaseComparison.Scenario(1, 1_000_000, Optional.of(2_000_000L), 4_500_000);
  private static final List<String> OUTCOMES = List.of("Committed", "Aborted");

  private final TwoPhaseComparison withReturn = TwoPhaseComparison.of(SCENARIO);
  private final TwoPhaseComparison withoutReturn = TwoPhaseComparison.of(SCENARIO.withoutReturn());

  @Test
  @Tag("slow")
  @Tag("protocol")
  void aTransactionHasOneOutcomeOnAllParticipantsInAThousandSeeds() {
    long committed = 0;
    for (long seed = 1; seed <= 1_000; seed++) {
      committed += outcomesOf(seed, seed % 4 != 0);
    }

    assertTrue(committed > 10_000, "proves little: " + committed);
  }

  private static long outcomesOf(long seed, boolean crashes) {
    WorldSettings settings =
        new WorldSettings(seed).with(Knob.LOSS, 20).with(Knob.DOUBLE, 20).with(Knob.LATE, 20);
    TwoPhaseCluster cluster = new TwoPhaseCluster(settings);
    cluster.start();
    SplittableRandom random = new SplittableRandom(seed);
    for (int i = 0; crashes && i < 6; i++) {
      TwoPhaseCluster.Machine machine = cluster.machine(1 + random.nextInt(5));
      long when = random.nextLong(400_000);
      cluster.timeline().at(when, machine::kill);
      cluster.timeline().at(when + random.nextLong(150_000), machine::start);
    }
    cluster.timeline().run(500_000);
    cluster.calm();
    cluster.timeline().run(1_000_000);
    TreeMap<Long, String> outcomes = new TreeMap<>();
    for (Entry entry : cluster.log().entries()) {
      if (entry.fact() instanceof Fact.Happened one && OUTCOMES.contains(one.kind())) {
        String before = outcomes.putIfAbsent(one.slot(), one.kind());
        assertTrue(before == null || before.equals(one.kind()), "seed " + seed + ": " + one);
      }
    }
    assertNoLockIsOld(cluster, seed);
    return outcomes.values().stream().filter("Committed"::equals).count();
  }

  private static void assertNoLockIsOld(TwoPhaseCluster cluster, long seed) {
    TreeMap<String, Long> since = new TreeMap<>();
    for (Entry entry : cluster.log().entries()) {
      if (entry.fact() instanceof Fact.Happened one && one.kind().equals("Locked")) {
        since.put(entry.replica() + one.text(), entry.micros());
      } else if (entry.fact() instanceof Fact.Happened one && one.kind().equals("Unlocked")) {
        since.remove(entry.replica() + one.text());
      } else if (entry.fact() instanceof Fact.Happened one && one.kind().equals("Ended")) {
        since.keySet().removeIf(key -> key.startsWith(entry.replica() + "k"));
      }
    }
    since.forEach((key, time) -> assertTrue(time > 700_000, "seed " + seed + ": " + key));
  }

  @Test
  void participantsAreBlockedUntilTheCoordinatorIsBack() {
    ComparisonMetrics metrics = withReturn.twoPhaseMetrics();
    long back = withReturn.crash() + SCENARIO.away().orElseThrow();

    List<ComparisonMetrics.Lock> blocked =
        metrics.lockedAtCrash().stream().filter(lock -> lock.to() >= back).toList();

    // The two keys of the transaction that was decided, and those of others that it had asked
    // about.
    assertTrue(blocked.size() >= 2, blocked.toString());
    assertTrue(blocked.stream().allMatch(lock -> lock.to() < back + 200_000), blocked.toString());
    assertFalse(metrics.isLockedAtTheEnd());
    assertTrue(metrics.after() > metrics.during());
  }

  @Test
  void participantsAreBlockedForeverIfTheCoordinatorNeverComesBack() {
    assertTrue(withoutReturn.twoPhaseMetrics().isLockedAtTheEnd());
  }

  @Test
  void paxosAnswersWhileTheLeaderIsAway() {
    ComparisonMetrics paxos = withoutReturn.paxosMetrics();
    ComparisonMetrics twoPhase = withoutReturn.twoPhaseMetrics();

    assertTrue(paxos.during() > 2 * twoPhase.during());
    assertTrue(paxos.silence() < 1_500_000, "silent for " + paxos.silence());
  }

  @Test
  void bothProtocolsCrashAtTheSameMoment() {
    assertEquals(List.of(withReturn.crash()), deaths(withReturn.twoPhase()));
    assertEquals(List.of(withReturn.crash()), deaths(withReturn.paxos()));
  }

  /** Of the run that docs/internals/learn.md shows. */
  @Test
  @Tag("slow")
  @Tag("protocol")
  void theDiagramsShowTheBlockedParticipantsAndTheAdoptedSlot() {
    TwoPhaseComparison runs =
        TwoPhaseComparison.of(
            new TwoPhaseComparison.Scenario(1, 2_000_000, Optional.of(3_000_000L), 7_000_000));

    assertEquals(4, count(ComparisonPictures.twoPhaseDiagram(runs), ">blocked<"));
    String paxos = ComparisonPictures.paxosDiagram(runs);
    assertTrue(paxos.contains(">1 adopted, 0 gaps<"));
    assertTrue(paxos.contains(" chosen<"));
  }

  private static int count(String text, String part) {
    return text.split(part, -1).length - 1;
  }

  @Test
  void theTableCountsWhatTheEntriesTell() {
    ComparisonMetrics metrics = withReturn.twoPhaseMetrics();

    long answers =
        withReturn.twoPhase().stream()
            .filter(e -> e.fact() instanceof Fact.Happened one && one.kind().equals("Answered"))
            .count();
    assertTrue(answers > 0);
    assertEquals(answers, metrics.before() + metrics.during() + metrics.after());
  }

  private static List<Long> deaths(List<Entry> entries) {
    return entries.stream()
        .filter(entry -> entry.fact() instanceof Fact.Happened one && one.kind().equals("Ended"))
        .map(Entry::micros)
        .toList();
  }
}
