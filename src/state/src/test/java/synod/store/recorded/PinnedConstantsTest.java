package synod.store.recorded;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import synod.store.recorded.Mutation.Change;

/**
 * Tests the recorded logs: it makes each numeric constant of the packages that apply a slot one
 * more and one less, and expects the replay to differ both times. There are two kinds of exception.
 * {@link PinnedValuesTest} compares some with their values. The ones of {@code unpinned.txt} decide
 * no result, so the replay must not notice them. {@code -Dconstants.only=REGEX} tries some.
 */
@Tag("soak")
class PinnedConstantsTest {
  private static final Path UNPINNED = RecordedLog.DIRECTORY.resolve("unpinned.txt");

  private MutableStore store;
  private final List<Run> runs = new ArrayList<>();

  /**
   * Lives in the class loader of the mutable store. A replay returns whether all was as recorded.
   */
  public static final class Replays implements Function<List<Integer>, List<BooleanSupplier>> {
    public Replays() {}

    @Override
    public List<BooleanSupplier> apply(List<Integer> levels) {
      return levels.stream()
          .flatMap(level -> RecordedLog.read(RecordedLog.fileOf(level)).stream())
          .<BooleanSupplier>map(log -> () -> Replay.firstDifference(log).isEmpty())
          .toList();
    }
  }

  /**
   * The replay of one log with unchanged constants.
   *
   * @param firstReads include those of classes that are loaded
   */
  private record Run(int index, BooleanSupplier replay, long[] firstReads, long[] reads, long ns) {}

  @Test
  void theReplayNoticesAChangeOfEachConstant(@TempDir Path directory) throws Exception {
    store = new MutableStore(directory);
    measure();
    List<String> unpinned = unpinned();
    Set<String> byValue = PinnedValuesTest.values().keySet();
    List<String> wrong = new ArrayList<>();
    Map<String, Integer> tally = new TreeMap<>();

    for (String name : store.constants()) {
      if (name.matches(System.getProperty("constants.only", ".*"))) {
        boolean isUnpinned = unpinned.stream().anyMatch(name::matches);
        String result =
            byValue.contains(name)
                ? "by value"
                : tryOut(store.constants().indexOf(name), isUnpinned);
        System.out.println(name + ": " + result);
        tally.merge(result, 1, Integer::sum);
        if (!Set.of("by value", "by replay", "unpinned").contains(result)) {
          wrong.add(name + ": " + result);
        }
      }
    }

    System.out.println(tally);
    unpinned.stream()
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

  /** Finds out which logs read which constants, and puts the quickest first. */
  private void measure() throws ReflectiveOperationException {
    int constants = store.constants().size();
    long[] firstReads = Mutation.count(constants);
    for (BooleanSupplier replay : load()) {
      assertTrue(replay.getAsBoolean(), "the unchanged code differs");
      long[] reads = Mutation.count(constants);
      long start = System.nanoTime();
      assertTrue(replay.getAsBoolean(), "the unchanged code differs");
      runs.add(new Run(runs.size(), replay, firstReads, reads, System.nanoTime() - start));
      firstReads = Mutation.count(constants);
    }
    runs.sort(Comparator.comparingLong(Run::ns));
  }

  @SuppressWarnings("unchecked")
  private List<BooleanSupplier> load() throws ReflectiveOperationException {
    Class<?> replays = store.newLoader().loadClass(Replays.class.getName());
    Object ofLevels = replays.getConstructor().newInstance();
    return ((Function<List<Integer>, List<BooleanSupplier>>) ofLevels)
        .apply(RecordedLogsTest.levels());
  }

  private String tryOut(int constant, boolean isUnpinned) {
    for (Change change : Change.values()) {
      if (isNoticed(constant, change) == isUnpinned) {
        return change + (isUnpinned ? " changes a result" : " is not noticed");
      }
    }
    return isUnpinned ? "unpinned" : "by replay";
  }

  private boolean isNoticed(int constant, Change change) {
    boolean isReadByLoading =
        runs.stream().anyMatch(run -> run.firstReads[constant] != run.reads[constant]);
    return isNoticedByLoadedClasses(constant, change)
        || (isReadByLoading && isNoticedByNewClasses(constant, change));
  }

  private boolean isNoticedByLoadedClasses(int constant, Change change) {
    for (Run run : runs) {
      Mutation.change(constant, change, 10 * run.reads[constant] + 100_000);
      if (run.reads[constant] > 0 && differs(run.replay)) {
        return true;
      }
    }
    return false;
  }

  /** Much slower, since the code has to be compiled again. */
  private boolean isNoticedByNewClasses(int constant, Change change) {
    long reads = runs.stream().mapToLong(run -> run.firstReads[constant]).sum();
    Mutation.change(constant, change, 10 * reads + 100_000);
    try {
      List<BooleanSupplier> replays = load();
      return IntStream.range(0, runs.size()).anyMatch(i -> differs(replays.get(runs.get(i).index)));
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }

  private static boolean differs(BooleanSupplier replay) {
    try {
      return !replay.getAsBoolean();
    } catch (RuntimeException | Error failure) {
      return true;
    }
  }
}
