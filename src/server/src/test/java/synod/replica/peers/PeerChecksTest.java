package synod.replica.peers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;
import synod.fixtures.Clocks;
import synod.memory.MemoryJournal;
import synod.memory.state.MemoryState;
import synod.paxos.DiskStatus;
import synod.paxos.Envelope;
import synod.paxos.Incarnation;
import synod.paxos.Message;
import synod.paxos.ReplicaId;
import synod.replica.TestSettings;
import synod.replica.platform.ReplicaStorage;
import synod.store.KvStateMachine;
import synod.transport.Clock;

class PeerChecksTest {
  private static final ReplicaId ONE = new ReplicaId(1);
  private static final ReplicaId TWO = new ReplicaId(2);

  private long now = 1_000;
  private long theirClock = 7_000;
  private final PeerChecks checks = checks();

  private PeerChecks checks() {
    var journal = new MemoryJournal(new Incarnation(1, 1), DiskStatus.of(DiskStatus.Kind.VOTING));
    var machine = KvStateMachine.open(new MemoryState());
    var storage = new ReplicaStorage(journal, machine, 1, Clocks.by(() -> now), Runnable::run);
    return new PeerChecks(
        ONE, storage, new Membership(ONE, TestSettings.of(3, ""), storage), Clock.MACHINE);
  }

  /** The clock of replica 2 counts so many ms between two pings, and this one 500. */
  private void pingForHalfAMinute(long theirMs) {
    for (int ping = 0; ping < 60; ping++) {
      now += 500;
      theirClock += theirMs;
      checks.hear(new Envelope<>(TWO, ONE, new Message.Pong(now - 1, 0)), reply -> {});
      checks.hear(new Envelope<>(TWO, ONE, new Message.Ping(theirClock)), reply -> {});
      checks.report();
    }
  }

  @Test
  void saysOnceWhenClocksBeginToRunApartAndOnceWhenThatEnds() {
    Logger logger = (Logger) LoggerFactory.getLogger(PeerChecks.class);
    Level before = logger.getLevel();
    ListAppender<ILoggingEvent> log = new ListAppender<>();
    log.start();
    logger.setLevel(Level.INFO);
    logger.addAppender(log);
    try {
      pingForHalfAMinute(500);
      assertEquals("right", checks.clockRate());
      pingForHalfAMinute(590);
      assertTrue(checks.clockRate().contains("slower than that of replica 2"), checks::clockRate);
      pingForHalfAMinute(500);
      assertEquals("right", checks.clockRate());
    } finally {
      logger.detachAppender(log);
      logger.setLevel(before);
    }

    assertEquals(
        List.of(Level.WARN, Level.INFO), log.list.stream().map(ILoggingEvent::getLevel).toList());
  }
}
