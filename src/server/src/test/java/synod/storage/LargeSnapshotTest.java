package synod.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import synod.paxos.Snapshot;
import synod.store.KvStateMachine;
import synod.store.Transfers;
import synod.store.tables.StateSummary;

/**
 * Makes a snapshot of 100,000 keys while commands are applied. It must be the state at one slot.
 */
@Tag("full")
class LargeSnapshotTest {
  private static final int KEYS = Integer.getInteger("synod.test.keys", 100_000);
  private static final int AT_ONCE = 100;
  private static final int KEY_SIZE = 100;

  @Test
  void commandsAreAppliedWhileASnapshotIsMade(@TempDir Path temporary) {
    Path path = temporary.resolve("data");
    StateSummary last;
    try (DataDirectory data = DataDirectory.open(path, Directories.OWNER)) {
      KvStateMachine machine = data.machine();
      while (machine.applied() < KEYS / AT_ONCE) {
        apply(data);
      }
      long begun = machine.applied();
      long longest = longestApplyWhileOneIsMade(data);
      last = machine.summary();

      long slot = machine.snapshots().newest().orElseThrow().slot();
      assertTrue(slot >= begun && slot < last.applied(), slot + " of " + last.applied());
      System.out.printf(
          Locale.ROOT,
          "%d keys, a snapshot of %d KiB: the longest apply meanwhile took %d ms%n",
          last.keys(),
          machine.snapshots().newest().orElseThrow().bytes() >> 10,
          longest);
    }

    try (DataDirectory data = DataDirectory.open(path, Directories.OWNER)) {
      assertEquals(last, data.machine().audit().counted());
    }
  }

  @Test
  void aStopSparesTheNextProcessALongLog(@TempDir Path temporary) {
    try (DataDirectory data = DataDirectory.open(temporary.resolve("data"), Directories.OWNER)) {
      apply(data);
      data.shortenNextStart();
      assertEquals(Optional.empty(), data.machine().snapshots().newest());

      while (data.machine().applied() < 500) {
        apply(data);
      }
      data.shortenNextStart();
      assertEquals(Optional.of(500L), data.machine().snapshots().newest().map(Snapshot::slot));
    }
  }

  private static long longestApplyWhileOneIsMade(DataDirectory data) {
    data.machine().snapshots().make();
    long longest = 0;
    do {
      long began = System.nanoTime();
      apply(data);
      longest = Math.max(longest, System.nanoTime() - began);
    } while (data.machine().snapshots().newest().isEmpty());
    return TimeUnit.NANOSECONDS.toMillis(longest);
  }

  private static void apply(DataDirectory data) {
    long slot = data.machine().applied() + 1;
    Directories.apply(
        data,
        Transfers.put(
            slot,
            IntStream.range(0, AT_ONCE)
                .mapToObj(i -> key((slot * AT_ONCE + i) % KEYS))
                .toArray(String[]::new)));
  }

  private static String key(long number) {
    return new SplittableRandom(number)
        .ints(KEY_SIZE, '!', '~')
        .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
        .toString();
  }
}
