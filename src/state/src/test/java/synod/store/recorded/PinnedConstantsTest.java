package synod.store.recorded;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import synod.store.recorded.Mutation.Change;

/**
 * Tests the recorded logs: it makes each numeric constant of the packages that apply a slot one
 * more and one less, and expects the replay to differ both times. There are two kinds of exception.
 * {@link PinnedValuesTest} compares some with their values. The ones of {@code unpinned.txt} decide
 * no result, so the replay must not notice them. {@code -Dconstants.only=REGEX} tries some.
 *
 * <p>If no log covers a constant, record two inputs: one just below its value and one just above.
 * If a log that reaches the value would take too long to replay, add the constant to {@code
 * recorded/values.txt}. If the constant affects no result of a recorded level, add it to {@code
 * recorded/unpinned.txt} with the reason. The test ignores unnamed literals.
 */
@Tag("slow")
@Tag("variant")
class PinnedConstantsTest {
  private static final Path UNPINNED = RecordedLog.DIRECTORY.resolve("unpinned.txt");

  /** It rises with each level. One less would refuse the logs of the newest one. */
  private static final String NEWEST_LEVEL = "base.Level.NEWEST";

  private MutableStore store;

  /** In the order in which they are tried. */
  private final List<Run> runs = new ArrayList<>();

  private Optional<Run> lastToNotice = Optional.empty();

  /**
   * Lives in the class loader of the mutable store. Returns the replays of a level by the names of
   * their logs. A replay returns whether all was as recorded.
   */
  public static final class Replays implements Function<Integer, Map<String, BooleanSupplier>> {
    private final Map<Integer, Map<String, BooleanSupplier>> loaded = new TreeMap<>();

    public Replays() {}

    @Override
    public Map<String, BooleanSupplier> apply(Integer level) {
      return loaded.computeIfAbsent(level, Replays::read);
    }

    private static Map<String, BooleanSupplier> read(int level) {
      Map<String, BooleanSupplier> replays = new TreeMap<>();
      for (RecordedLog log : RecordedLog.read(RecordedLog.fileOf(level))) {
        replays.put(log.name(), () -> Replay.firstDifference(log).isEmpty());
      }
      return replays;
    }
  }

  /**
   * A log, and its replay with unchanged constants.
   *
   * @param isRepeat whether a later level has a log of the same script
   */
  private record Run(int level, String name, boolean isRepeat, BooleanSupplier replay, Cost cost) {}

  /**
   * @param firstReads of each constant, with those of classes that are loaded
   */
  private record Cost(long[] firstReads, long[] reads, long ns) {}

  @Test
  void theReplayNoticesAChangeOfEachConstant(@TempDir Path directory) throws Exception {
    store = new MutableStore(directory);
    measure();
    List<String> patterns = unpinned();
    Set<String> byValue = PinnedValuesTest.values().keySet();
    List<Integer> pinned = new ArrayList<>();
    List<Integer> unpinned = new ArrayList<>();
    for (String name : store.constants()) {
      if (name.matches(System.getProperty("constants.only", ".*"))
          && !byValue.contains(name)
          && !name.equals(NEWEST_LEVEL)) {
        boolean isUnpinned = patterns.stream().anyMatch(name::matches);
        (isUnpinned ? unpinned : pinned).add(store.constants().indexOf(name));
      }
    }
    List<String> wrong = new ArrayList<>();

    pinned.forEach(constant -> missedChangeOf(constant).ifPresent(wrong::add));
    Stream.of(Change.values()).forEach(change -> wrong.addAll(noticedAmong(unpinned, change)));

    System.out.println(pinned.size() + " constants are pinned, and " + unpinned.size() + " not");
    patterns.stream()
        .filter(pattern -> store.constants().stream().noneMatch(name -> name.matches(pattern)))
        .forEach(pattern -> wrong.add(pattern + " is no constant"));
    assertEquals(List.of(), wrong);
    Mutation.count(store.constants().size());
    assertTrue(runs.stream().allMatch(run -> run.replay.getAsBoolean()), "a change has stayed");
  }

  private static List<String> unpinned() throws IOException {
    return Files.readAllLines(UNPINNED).stream()
        .filter(line -> !line.matches("(#.*)?"))
        .map(pattern -> "(.*\\.)?" + pattern.replace(".", "\\.").replace("*", ".*"))
        .toList();
  }

  /**
   * Finds out which logs read which constants, and puts the quickest first. The logs of one script
   * mostly notice the same changes, so all but the newest come last.
   */
  private void measure() {
    int constants = store.constants().size();
    long[] firstReads = Mutation.count(constants);
    Function<Integer, Map<String, BooleanSupplier>> replays = load();
    Set<String> scripts = new HashSet<>();
    for (int level :
        RecordedLogsTest.levels().stream().sorted(Comparator.reverseOrder()).toList()) {
      for (Map.Entry<String, BooleanSupplier> log : replays.apply(level).entrySet()) {
        assertTrue(log.getValue().getAsBoolean(), "the unchanged code differs");
        long[] reads = Mutation.count(constants);
        long start = System.nanoTime();
        assertTrue(log.getValue().getAsBoolean(), "the unchanged code differs");
        Cost cost = new Cost(firstReads, reads, System.nanoTime() - start);
        runs.add(new Run(level, log.getKey(), !scripts.add(log.getKey()), log.getValue(), cost));
        firstReads = Mutation.count(constants);
      }
    }
    runs.sort(Comparator.comparing(Run::isRepeat).thenComparingLong(run -> run.cost.ns));
  }

  @SuppressWarnings("unchecked")
  private Function<Integer, Map<String, BooleanSupplier>> load() {
    try {
      Class<?> replays = store.newLoader().loadClass(Replays.class.getName());
      return (Function<Integer, Map<String, BooleanSupplier>>)
          replays.getConstructor().newInstance();
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }

  private Optional<String> missedChangeOf(int constant) {
    return Stream.of(Change.values())
        .filter(change -> !isNoticed(List.of(constant), change))
        .findFirst()
        .map(change -> store.constants().get(constant) + ": " + change + " is not noticed");
  }

  /**
   * To show that no log notices a change, all must run. So this changes all constants at once, and
   * tries each half of them only after a difference.
   */
  private List<String> noticedAmong(List<Integer> constants, Change change) {
    if (!isNoticed(constants, change)) {
      return List.of();
    }
    if (constants.size() == 1) {
      return List.of(store.constants().get(constants.get(0)) + ": " + change + " changes a result");
    }
    int half = constants.size() / 2;
    return Stream.of(constants.subList(0, half), constants.subList(half, constants.size()))
        .flatMap(part -> noticedAmong(part, change).stream())
        .toList();
  }

  private boolean isNoticed(List<Integer> constants, Change change) {
    boolean isReadByLoading =
        runs.stream()
            .map(Run::cost)
            .anyMatch(cost -> sum(cost.firstReads, constants) != sum(cost.reads, constants));
    return isNoticedByLoadedClasses(constants, change)
        || (isReadByLoading && isNoticedByNewClasses(constants, change));
  }

  private static long sum(long[] reads, List<Integer> constants) {
    return constants.stream().mapToLong(constant -> reads[constant]).sum();
  }

  private boolean isNoticedByLoadedClasses(List<Integer> constants, Change change) {
    return anyNotices(run -> {
      long reads = sum(run.cost.reads, constants);
      Mutation.change(constants, change, 10 * reads + 100_000);
      return reads > 0 && differs(run.replay);
    });
  }

  /** Much slower, since the code has to be compiled again. */
  private boolean isNoticedByNewClasses(List<Integer> constants, Change change) {
    long reads = runs.stream().mapToLong(run -> sum(run.cost.firstReads, constants)).sum();
    Mutation.change(constants, change, 10 * reads + 100_000);
    Function<Integer, Map<String, BooleanSupplier>> replays = load();
    return anyNotices(run -> differs(() -> replays.apply(run.level).get(run.name).getAsBoolean()));
  }

  /** Begins with the log that has noticed the last change, which often concerned this constant. */
  private boolean anyNotices(Predicate<Run> notices) {
    Optional<Run> first =
        Stream.concat(lastToNotice.stream(), runs.stream()).distinct().filter(notices).findFirst();
    lastToNotice = first.or(() -> lastToNotice);
    return first.isPresent();
  }

  private static boolean differs(BooleanSupplier replay) {
    try {
      return !replay.getAsBoolean();
    } catch (RuntimeException | Error failure) {
      return true;
    }
  }
}
