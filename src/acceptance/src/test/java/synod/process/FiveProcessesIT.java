package synod.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import synod.diagnostics.RoleName;

/** The same elections without TLS, and what has nothing to do with the links between replicas. */
class FiveProcessesIT extends ChangingLeaders {
  private static final int SIGTERM_EXIT = 143;

  @BeforeAll
  void start(@TempDir Path directory) {
    processes.startIn(directory);
  }

  @Override
  List<Integer> successors() {
    return List.of(3, 1, 5, 2, 4, 4);
  }

  @Test
  void everyAcknowledgedPutOutlivesTheLeader() {
    killLeaders(1);
  }

  @Test
  @Tag("full")
  void everyAcknowledgedPutOutlivesTwoLeadersAndThenAllFive() {
    killLeadersAndThenAll(2);
  }

  /** Replica 4 runs in another locale than the others. */
  @Test
  void numbersAreStoredAlikeInEachLocale() {
    String script =
        "redis.call('SET', KEYS[1], 1e20) return redis.call('HSET', KEYS[2], 2 ^ 70, 1 / 3e9)";

    processes.call(1, "EVAL", script, "2", "large", "larger and smaller");

    Stores.holdAll(processes, Map.of("large", "1e+20"));
    Stores.areEqual(processes);
  }

  @Test
  @Tag("full")
  void everyRoleOfTheLeaderCrashesUnderLoadAndNoPutFails() {
    int leader = processes.awaitLeader(Processes.ALL);
    try (Writers writers = new Writers(processes, "c")) {
      for (RoleName role : RoleName.values()) {
        int before = processes.restarts(leader, role);
        awaitPuts(writers, System.nanoTime());

        processes.synod(leader, "CRASH", role.toString());

        Await.until(
            role + " is restarted",
            () -> processes.restarts(leader, role) == before + 1,
            processes::lastLines);
        awaitPuts(writers, System.nanoTime());
      }
      writers.end();

      assertEquals(List.of(), writers.failures());
      assertEquals(0, writers.unknownOrLost(), writers::summary);
      assertEquals(leader, processes.awaitLeader(Processes.ALL));
      Stores.holdAll(processes, writers.acknowledged());
      Stores.areEqual(processes);
    }
  }

  @Test
  @Tag("full")
  void theConsoleLoadsTheStoreAndDrawsIt() throws Exception {
    processes.awaitSettled(Processes.ALL);

    ConsoleRun load = ConsoleRun.of(processes, "load mix 32 2 1KiB");

    assertEquals(0, load.exitCode(), load::output);
    assertTrue(load.output().contains("longest time without an answer"), load::output);
    try (Stream<Path> drawn = Files.list(ConsoleRun.directory(processes))) {
      String picture = Files.readString(drawn.findFirst().orElseThrow());
      assertTrue(picture.startsWith("<svg") && picture.endsWith("</svg>\n"), picture);
    }
    assertEquals(Optional.empty(), processes.get(1, "synod:load:00000"));
    assertEquals(1, ConsoleRun.of(processes, "load push").exitCode());
  }

  @Test
  @Tag("full")
  void aReplicaEndsAtATermSignalAndItsDataOpensAgain() {
    int id = processes.others(processes.awaitLeader(Processes.ALL)).get(0);
    processes.set(id, "kept", "over a stop");

    int exit = processes.process(id).terminate();

    assertEquals(SIGTERM_EXIT, exit, processes::lastLines);
    assertIsNotPausedNorResumed(id);
    processes.start(id);
    processes.awaitSettled(Processes.ALL);
    assertEquals(Optional.of("over a stop"), processes.get(id, "kept"));
    assertTrue(processes.status(id).incarnation() > 1);
    Stores.areEqual(processes);
  }

  @Test
  @Tag("full")
  void aPausedReplicaIsSilentUntilItGoesOn() {
    int leader = processes.awaitLeader(Processes.ALL);
    int other = processes.others(leader).get(0);
    String id = String.valueOf(other);
    try {
      ConsoleRun pause = ConsoleRun.script(processes, "pause", id);
      assertEquals(
          "replica " + id + " is paused; 'run-cluster.sh resume " + id + "' lets it go on\n",
          pause.output());
      assertEquals(0, pause.exitCode());

      ConsoleRun table = ConsoleRun.script(processes, "status");
      assertEquals(1, table.exitCode(), table::output);
      assertTrue(table.output().matches("(?s).*\n +" + id + " +silent *\n.*"), table::output);
      ConsoleRun json = ConsoleRun.script(processes, "status", "--json");
      assertEquals(1, json.exitCode(), json::output);
      assertTrue(json.output().contains("\"id\": " + id + ", \"state\": \"silent\""), json::output);
      processes.set(leader, "meanwhile", "four serve");

      ConsoleRun resume = ConsoleRun.script(processes, "resume", id);
      assertEquals("replica " + id + " goes on\n", resume.output());
      assertEquals(0, resume.exitCode());
    } finally {
      processes.process(other).resume();
    }

    processes.awaitSettled(Processes.ALL);
    ConsoleRun whole = ConsoleRun.script(processes, "status");
    assertEquals(0, whole.exitCode(), whole::output);
    assertEquals(Optional.of("four serve"), processes.get(other, "meanwhile"));
  }

  @Test
  @Tag("full")
  void anUnknownReplicaIsNotPaused() {
    ConsoleRun unknown = ConsoleRun.script(processes, "pause", "9");
    assertEquals(2, unknown.exitCode(), unknown::output);
    assertTrue(unknown.output().contains("no replica '9' is configured"), unknown::output);
  }

  private void assertIsNotPausedNorResumed(int id) {
    for (String what : List.of("pause", "resume")) {
      ConsoleRun none = ConsoleRun.script(processes, what, String.valueOf(id));
      assertEquals(1, none.exitCode(), none::output);
      assertTrue(none.output().contains("replica " + id + " does not run"), none::output);
    }
  }
}
