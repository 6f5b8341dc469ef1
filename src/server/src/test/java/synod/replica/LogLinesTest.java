package synod.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.fixtures.Waits.awaitUntil;
import static synod.paxos.Event.ElectionAborted.Reason.FEW_SUSPECT;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;
import synod.diagnostics.Events;
import synod.diagnostics.FlightRecorder;
import synod.diagnostics.StatusBoard;
import synod.paxos.Ballot;
import synod.paxos.Event;
import synod.paxos.ReplicaId;

/** The log of five replicas contains the steps of an election, and nothing while all is well. */
@Tag("full")
final class LogLinesTest {
  private static final String BALLOT = "ballot \\d+[.]\\d";

  /** In the log of the winner. */
  private static final List<String> ELECTION =
      List.of(
          "elector suspects replica \\d, the leader at " + BALLOT + ": silent for \\d+ ms",
          "elector round \\d+ names replica \\d: no leader was heard by .*",
          "proposer sent prepare at " + BALLOT + " for all slots from \\d+",
          "proposer a quorum promised " + BALLOT + ": proposes from slot \\d+, .*",
          "proposer leads at " + BALLOT + ": its no-op is chosen in slot \\d+");

  private static final Logger SYNOD = (Logger) LoggerFactory.getLogger("synod");

  private final List<String> lines = new CopyOnWriteArrayList<>();
  private final AppenderBase<ILoggingEvent> appender =
      new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent line) {
          lines.add(
              line.getLoggerName().replaceFirst("synod[.]", "") + " " + line.getFormattedMessage());
        }
      };

  @BeforeEach
  void captureLog() {
    appender.start();
    SYNOD.setLevel(Level.INFO);
    SYNOD.setAdditive(false);
    SYNOD.addAppender(appender);
  }

  @AfterEach
  void restoreLogging() {
    SYNOD.detachAppender(appender);
    SYNOD.setAdditive(true);
    SYNOD.setLevel(null);
  }

  @Test
  void logsTheStepsOfAnElectionAndNothingWhileIdle() {
    try (TestCluster cluster =
        TestCluster.ofFive(
            "liveness { tick = 25 ms, heartbeat = 50 ms, keep-alive = 25 ms, suspect = 2 s }")) {
      int old = cluster.awaitSettled();
      cluster.put(old, "a", "1");
      cluster.awaitEqualStores();

      lines.clear();
      awaitSlots(cluster, 10);
      assertEquals(List.of(), lines);

      cluster.kill(old);
      int winner = cluster.awaitLeader();
      awaitSlots(cluster, 1);

      assertNotEquals(old, winner);
      ELECTION.forEach(part -> assertTrue(lines.stream().anyMatch(l -> l.matches(part)), part));
      String dead = "diagnostics.Outages replica " + old + " does not answer";
      awaitUntil(
          "all others report it",
          () -> lines.stream().filter(dead::equals).count() == cluster.alive().size());
      lines.removeIf(dead::equals);
      lines.forEach(line -> assertTrue(isOfAnElection(line), line + " in " + lines));

      lines.clear();
      awaitSlots(cluster, 10);
      assertEquals(List.of(), lines);
    }
  }

  @Test
  void logsRepeatedElectionsOnce() {
    long[] now = {0};
    Ballot leader = new Ballot(7, new ReplicaId(3));
    Events events =
        new Events(
            new StatusBoard(new ReplicaId(5)),
            new FlightRecorder(List.of(), () -> now[0], Duration.ofMillis(100)));

    for (int i = 0; i < 10; i++) {
      now[0] += TimeUnit.SECONDS.toMicros(2);
      events.accept(new Event.Suspected(leader, 2000));
      events.accept(new Event.LeaderChanged(Ballot.NONE));
      events.accept(new Event.ElectionAborted(8 + i, FEW_SUSPECT, 1, 5));
      events.accept(new Event.LeaderChanged(leader));
    }
    assertEquals(
        List.of(
            "elector suspects replica 3, the leader at ballot 7.3: silent for 2000 ms",
            "elector round 8 ends without a winner: 1 of 5 suspect the leader",
            "elector takes replica 3 for the leader, at ballot 7.3"),
        lines);

    lines.clear();
    now[0] += TimeUnit.MINUTES.toMicros(2);
    events.accept(new Event.Suspected(leader, 2000));
    assertEquals(1, lines.size());
  }

  private static boolean isOfAnElection(String line) {
    return ELECTION.stream().anyMatch(line::matches)
        || line.matches("elector takes replica \\d for the leader, at " + BALLOT);
  }

  /** Heartbeats of the leader fill the slots. */
  private static void awaitSlots(TestCluster cluster, int count) {
    int any = cluster.awaitLeader();
    long until = cluster.replica(any).status().applied() + count;
    awaitUntil(
        count + " slots",
        () ->
            cluster.alive().stream()
                .allMatch(id -> cluster.replica(id).status().applied() >= until));
  }
}
