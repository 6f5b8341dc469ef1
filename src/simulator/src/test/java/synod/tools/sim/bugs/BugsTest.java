package synod.tools.sim.bugs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * Puts each {@link Bug} into the sources. One of its invariants must fail at the seed in its file,
 * or else at another seed of {@code SeedsTest}.
 *
 * <p>{@code -Dbugs.hunt=true} searches from the first seed on, and writes the seeds that it finds
 * into the files. {@code -Dbugs.only=WORD} selects the bugs with this word in their names.
 */
@Tag("full")
@Tag("search")
class BugsTest {
  private static final String ONLY = System.getProperty("bugs.only", "");

  private final List<Bug> bugs =
      Bug.all().stream().filter(bug -> bug.name().contains(ONLY)).toList();
  private final ExecutorService threads = Executors.newFixedThreadPool(2);

  @AfterEach
  void end() {
    threads.shutdownNow();
  }

  private record Hunted(Bug bug, Optional<Hunt.Catch> found, Map<String, Long> before) {}

  @TestFactory
  Stream<DynamicTest> isCaught() {
    Map<Bug, CompletableFuture<Hunted>> hunts = new TreeMap<>(BugsTest::byName);
    bugs.forEach(bug -> hunts.put(bug, later(() -> search(bug))));
    return hunts.entrySet().stream()
        .map(hunt -> dynamicTest(hunt.getKey().title(), () -> judge(hunt.getValue().join())));
  }

  private static int byName(Bug a, Bug b) {
    return a.name().compareTo(b.name());
  }

  private <T> CompletableFuture<T> later(Supplier<T> task) {
    return CompletableFuture.supplyAsync(task, threads);
  }

  private static Hunted search(Bug bug) {
    Hunt hunt = new Hunt(bug);
    Optional<Hunt.Catch> found = hunt.at(bug.seed());
    if (found.isEmpty()) {
      hunt.before().clear();
      found = hunt.all();
      found.ifPresent(c -> System.out.println(bug.name() + ": seed: " + c.seed()));
    }
    return new Hunted(bug, found, hunt.before());
  }

  private static void judge(Hunted hunted) {
    Set<String> unexpected = new TreeSet<>(hunted.before().keySet());
    unexpected.removeAll(hunted.bug().alsoBreaks());
    assertEquals(Set.of(), unexpected, () -> "broken before: " + hunted.before());
    assertTrue(
        hunted.found().isPresent(),
        () -> Hunt.SEEDS + " seeds do not catch it: is the simulator too weak?");
  }

  @Test
  void isNotThereWithoutThePatch() {
    PatchedLoader unpatched = new PatchedLoader(List.of());
    Map<String, Set<Long>> seeds = new TreeMap<>();
    bugs.forEach(bug -> seeds.computeIfAbsent(bug.run(), run -> new TreeSet<>()).add(bug.seed()));

    Map<String, List<String>> failed = new TreeMap<>();
    seeds.forEach(
        (run, ofRun) -> {
          LongFunction<List<String>> seedRun = unpatched.seedRun(run);
          for (long seed : ofRun) {
            List<String> failure = seedRun.apply(seed);
            if (!failure.isEmpty()) {
              failed.put(run + " " + seed, failure);
            }
          }
        });

    assertEquals(Map.of(), failed);
  }

  @Test
  @EnabledIfSystemProperty(named = "bugs.hunt", matches = "true")
  void isHuntedFromTheFirstSeedOn() throws IOException {
    List<CompletableFuture<Hunted>> hunts =
        bugs.stream().map(bug -> later(() -> hunt(bug))).toList();

    for (CompletableFuture<Hunted> hunt : hunts) {
      Hunted hunted = hunt.join();
      judge(hunted);
      hunted.bug().saveSeed(hunted.found().orElseThrow().seed());
    }
  }

  private static Hunted hunt(Bug bug) {
    Hunt hunt = new Hunt(bug);
    Optional<Hunt.Catch> found = hunt.all();
    System.out.println(bug.name() + ": " + found + hunt.before());
    return new Hunted(bug, found, hunt.before());
  }

  /** Runs seeds with a bug until one of them catches it. */
  private static final class Hunt {
    /** The first seed of {@code SeedsTest}. */
    static final long FIRST = 1;

    static final long SEEDS = Long.getLong("sim.seeds", 1_000);

    private final Bug bug;
    private final LongFunction<List<String>> run;
    private final TreeMap<String, Long> before = new TreeMap<>();

    /** {@code ms}: how long all seeds took. */
    record Catch(long seed, String invariant, String text, long ms) {}

    Hunt(Bug bug) {
      this.bug = bug;
      this.run = new PatchedLoader(bug.changes()).seedRun(bug.run());
    }

    /** Other invariants that failed, each with the first seed that broke it. */
    Map<String, Long> before() {
      return before;
    }

    Optional<Catch> at(long seed) {
      return from(seed, 1);
    }

    Optional<Catch> all() {
      return from(FIRST, SEEDS);
    }

    private Optional<Catch> from(long first, long count) {
      long begun = System.nanoTime();
      for (long seed = first; seed < first + count; seed++) {
        List<String> failure = run.apply(seed);
        if (!failure.isEmpty() && bug.caughtBy().contains(failure.get(0))) {
          long ms = (System.nanoTime() - begun) / 1_000_000;
          return Optional.of(new Catch(seed, failure.get(0), failure.get(1), ms));
        } else if (!failure.isEmpty()) {
          before.putIfAbsent(failure.get(0), seed);
        }
      }
      return Optional.empty();
    }
  }
}
