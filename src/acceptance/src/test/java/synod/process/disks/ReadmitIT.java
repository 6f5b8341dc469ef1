package synod.process.disks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.exceptions.JedisDataException;
import synod.diagnostics.RoleName;
import synod.process.Await;
import synod.process.Away;
import synod.process.Processes;
import synod.process.Writers;

/**
 * Replicas whose disks are gone: they learn and do not vote until a person readmits them. The five
 * are started once; each test leaves all of them running and voting.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("full")
@Tag("disks")
class ReadmitIT {
  private static final int MEBIBYTES = 8;
  private static final int ENOUGH = 20;

  private final Processes processes = new Processes();
  private final Away away = new Away(processes);

  @BeforeAll
  void start(@TempDir Path directory) {
    processes.startIn(directory, Away.SHORT_LOG);
    away.fill(MEBIBYTES);
  }

  @AfterAll
  void leaveNone() {
    processes.close();
  }

  @Test
  void aWipedReplicaLearnsAndDoesNotVoteUntilItIsReadmittedWhileAnotherIsAway() {
    int wiped = away.aFollower();
    wipeAndStart(wiped);
    away.untilBack(wiped);
    // A busy machine may have elected another meanwhile.
    int leader = processes.awaitLeader(Processes.ALL);
    List<Integer> two =
        processes.others(leader).stream().filter(id -> id != wiped).limit(2).toList();
    assertEquals("OK", outcomeOfASet(leader, "decided by the voters"));

    two.forEach(id -> processes.process(id).kill());

    String outcome = outcomeOfASet(leader, "decided by nobody");
    assertTrue(outcome.startsWith("UNKNOWN"), outcome);

    int absent = two.get(1);
    processes.start(two.get(0));
    away.untilBack(two.get(0));
    for (int id : processes.others(absent)) {
      Await.until(
          id + " answers", () -> processes.statusAfterARead(id).isPresent(), processes::lastLines);
    }
    try (Writers writers = new Writers(processes, "missing")) {
      writers.awaitMoreThan(ENOUGH);
      readmit(wiped);
      awaitState(wiped, "voting");
      writers.awaitMoreThan(ENOUGH);
      processes.start(absent);
      away.untilBack(absent);

      killTwoWithTheLeader(wiped, absent, writers);
      away.endEqual(writers);
    }
  }

  /** The next leader needs the readmitted replica, and the one that has missed the change. */
  private void killTwoWithTheLeader(int readmitted, int missed, Writers writers) {
    List<Integer> two =
        processes.others(readmitted).stream().filter(id -> id != missed).limit(2).toList();
    processes.makeLeader(two.get(0));
    two.forEach(id -> processes.process(id).kill());
    writers.awaitMoreThan(ENOUGH);
    Await.until(
        "it counts again",
        () -> outcomeOfASet(readmitted, "with its vote").equals("OK"),
        processes::lastLines);
    two.forEach(processes::start);
    two.forEach(away::untilBack);
  }

  @Test
  @Tag("variant")
  void aReplicaIsReadmittedBeforeItHasCaughtUp() {
    try (Writers writers = new Writers(processes, "early")) {
      int one = away.aFollower();
      writers.awaitMoreThan(ENOUGH);
      wipeAndStart(one);

      readmit(one);

      awaitState(one, "voting");
      away.untilBack(one);
      killTheLeader(writers);
      away.endEqual(writers);
    }
  }

  /** One change lists the disks of all members that answer. */
  @Test
  void twoAreReadmittedTogether() {
    try (Writers writers = new Writers(processes, "two")) {
      List<Integer> two = processes.others(processes.awaitLeader(Processes.ALL)).subList(0, 2);
      writers.awaitMoreThan(ENOUGH);
      for (int id : two) {
        wipeAndStart(id);
        away.untilBack(id);
      }

      readmit(two.get(0));

      two.forEach(id -> awaitState(id, "voting"));
      killTheLeader(writers);
      away.endEqual(writers);
    }
  }

  @Test
  void whoeverHasLostNothingIsNotReadmitted() {
    int one = away.aFollower();

    JedisDataException refusal =
        assertThrows(JedisDataException.class, () -> processes.synod(one, "READMIT"));

    assertTrue(String.valueOf(refusal.getMessage()).contains("nothing to readmit"));
  }

  private void wipeAndStart(int id) {
    away.wipe(id);
    processes.start(id);
    processes.awaitServing(id);
    awaitState(id, "quarantined");
  }

  private void readmit(int id) {
    processes.synod(id, "READMIT");
  }

  private void awaitState(int id, String state) {
    Await.until(
        "the acceptor of " + id + " is " + state,
        () -> away.state(id, RoleName.ACCEPTOR).equals(state),
        processes::lastLines);
  }

  private void killTheLeader(Writers writers) {
    int leader = processes.awaitLeader(Processes.ALL);
    processes.process(leader).kill();
    writers.awaitMoreThan(ENOUGH);
    processes.start(leader);
    away.untilBack(leader);
  }

  private String outcomeOfASet(int id, String value) {
    try {
      return processes.set(id, "witness", value);
    } catch (JedisDataException e) {
      return Optional.ofNullable(e.getMessage()).orElse("");
    }
  }
}
