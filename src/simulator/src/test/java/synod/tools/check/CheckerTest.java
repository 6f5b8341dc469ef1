package synod.tools.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class CheckerTest {
  private final KeyValues model = new KeyValues();
  private final Checker<?> checker = new Checker<>(model);

  private void assertGood(Histories history) {
    assertInstanceOf(CheckResult.Linearizable.class, checker.check(history.list()));
  }

  private CheckResult.Violated assertBad(Histories history) {
    return assertInstanceOf(CheckResult.Violated.class, checker.check(history.list()));
  }

  @Test
  void aReadDuringAWriteSeesTheOldOrTheNewValue() {
    assertGood(new Histories().add(1, 9, "SET a 1", "OK").add(2, 3, "GET a", "nil"));
    assertGood(new Histories().add(1, 9, "SET a 1", "OK").add(2, 3, "GET a", "$1"));
  }

  @Test
  void aReadNeverReturnsAnOlderValueThanAnEarlierRead() {
    assertBad(
        new Histories()
            .add(1, 9, "SET a 1", "OK")
            .add(2, 3, "GET a", "$1")
            .add(4, 5, "GET a", "nil"));
  }

  @Test
  void aStaleReadIsAViolation() {
    assertBad(
        new Histories()
            .add(1, 2, "SET a 1", "OK")
            .add(3, 4, "SET a 2", "OK")
            .add(5, 6, "GET a", "$1"));
  }

  @Test
  void aLostWriteIsAViolation() {
    assertBad(new Histories().add(1, 2, "SET a 1", "OK").add(3, 4, "GET a", "nil"));
  }

  @Test
  void anIncrementThatWasAppliedTwiceIsAViolation() {
    assertBad(new Histories().add(1, 2, "INCR a", ":1").add(3, 4, "INCR a", ":3"));
  }

  @Test
  void anItemOfAQueueComesOutOnceAndInOrder() {
    Histories queue = new Histories().add(1, 2, "RPUSH q a", ":1").add(3, 4, "RPUSH q b", ":2");
    assertGood(queue.add(5, 9, "LPOP q", "$b").add(6, 8, "LPOP q", "$a"));
    assertBad(queue.add(10, 11, "LPOP q", "$b"));
    assertGood(new Histories().add(1, 2, "LPUSH q a", ":1").add(3, 4, "RPOP q", "$a"));
    assertBad(
        new Histories()
            .add(1, 2, "RPUSH q a", ":1")
            .add(3, 4, "RPUSH q b", ":2")
            .add(5, 6, "LPOP q", "$b"));
  }

  private static Histories twoEntriesForAGroup() {
    return new Histories()
        .add(1, 2, "XGROUP CREATE s g 0 MKSTREAM", "OK")
        .add(3, 4, "XADD s 1-* f a", "$1-0")
        .add(5, 6, "XADD s 1-* f b", "$1-1");
  }

  @Test
  void aGroupDeliversAnEntryOnceAndInOrder() {
    String read = "XREADGROUP GROUP g ann COUNT 1 STREAMS s >";
    String first = "[$s [[$1-0 [$f $a]]]]";
    String second = "[$s [[$1-1 [$f $b]]]]";
    assertGood(twoEntriesForAGroup().add(7, 10, read, second).add(8, 9, read, first));
    assertGood(twoEntriesForAGroup().add(7, 8, read, "?").add(9, 10, read, second));
    assertBad(twoEntriesForAGroup().add(7, 10, read, first).add(8, 9, read, first));
    assertBad(twoEntriesForAGroup().add(7, 8, read, second));
    assertBad(twoEntriesForAGroup().add(7, 8, read, "nil"));
  }

  private static Histories anEntryIsAcknowledged() {
    return twoEntriesForAGroup()
        .add(7, 8, "XREADGROUP GROUP g ann COUNT 1 STREAMS s >", "[$s [[$1-0 [$f $a]]]]")
        .add(9, 10, "XCLAIM s g bob 0 1-0 JUSTID", "[$1-0]")
        .add(11, 12, "XPENDING s g", "[:1 $1-0 $1-0 [[$bob $1]]]")
        .add(13, 14, "XACK s g 1-0", ":1");
  }

  @Test
  void anAcknowledgedEntryStaysSo() {
    assertGood(anEntryIsAcknowledged().add(15, 16, "XPENDING s g", "[:0 nil nil nil]"));
    assertBad(anEntryIsAcknowledged().add(15, 16, "XACK s g 1-0", ":1"));
    assertBad(anEntryIsAcknowledged().add(15, 16, "XCLAIM s g ann 0 1-0 JUSTID", "[$1-0]"));
  }

  @Test
  void aWaitTakesAnItemFromAllOthers() {
    Histories wait = new Histories().add(1, 9, "BLPOP q 0", "[$q $a]").add(2, 3, "RPUSH q a", ":1");
    assertGood(wait);
    assertBad(wait.add(4, 5, "LPOP q", "$a"));
  }

  @Test
  void anUnknownOperationMayTakeEffectLaterOrNever() {
    Histories lost = new Histories().add(1, 2, "INCR a", ":1").add(3, 4, "INCR a", "?");
    assertGood(lost);
    assertGood(lost.add(5, 6, "GET a", "$1").add(70, 80, "INCR a", ":3"));
    assertBad(lost.add(90, 99, "INCR a", ":5"));
  }

  @Test
  void readingAValueThatWasNeverWrittenIsAViolation() {
    assertBad(new Histories().add(1, 2, "SET a 1", "OK").add(3, 4, "GET a", "$2"));
  }

  @Test
  void checksOperationsOnSeveralKeysTogether() {
    Histories both = new Histories().add(1, 9, "MSET a 1 b 1", "OK").add(2, 3, "GET a", "$1");
    assertGood(both.add(4, 5, "MGET a b", "[$1 $1]"));
    assertBad(both.add(6, 7, "GET b", "nil"));
  }

  @Test
  void aPipelinedReadSeesTheWriteBeforeItAndNotTheOneAfterIt() {
    assertGood(readBetweenWrites("$1"));
    assertBad(readBetweenWrites("nil"));
    assertBad(readBetweenWrites("$2"));
  }

  private static Histories readBetweenWrites(String answer) {
    return new Histories()
        .pipe("c", "SET a 1", "OK")
        .pipe("c", "GET a", answer)
        .pipe("c", "SET a 2", "OK");
  }

  @Test
  void pipelinesKeepTheirOrderAcrossKeys() {
    Histories first = new Histories().pipe("c", "SET a 1", "OK").pipe("c", "GET b", "nil");
    assertGood(first.pipe("d", "SET b 1", "OK"));
    assertBad(first.pipe("d", "GET a", "nil"));
  }

  @Test
  void anUnknownWriteFollowsTheAnsweredOperationsOfItsPipelineAndDelaysNone() {
    assertBad(new Histories().pipe("c", "GET a", "$1").pipe("c", "SET a 1", "?"));
    assertGood(
        new Histories()
            .pipe("c", "SET a 1", "?")
            .pipe("c", "GET a", "nil")
            .pipe("c", "GET a", "$1"));
  }

  @Test
  void aClientThatSendsAtTheMomentOfItsLastAnswerJoinsNoKeys() {
    Histories history =
        new Histories().add("c", 1, 1, "GET a", "nil").add("c", 1, 2, "GET b", "nil");

    assertEquals(2, Checker.Partition.of(history.list(), model).size());
  }

  @Test
  void agreesWithBruteForceOnRandomPipelines() {
    SplittableRandom chance = new SplittableRandom(4);
    int bad = 0;
    for (int i = 0; i < 3_000; i++) {
      // Each is linearizable, until the operations of five clients are dealt out to two.
      List<Operation> history =
          Histories.linearizable(7, 5, 2, 10, chance).stream()
              .map(one -> sentBy("c" + chance.nextInt(2), one))
              .toList();
      bad += agree(history) ? 0 : 1;
    }
    assertTrue(bad > 300 && bad < 2_700, "violations: " + bad);
  }

  private static Operation sentBy(String client, Operation one) {
    return new Operation(
        one.id(), client, one.arguments(), one.called(), one.answer(), one.returned());
  }

  @Test
  @Tag("slow")
  void checksIndependentKeysSeparately() {
    List<Operation> good = Histories.linearizable(100_000, 50, 1_000, 200, new SplittableRandom(1));

    assertEquals(new CheckResult.Linearizable(100_000), checker.check(good));
  }

  @Test
  void checksManyDependentKeysInTime() {
    List<Operation> good =
        new ArrayList<>(
            Histories.linearizable(10_000, 4, 20, Integer.MAX_VALUE, new SplittableRandom(2)));
    String all =
        String.join(
            " ",
            Checker.Partition.of(good, model).stream().flatMap(p -> p.keys().stream()).toList());
    good.add(
        new Operation(
            -1, "c", Arrays.asList(("EXISTS " + all).split(" ", -1)), -2, Optional.of(":0"), -1));

    assertEquals(1, Checker.Partition.of(good, model).size());
    assertEquals(new CheckResult.Linearizable(10_001), checker.check(good));
  }

  @Test
  void reducesAViolationToAFewOperations() {
    Histories history = new Histories();
    for (int i = 0; i < 50; i++) {
      history.add(10L * i, 10L * i + 5, "SET a " + i, "OK");
      history.add(10L * i + 6, 10L * i + 8, "GET a", "$" + (i == 30 ? 28 : i));
    }

    CheckResult.Violated violated = assertBad(history);

    assertEquals(List.of("{a=30}"), violated.before());
    assertEquals(history.list().subList(61, 62), violated.operations());
  }

  @Test
  void aReducedViolationKeepsOverlappingOperations() {
    CheckResult.Violated violated =
        assertBad(
            new Histories()
                .add(1, 2, "SET a 1", "OK")
                .add(3, 9, "SET a 2", "OK")
                .add(4, 5, "GET a", "$2")
                .add(6, 7, "GET a", "$1"));

    assertEquals(List.of("{a=1}"), violated.before());
    assertEquals(List.of(3L, 4L), violated.operations().stream().map(Operation::id).toList());
    assertEquals(1, violated.unknown());
  }

  @Test
  void reportsAHistoryThatIsTooHardToCheck() {
    Histories history = new Histories();
    for (int i = 0; i < 30; i++) {
      history.add(1, 100, "SET a " + i, "OK");
    }
    history.add(101, 102, "GET a", "nil");

    CheckResult verdict = new Checker<>(model, 1_000).check(history.list());

    assertInstanceOf(CheckResult.Undecided.class, verdict);
  }

  /** Every history of three operations on one key, with every overlap. */
  @Test
  @Tag("slow")
  void agreesWithBruteForceOnAllSmallHistories() {
    List<String[]> kinds =
        List.of(
            new String[] {"SET a 1", "OK"},
            new String[] {"SET a 2", "?"},
            new String[] {"INCR a", ":1"},
            new String[] {"INCR a", ":2"},
            new String[] {"INCR a", "?"},
            new String[] {"GET a", "nil"},
            new String[] {"GET a", "$1"},
            new String[] {"DEL a", ":1"});
    int[] counts = new int[2];
    for (int[] times : overlaps()) {
      for (int i = 0; i < 512; i++) {
        Histories history = new Histories();
        for (int j = 0; j < 3; j++) {
          String[] kind = kinds.get(i >> (3 * j) & 7);
          history.add(times[2 * j], times[2 * j + 1], kind[0], kind[1]);
        }
        counts[agree(history.list()) ? 1 : 0]++;
      }
    }
    assertTrue(counts[0] > 1_000 && counts[1] > 1_000, () -> Arrays.toString(counts));
  }

  /** The call and return times for every order of three calls and their returns. */
  private static List<int[]> overlaps() {
    List<int[]> all = new ArrayList<>();
    place(new int[6], 0, 0, all);
    return all;
  }

  private static void place(int[] times, int used, int time, List<int[]> all) {
    if (time == 6) {
      all.add(times.clone());
      return;
    }
    for (int event = 0; event < 6; event++) {
      boolean mayBe = event % 2 == 0 || (used & 1 << (event - 1)) != 0;
      if ((used & 1 << event) == 0 && mayBe) {
        times[event] = time;
        place(times, used | 1 << event, time + 1, all);
      }
    }
  }

  @Test
  void agreesWithBruteForceOnRandomlyDamagedHistories() {
    SplittableRandom chance = new SplittableRandom(3);
    int bad = 0;
    for (int i = 0; i < 3_000; i++) {
      List<Operation> history = new ArrayList<>(Histories.linearizable(7, 3, 2, 10, chance));
      int spoiled = chance.nextInt(history.size());
      Operation one = history.get(spoiled);
      if (one.isKnown()) {
        Optional<String> answer = history.get(chance.nextInt(history.size())).answer();
        history.set(
            spoiled,
            new Operation(
                one.id(),
                one.client(),
                one.arguments(),
                one.called(),
                Optional.of(answer.orElse("nil")),
                one.returned()));
      }
      bad += agree(history) ? 0 : 1;
    }
    assertTrue(bad > 300, "violations: " + bad);
  }

  /** Compares the checker with brute force, and returns their common result. */
  private boolean agree(List<Operation> history) {
    boolean expected = new BruteForce<>(model).isLinearizable(history);
    CheckResult verdict = checker.check(history);
    assertEquals(
        expected, verdict instanceof CheckResult.Linearizable, () -> history + ": " + verdict);
    return expected;
  }

  /**
   * The specification of the checker: tries every order. Too slow for more than a few operations.
   */
  private static final class BruteForce<S> {
    private final Model<S> model;

    BruteForce(Model<S> model) {
      this.model = model;
    }

    boolean isLinearizable(List<Operation> history) {
      return canContinue(model.initial(), history);
    }

    private static boolean precedes(Operation a, Operation b) {
      boolean isSentBefore = a.client().equals(b.client()) && a.compareTo(b) < 0;
      return a.returned() < b.called() || (isSentBefore && a.isKnown());
    }

    private boolean canContinue(S state, List<Operation> left) {
      if (left.stream().noneMatch(Operation::isKnown)) {
        return true;
      }
      for (Operation next : left) {
        boolean mayBeNext = left.stream().noneMatch(other -> precedes(other, next));
        Optional<S> after = model.step(state, next);
        if (mayBeNext && after.isPresent()) {
          List<Operation> others = new ArrayList<>(left);
          others.remove(next);
          if (canContinue(after.get(), others)) {
            return true;
          }
        }
      }
      return false;
    }
  }
}
