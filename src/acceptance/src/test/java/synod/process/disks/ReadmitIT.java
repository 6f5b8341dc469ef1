package synod.process.disks;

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
import synod.process.Stores;
import synod.process.Writers;

/**
 * Replicas whose disks are gone: they learn and do not vote until a person readmits them. The five
 * are started once; each test leaves all of them running and voting.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("full")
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
  void aWipedReplicaLearnsAndDoesNotVoteUntilItIsReadmitted() {
    int leader = processes.awaitLeader(Processes.ALL);
    List<Integer> others = processes.others(leader);
    int wiped = others.get(0);
    List<Integer> two = others.subList(1, 3);
    wipeAndStart(wiped);
    away.untilBack(wiped);
    two.forEach(id -> processes.process(id).kill());

    String outcome = outcomeOfASet(leader, "decided by nobody");
    processes.start(two.get(0));
    processes.awaitServing(two.get(0));
    processes.start(two.get(1));
    processes.awaitServing(two.get(1));
    processes.awaitLeader(Processes.ALL);
    readmit(wiped);
    awaitState(wiped, "voting");
    two.forEach(id -> processes.process(id).kill());

    assertTrue(outcome.startsWith("UNKNOWN"), outcome);
    Await.until(
        "it counts again",
        () -> outcomeOfASet(wiped, "with its vote").equals("OK"),
        processes::lastLines);
    two.forEach(processes::start);
    two.forEach(away::untilBack);
    Stores.areEqual(processes);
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

  @Test
  void aReplicaIsReadmittedWhileAnotherIsAway() {
    try (Writers writers = new Writers(processes, "missing")) {
      int one = away.aFollower();
      int other = processes.others(processes.awaitLeader(Processes.ALL)).get(1);
      writers.awaitMoreThan(ENOUGH);
      wipeAndStart(one);
      away.untilBack(one);
      processes.process(other).kill();

      readmit(one);

      awaitState(one, "voting");
      writers.awaitMoreThan(ENOUGH);
      processes.start(other);
      away.untilBack(other);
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
