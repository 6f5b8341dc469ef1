package synod.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static synod.fixtures.Waits.awaitUntil;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import synod.paxos.Envelope;
import synod.paxos.flow.Link;

/** The event loop of replica 2 is blocked for longer than the timeout of a connection. */
class BusyPeerTest extends NetworkFixture {
  private static final Duration BEYOND_A_CHECK = Duration.ofMillis(1_200);
  private static final Duration BEYOND_THE_TIMEOUT = Duration.ofSeconds(5);

  private final Recorder atOne = new Recorder();
  private final Recorder atTwo = new Recorder();
  private TcpNetwork one;
  private TcpNetwork two;
  private int probes;

  @BeforeEach
  void open() {
    one = open(1, "c", atOne);
    two = open(2, "c", atTwo);
  }

  /** The first task makes a check overdue, so that it runs right after the second. */
  @Test
  void bothConnectionsOutlastLongSlots() throws InterruptedException {
    List<String> before = List.of(connectionToOne(), connectionToTwo());
    atOne.peersAreBusy = true;
    EventLoopThread loop = loops.get(1);
    BlockingQueue<String> ended = new LinkedBlockingQueue<>();

    loop.run(() -> {
      loop.after(
          Duration.ZERO,
          () -> {
            work(BEYOND_THE_TIMEOUT);
            ended.add("the second task");
          });
      work(BEYOND_A_CHECK);
    });
    next(ended);

    assertEquals(before, List.of(connectionToOne(), connectionToTwo()));
  }

  @Test
  void theConnectionToASilentPeerIsReplaced() throws InterruptedException {
    String before = connectionToTwo();
    Optional<Link> link = linkToTwo();
    Semaphore silence = new Semaphore(0);

    loops.get(1).run(silence::acquireUninterruptibly);
    try {
      awaitUntil(() -> "replica 1 gives up its link", () -> !linkToTwo().equals(link));
    } finally {
      silence.release();
    }

    assertNotEquals(before, connectionToTwo());
  }

  private Optional<Link> linkToTwo() {
    return loops.get(0).call(() -> one.linkTo(TWO));
  }

  private static void work(Duration length) {
    for (long end = System.nanoTime() + length.toNanos(); System.nanoTime() < end; ) {
      LockSupport.parkNanos(end - System.nanoTime());
    }
  }

  private String connectionToOne() throws InterruptedException {
    return connectionOf(two, envelope(2, 1, "probe " + ++probes), atOne);
  }

  private String connectionToTwo() throws InterruptedException {
    return connectionOf(one, envelope(1, 2, "probe " + ++probes), atTwo);
  }

  /** Returns the name of the connection on which the probe arrives. */
  private static String connectionOf(TcpNetwork from, Envelope<?> probe, Recorder receiver)
      throws InterruptedException {
    Envelope<?> received;
    String position;
    do {
      received = sendUntilReceived(from, probe, receiver);
      position = next(receiver.positions);
    } while (!received.equals(probe));
    return position.replaceAll(".* |\\..*", "");
  }
}
