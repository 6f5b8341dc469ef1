package synod.store.caches;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import synod.base.Bytes;
import synod.store.log.Command;
import synod.store.log.EvictionPolicy;

/** The default policy is nearly as good as the better one of the two that suit opposite loads. */
@Tag("slow")
class HitRateTest {
  private static final int READS = 24_000;
  private static final int PIPELINE = 50;

  /** About 500 keys. */
  private static final long LIMIT = 110_000;

  private final SplittableRandom random = new SplittableRandom(1);

  @Test
  void whereRecentKeysArePopular() {
    int[] keys = new int[READS];
    int newest = 0;
    for (int i = 0; i < READS; i++) {
      keys[i] = random.nextInt(5) == 0 ? ++newest : newest - (int) (200 * random.nextExponential());
    }

    assertNear(EvictionPolicy.ALLKEYS_LRU, EvictionPolicy.ALLKEYS_LFU, keys);
  }

  @Test
  void whereTheSameKeysStayPopularAmongScans() {
    int[] keys =
        IntStream.range(0, READS)
            .map(i -> i % 2000 < 500 ? -i : (int) Math.pow(5000, random.nextDouble()))
            .toArray();

    assertNear(EvictionPolicy.ALLKEYS_LFU, EvictionPolicy.ALLKEYS_LRU, keys);
  }

  private static void assertNear(EvictionPolicy better, EvictionPolicy worse, int[] keys) {
    Map<EvictionPolicy, Double> percent = new EnumMap<>(EvictionPolicy.class);
    List.of(better, worse, EvictionPolicy.HYBRID).forEach(one -> percent.put(one, hits(one, keys)));

    assertTrue(percent.get(EvictionPolicy.HYBRID) > percent.get(better) - 5, percent::toString);
    assertTrue(percent.get(EvictionPolicy.HYBRID) > percent.get(worse) + 2, percent::toString);
  }

  /** Reads the keys in pipelines, and writes those that are missing. */
  private static double hits(EvictionPolicy policy, int[] keys) {
    CacheFixture state = new CacheFixture(LIMIT);
    ReadReporter reporter = new ReadReporter(1);
    state.addCache(0, "", policy);
    int hits = 0;
    for (int first = 0; first < keys.length; first += PIPELINE) {
      List<Command> writes = new ArrayList<>();
      for (int i = first; i < first + PIPELINE; i++) {
        String name = "page:" + keys[i];
        reporter.read(state.machine().caches(), 0, Bytes.utf8(name));
        if (state.read(0, "exists " + name).equals("1")) {
          hits++;
        } else {
          writes.add(CacheFixture.call(0, "setrange " + name + " 80 x"));
        }
      }
      state.advance(ReadReporter.PAUSE_MS);
      state.report(reporter);
      state.apply(writes.stream().distinct().toList());
    }
    return 100.0 * hits / keys.length;
  }
}
