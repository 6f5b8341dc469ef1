package synod.process;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import synod.paxos.Ballot;
import synod.paxos.ReplicaId;

/**
 * Processes on one machine that change their leader while clients write. They are started once,
 * since that takes longest; each test leaves all of them running.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class ChangingLeaders {
  private static final int ENOUGH = 50;

  final Processes processes = new Processes();

  /** Six replicas that are asked to lead in turn. The last one leads already. */
  abstract List<Integer> successors();

  @AfterAll
  void leaveNone() {
    processes.close();
  }

  final void killLeadersAndThenAll(int kills) {
    Map<String, String> acknowledged = killLeaders(kills);

    processes.killAllAtOnce();
    processes.ids().forEach(processes::start);
    processes.awaitSettled(processes.ids());

    Stores.holdAll(processes, acknowledged);
    Stores.areEqual(processes);
  }

  /** Returns the puts that were acknowledged meanwhile. */
  final Map<String, String> killLeaders(int kills) {
    try (Writers writers = new Writers(processes, "kills-" + kills + "-")) {
      List<Long> gaps = new ArrayList<>();
      for (int i = 0; i < kills; i++) {
        writers.awaitMoreThan(ENOUGH);
        gaps.add(killTheLeaderAndStartIt(writers));
      }
      writers.end();

      Collections.sort(gaps);
      System.out.println(writers.summary() + "; ms without a put at each kill: " + gaps);
      assertEquals(List.of(), writers.failures());
      Stores.holdAll(processes, writers.acknowledged());
      Stores.areEqual(processes);
      return writers.acknowledged();
    }
  }

  private long killTheLeaderAndStartIt(Writers writers) {
    int leader = processes.awaitLeader(processes.ids());
    long killed = System.nanoTime();
    processes.process(leader).kill();
    awaitPuts(writers, killed);
    long gap = writers.longestGapMsSince(killed);

    processes.start(leader);
    processes.awaitSettled(processes.ids());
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
      for (int id : successors()) {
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
