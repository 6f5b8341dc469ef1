package synod.store.elements;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import synod.base.Level;
import synod.commands.Reply;
import synod.store.StateMachineFixture;
import synod.store.elements.Model.Step;
import synod.store.log.Answer;
import synod.store.log.Command;
import synod.store.tables.Table;

/**
 * Drives each type back and forth across the limits of its forms, and compares it with a {@link
 * Model}. {@code -Dforms.seed=N} tries other sequences.
 */
@Tag("slow")
final class FormsSeedsTest extends FormsFixture {
  /** Runs the requests in its arguments, each of which follows its length. */
  private static final String CALLS =
      "local i = 1 while i <= #ARGV do local n = tonumber(ARGV[i])"
          + " redis.%s(unpack(ARGV, i + 1, i + n)) i = i + n + 1 end";

  private final SplittableRandom random = new SplittableRandom(Long.getLong("forms.seed", 1));
  private final List<Runnable> slowReads = new ArrayList<>();
  private Model model;
  private int goal;

  /** The scan in progress, and the names that were there all the time and that it still owes. */
  private String cursor = "0";

  private final Set<String> owed = new TreeSet<>();
  private int scans;
  private long mostRuns;

  @ParameterizedTest
  @CsvSource({
    "HASH, 512, false", "SET, 128, false", "INTEGERS, 512, false", "SORTED_SET, 128, false",
    "HASH, 512, true", "SET, 128, true", "INTEGERS, 512, true", "SORTED_SET, 128, true"
  })
  void namesCrossTheirLimit(NamesModel.Kind kind, int limit, boolean beginsOld) {
    model = new NamesModel(random, kind, !beginsOld);
    run(beginsOld, 12, List.of(limit, 5, limit + 1, 0, 20, limit - 1, limit + 30, 3, 0, limit, 0));
    assertTrue(scans > 10);
  }

  @ParameterizedTest
  @CsvSource({"false", "true"})
  void aShortListGetsAndLosesItsInnerRuns(boolean beginsOld) {
    model = new ListModel(random);
    run(beginsOld, 25, List.of(300, 3, 40, 0, 10, 1000, 1, 30, 0, 150));
  }

  /** A leaf has about ten runs, and an inner node at most 64 children. */
  @ParameterizedTest
  @CsvSource({"false", "true"})
  void aLongListFillsATreeOfThreeLevels(boolean beginsOld) {
    model = new ListModel(random);
    run(beginsOld, 16, List.of(3000, 1500, 14_000, 12_000, 11_000, 50, 4000));
    assertTrue(mostRuns > 1500, () -> mostRuns + " runs");
  }

  @ParameterizedTest
  @CsvSource({"false", "true"})
  void aStreamGetsAndLosesItsRuns(boolean beginsOld) {
    model = new StreamModel(random);
    run(beginsOld, 60, List.of(150, 300, 500, 700, 200, 2, 60, 0, 200));
    assertTrue(mostRuns > 20, () -> mostRuns + " runs");
  }

  /** The first goal is reached at the level before packed collections, if it begins old. */
  private void run(boolean beginsOld, int roundsPerGoal, List<Integer> goals) {
    state.useLevel(beginsOld ? Level.PACKED_COLLECTIONS - 1 : Level.NEWEST);
    for (int next : goals) {
      goal = next;
      for (int round = 0; round < roundsPerGoal; round++) {
        round();
      }
      readSlowly();
      throughSnapshot(this::applySlot);
      check(model.readAll());
      state.useLevel(Level.NEWEST);
    }
    slowReads.forEach(Runnable::run);
    assertNothingStays();
  }

  private void round() {
    applySlot();
    check(model.readPart());
    check(model.readPart());
    if (model.size() < 600) {
      check(model.readAll());
    }
    model.scan().ifPresent(this::continueScan);
    mostRuns = Math.max(mostRuns, records(Table.RUNS));
    if (random.nextInt(5) == 0) {
      state.advance(100).noOp();
      model.advance(100);
      owed.retainAll(model.names());
    } else if (random.nextInt(12) == 0 && model.exists()) {
      moveAround();
    }
  }

  // ---------------------------------------------------------------- changes

  private Step change() {
    Step step = model.change(goal);
    owed.retainAll(model.names());
    return step;
  }

  private static List<Step> changesOf(Model some, int goal) {
    return List.of(some.change(goal), some.change(goal), some.change(goal));
  }

  /** The commands of one slot share its undo log and its caches. */
  private void applySlot() {
    List<Command> commands = new ArrayList<>();
    List<Consumer<Answer>> checks = new ArrayList<>();
    for (int i = random.nextInt(1, 6); i > 0; i--) {
      switch (random.nextInt(12)) {
        case 0 -> {
          commands.add(command(calls(changesOf(model.copy(), 2 * random.nextInt(goal + 9)), FAIL)));
          checks.add(answer -> assertUndone(answer, "memory"));
        }
        case 1 -> {
          commands.add(transactionThatFails());
          checks.add(answer -> assertUndone(answer, "8 MiB"));
        }
        case 3 -> {
          commands.add(transactionAroundAFailure());
          checks.add(answer -> assertTrue(flat(answer).toString().contains("memory")));
        }
        case 2 -> {
          commands.add(command(calls(List.of(change(), change(), change()), "")));
          checks.add(answer -> assertEquals(List.of(Model.NIL), flat(answer)));
        }
        default -> {
          Step step = change();
          commands.add(command(step.request()));
          checks.add(answer -> check(step, flat(answer)));
        }
      }
    }
    List<Answer> answers = state.apply(commands.toArray(Command[]::new));
    for (int i = 0; i < answers.size(); i++) {
      checks.get(i).accept(answers.get(i));
    }
  }

  private static void assertUndone(Answer answer, String cause) {
    String reason = assertInstanceOf(Answer.Refused.class, answer).reason();
    assertTrue(reason.contains(cause), reason);
  }

  private List<String> calls(List<Step> steps, String end) {
    String script = CALLS.formatted(random.nextBoolean() ? "call" : "pcall") + end;
    List<String> request = new ArrayList<>(List.of("eval", script, "0"));
    for (Step step : steps) {
      request.add(Integer.toString(step.request().size()));
      request.addAll(step.request());
    }
    return request;
  }

  /** A script that fails in a transaction is undone alone. */
  private Command transactionAroundAFailure() {
    List<String> first = change().request();
    List<String> failing = calls(changesOf(model.copy(), goal), FAIL);
    return transaction(List.of(first, failing, change().request()));
  }

  private Command transactionThatFails() {
    Model copy = model.copy();
    return failingTransaction(
        List.of(copy.change(goal).request(), calls(changesOf(copy, goal), "")));
  }

  /** Replaces the value with its copy. */
  private void moveAround() {
    assertEquals(List.of("OK"), call("rename", "k", "moved"));
    assertEquals(List.of("1"), call("copy", "moved", "k"));
    assertEquals(List.of("1"), call("expire", "k", 100_000));
    call(random.nextBoolean() ? List.of("persist", "k") : List.of("del", "moved"));
  }

  // ---------------------------------------------------------------- reads

  private void readSlowly() {
    Step read = model.readAll();
    Reply begun = state.machine().read(bytes(read.request()), StateMachineFixture.LIMITS, 0);
    slowReads.add(() -> check(read, flat(begun)));
  }

  private void continueScan(String command) {
    if (cursor.equals("0")) {
      owed.addAll(model.names());
    }
    List<String> reply = call(command, "k", cursor, "count", 40);
    cursor = reply.get(0);
    for (int i = 1; i < reply.size(); i += command.equals("sscan") ? 1 : 2) {
      owed.remove(reply.get(i));
    }
    if (cursor.equals("0")) {
      assertEquals(Set.of(), owed);
      scans++;
    }
  }

  private void check(Step read) {
    check(read, call(read.request()));
  }

  private static void check(Step step, List<String> reply) {
    List<String> expected = step.hasOrder() ? step.reply() : sorted(step.reply());
    List<String> actual = step.hasOrder() ? reply : sorted(reply);
    if (!expected.equals(actual)) {
      int same = 0;
      while (same < Math.min(expected.size(), actual.size())
          && expected.get(same).equals(actual.get(same))) {
        same++;
      }
      fail(
          "%.100s, from word %d: expected %.200s, but was %.200s"
              .formatted(step.request(), same, from(same, expected), from(same, actual)));
    }
  }

  private static List<String> sorted(List<String> words) {
    return words.stream().sorted().toList();
  }

  private static List<String> from(int first, List<String> words) {
    return words.subList(first, words.size());
  }
}
