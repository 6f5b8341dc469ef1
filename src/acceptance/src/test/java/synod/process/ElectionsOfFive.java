package synod.process;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import synod.paxos.Ballot;
import synod.paxos.ReplicaId;

/**
 * Five processes on one machine that change their leader while clients write. They are started
 * once, since that takes longest; each test leaves all five running.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class ElectionsOfFive {
  private static final int ENOUGH = 50;

  final Processes processes = new Processes();

  @BeforeAll
  void start(@TempDir Path directory) {
    processes.startIn(directory, settings(directory));
  }

  /** More lines of configuration. */
  String settings(Path directory) {
    return "";
  }

  @AfterAll
  void leaveNone() {
    processes.close();
  }

  final void killLeadersAndThenAll(int kills) {
    try (Writers writers = new Writers(processes, "w")) {
      List<Long> gaps = new ArrayList<>();
      for (int i = 0; i < kills; i++) {
        gaps.add(killTheLeaderAndStartIt(writers));
      }
      writers.end();

      Collections.sort(gaps);
      System.out.println(writers.summary() + "; ms without a put at each kill: " + gaps);
      assertEquals(List.of(), writers.failures());
      Stores.holdAll(processes, writers.acknowledged());
      Stores.areEqual(processes);

      processes.killAllAtOnce();
      processes.ids().forEach(processes::start);
      processes.ids().forEach(processes::awaitServing);

      Stores.holdAll(processes, writers.acknowledged());
      Stores.areEqual(processes);
    }
  }

  private long killTheLeaderAndStartIt(Writers writers) {
    int leader = processes.awaitLeader(processes.ids());
    long killed = System.nanoTime();
    processes.process(leader).kill();
    awaitPuts(writers, killed);
    long gap = writers.longestGapMsSince(killed);

    processes.start(leader);
    processes.awaitServing(leader);
    return gap;
  }

  final void awaitPuts(Writers writers, long moment) {
    Await.until("puts go on", () -> writers.successesSince(moment) > ENOUGH, processes::lastLines);
  }

  @Test
  @Tag("full")
  void aLeaderThatWakesServesNothingStaleAndDeposesNobody() {
    int old = processes.awaitLeader(processes.ids());
    processes.set(old, "key", "before");

    processes.process(old).pause();
    int next = processes.awaitLeader(processes.others(old));
    processes.set(next, "key", "after");
    Ballot ballot = processes.status(next).ballot();
    processes.process(old).resume();

    assertEquals(Optional.of("after"), processes.get(old, "key"));
    assertEquals("OK", processes.set(old, "other", "through the woken one"));
    assertEquals(next, processes.awaitLeader(processes.ids()));
    assertEquals(ballot, processes.status(next).ballot());
    Stores.areEqual(processes);
  }

  @Test
  @Tag("full")
  void theLeadershipGoesToWhomAPersonWantsUnderLoadAndNoPutFails() {
    long began = System.nanoTime();
    try (Writers writers = new Writers(processes, "handed-over")) {
      awaitPuts(writers, began);
      for (int id : List.of(3, 1, 5, 2, 4, 4)) {
        long asked = System.nanoTime();

        assertEquals("OK", processes.lead(id));

        assertEquals(Optional.of(new ReplicaId(id)), processes.status(id).leader());
        awaitPuts(writers, System.nanoTime());
        System.out.printf(
            Locale.ROOT, "to %d: %d ms without a put%n", id, writers.longestGapMsSince(asked));
      }
      writers.end();
      assertEquals(List.of(), writers.failures());
      assertEquals(0, writers.unknownOrLost(), writers::summary);
    }
  }
}
