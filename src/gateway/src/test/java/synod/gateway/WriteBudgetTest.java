package synod.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import synod.store.log.Answers;
import synod.store.log.Outcome;

/** Connections write to a log that ends their writes in order. */
class WriteBudgetTest {
  private static final int LARGE = 1 << 20;
  private static final int MEDIUM = 16 << 10;
  private static final int BYTES_PER_MS = 1_000;
  private static final Outcome DONE = new Outcome.Done(Answers.OK);

  private long now;
  private final WriteBudget budget = new WriteBudget(() -> now, () -> 0);
  private final Deque<Write> log = new ArrayDeque<>();

  /** The woken connections. They go on in a later step of the event loop. */
  private final Deque<Connection> woken = new ArrayDeque<>();

  private record Write(long number, int bytes, Runnable then) {}

  /** It begins its next write when the last one has ended. */
  private final class Connection {
    private final int size;
    private final WriteBudget.Share share;
    private long written;
    private boolean hasLeft;

    Connection(int size) {
      this.size = size;
      this.share = budget.newShare(() -> woken.add(this), () -> hasLeft);
      write();
    }

    /** Its write may still start. */
    void leave() {
      hasLeft = true;
      if (share.admits(size, 0)) {
        log.add(new Write(budget.begin(size), size, () -> {}));
      }
    }

    void write() {
      if (!hasLeft && share.admits(size, 0)) {
        written += size;
        log.add(new Write(budget.begin(size), size, this::write));
      }
    }
  }

  private List<Connection> connections(int count, int size) {
    return IntStream.range(0, count).mapToObj(i -> new Connection(size)).toList();
  }

  private static long written(List<Connection> connections) {
    return connections.stream().mapToLong(connection -> connection.written).sum();
  }

  private void wake() {
    while (!woken.isEmpty()) {
      woken.remove().write();
    }
  }

  private void end(Outcome outcome) {
    Write write = log.remove();
    now += write.bytes() / BYTES_PER_MS;
    budget.end(write.number(), outcome);
    write.then().run();
    wake();
  }

  private void run(long ms) {
    for (long until = now + ms; now < until; ) {
      end(DONE);
    }
  }

  /** A write that does not ask, and is followed by another one. */
  private void writeSmall() {
    log.add(new Write(budget.begin(2_000), 2_000, this::writeSmall));
  }

  @Test
  void theLogHasAShortQueueHoweverManyConnectionsWrite() {
    connections(200, MEDIUM);

    run(30_000);

    long queued = log.stream().mapToLong(Write::bytes).sum();
    assertTrue(queued / BYTES_PER_MS < 500, queued + " bytes");
  }

  @Test
  void waitingConnectionsGetEqualSharesOfTheBytes() {
    List<Connection> large = connections(20, LARGE / 4);
    List<Connection> medium = connections(20, LARGE / 8);

    run(600_000);

    assertEquals(1, (double) written(large) / written(medium), 0.5);
  }

  @Test
  void aSmallerWriteGoesAheadOfLargeOnesThatWait() {
    connections(20, LARGE);
    Connection medium = new Connection(MEDIUM);

    end(DONE);

    assertEquals(MEDIUM, medium.written);
  }

  @Test
  void aLargeWriteDoesNotStarveBehindSmallerOnes() {
    connections(50, MEDIUM);
    Connection large = new Connection(LARGE);

    run(2L * 50 * LARGE / BYTES_PER_MS);

    assertTrue(large.written > 0);
  }

  @Test
  void aLargeWriteWaitsForAboutOneRoundOfACrowd() {
    connections(500, MEDIUM);
    Connection large = new Connection(LARGE);

    run(2L * 500 * MEDIUM / BYTES_PER_MS);

    assertTrue(large.written > 0);
  }

  @Test
  void underOverloadTheNewestConnectionGoesFirst() {
    List<Connection> old = connections(20, LARGE);
    Connection newest = new Connection(LARGE);

    budget.setOverloaded(true);
    end(DONE);

    assertEquals(LARGE, newest.written);
    run(20L * 16 * LARGE / BYTES_PER_MS);
    old.forEach(connection -> assertTrue(connection.written > 0, "it starves"));
  }

  @Test
  void clientsThatHaveLeftOverdrawTheBudgetOnlyALittle() {
    List<Connection> all = connections(100, MEDIUM);
    int before = log.size();

    all.subList(before, all.size()).forEach(Connection::leave);

    assertEquals(3 * before, log.size());
  }

  @Test
  void aWriteDoesNotStarveBehindThoseThatDoNotAsk() {
    IntStream.range(0, 2_000).forEach(i -> writeSmall());
    Connection medium = new Connection(MEDIUM);
    assertEquals(0, medium.written);

    IntStream.range(0, 2_000).forEach(i -> end(DONE));

    assertEquals(MEDIUM, medium.written);
  }

  @Test
  void aWriteWithLittleWorkWaitsOnlyForBytes() {
    List<String> granted = new ArrayList<>();
    assertTrue(budget.newShare(() -> {}, () -> false).admits(100, WorkWindow.MIN_STEPS));
    long script = budget.begin(100);
    assertFalse(budget.newShare(() -> granted.add("script"), () -> false).admits(100, 20_000));
    WriteBudget.Share renewals = budget.newShare(() -> granted.add("renewals"), () -> false);

    assertTrue(renewals.admits(MEDIUM, 0));
    budget.begin(MEDIUM);
    assertEquals(List.of(), granted);
    budget.end(script, DONE);
    assertEquals(List.of("script"), granted);
  }

  @Test
  void aWriteThatHasWaitedForBytesDoesNotWaitForWorkAfterwards() {
    List<String> granted = new ArrayList<>();
    long large = budget.begin(LARGE);
    WriteBudget.Share scripts = budget.newShare(() -> {}, () -> false);
    assertTrue(scripts.admitsFollower(WorkWindow.MIN_STEPS));
    budget.begin(100);
    assertFalse(budget.newShare(() -> granted.add("script"), () -> false).admits(100, 20_000));
    assertFalse(budget.newShare(() -> granted.add("renewals"), () -> false).admits(MEDIUM, 0));

    budget.end(large, DONE);

    assertEquals(List.of("renewals"), granted);
  }

  @Test
  void nothingWaitsWithoutAQuorum() {
    connections(20, LARGE);
    assertEquals(1, log.size());

    budget.tick(true);
    wake();

    assertEquals(20, log.size());
  }

  @Test
  void nothingWaitsFromATimeoutUntilAWriteSucceeds() {
    connections(20, LARGE);

    end(new Outcome.Unknown(1, 1, "timeout"));
    assertEquals(20, log.size());
    end(DONE);

    assertEquals(0, new Connection(LARGE).written);
  }

  @Test
  void aWriteThatIsRefusedAtOnceDoesNotEndTheEarlierOnes() {
    List<Connection> both = connections(2, LARGE);

    budget.end(budget.begin(100), Outcome.NotDone.of(Outcome.Cause.OVERLOAD, 1));
    wake();

    assertEquals(0, both.get(1).written);
  }

  @Test
  void anUnusedGrantDelaysTheOthersForOneTick() {
    List<Connection> all = connections(3, 20 * LARGE);
    budget.end(log.remove().number(), DONE);
    assertEquals(List.of(all.get(1)), List.copyOf(woken));
    woken.clear();

    budget.tick(false);

    assertEquals(List.of(all.get(2)), List.copyOf(woken));
  }

  /**
   * Clients that time out and connect again would otherwise fill the queue faster than it moves.
   */
  @Test
  void connectionsThatHaveClosedDelayNoOther() {
    connections(1, LARGE).get(0).hasLeft = true;
    connections(1_000, LARGE).forEach(connection -> connection.share.withdraw());
    Connection last = new Connection(LARGE);

    end(DONE);

    assertEquals(LARGE, last.written);
  }
}
