package synod.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs many seeds of {@link StorageRun}. {@code -Dstorage.seed=N} runs one. */
@Tag("slow")
@Tag("disks")
class StorageRunTest {
  private static final long SEEDS = 150;

  @Test
  void noIncarnationLosesWhatAnEarlierOneHasKept() {
    long only = Long.getLong("storage.seed", 0);
    for (long seed = Math.max(1, only); seed <= (only > 0 ? only : SEEDS); seed++) {
      assertEquals(List.of(), new StorageRun().apply(seed), "seed " + seed);
    }
  }
}
