package synod.process.members;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import synod.process.Await;
import synod.process.Away;
import synod.process.Processes;
import synod.process.Stores;
import synod.process.Writers;

/** Processes whose members change while clients write. */
@Tag("full")
@Tag("protocol")
class MembersIT {
  private static final int ENOUGH = 50;

  /**
   * An election takes longer. A change that needed one would need it each time, whereas a busy
   * machine delays single changes. So this bounds the median.
   */
  private static final long USUAL_GAP_MS = 1_000;

  private static final long LONGEST_GAP_MS = 5_000;

  @Test
  void threeBecomeFiveAndThreeAgain(@TempDir Path directory) {
    try (Processes processes = new Processes()) {
      processes.startOnly(directory, List.of(1, 2, 3));
      Path all = processes.configure("all", Processes.ALL, "");
      try (Writers writers = new Writers(processes, "grow", List.of(1))) {
        writers.awaitMoreThan(ENOUGH);
        for (int newcomer : List.of(4, 5)) {
          processes.join(newcomer, all);
          List<String> add = new ArrayList<>(List.of("ADD", "" + newcomer));
          add.addAll(processes.address(newcomer));
          Await.until(
              newcomer + " is added",
              () -> processes.changes(1, add.toArray(String[]::new)),
              processes::lastLines);
        }
        writers.awaitMoreThan(ENOUGH);

        // A newcomer votes only when it has applied its own addition. Before, no quorum would stay.
        processes.awaitSettled(Processes.ALL);
        processes.process(2).kill();
        processes.process(3).kill();
        writers.awaitMoreThan(ENOUGH);
        assertTrue(processes.changes(1, "REMOVE", "2", "3"));
        processes.awaitSettled(List.of(1, 4, 5));
        writers.awaitMoreThan(ENOUGH);

        writers.end();
        assertEquals(List.of(), writers.failures());
        assertEquals(
            0, writers.unknownOrLost(), () -> writers.summary() + "\n" + processes.lastLines());
        Stores.holdsAll(processes, 4, writers.acknowledged());
      }
    }
  }

  /** An empty directory stands for a new machine. */
  @Test
  void machinesAreReplacedFiveTimesInTurn(@TempDir Path directory) {
    try (Processes processes = new Processes()) {
      processes.startThree(directory);
      Away away = new Away(processes);
      try (Writers writers = new Writers(processes, "replace")) {
        writers.awaitMoreThan(ENOUGH);
        List<Long> gaps = new ArrayList<>();
        for (int id : List.of(1, 2, 3, 1, 2)) {
          away.wipe(id);
          processes.start(id);
          away.untilBack(id);
          writers.awaitMoreThan(ENOUGH);
          long began = System.nanoTime();
          Await.until(
              id + " answers another member, which replaces it",
              () -> processes.changes(id % 3 + 1, "REPLACE", "" + id),
              processes::lastLines);
          processes.awaitSettled(Processes.THREE);
          writers.awaitMoreThan(ENOUGH);
          long gap = writers.longestGapMsSince(began);
          System.out.println("replica " + id + " replaced, longest gap " + gap + " ms");
          assertTrue(
              gap < LONGEST_GAP_MS, () -> "a gap of " + gap + " ms\n" + processes.lastLines());
          gaps.add(gap);
        }
        long median = gaps.stream().sorted().toList().get(gaps.size() / 2);
        assertTrue(median < USUAL_GAP_MS, () -> "gaps of " + gaps + "\n" + processes.lastLines());
        away.endEqual(writers);
      }
    }
  }
}
