package synod.server.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.server.net.HandshakeQueue.MAX_RUNNING;
import static synod.server.net.HandshakeQueue.MAX_WAIT_NANOS;
import static synod.server.net.HandshakeQueue.OVERLOAD_NANOS;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HandshakeQueueTest {
  private static final long MS = TimeUnit.MILLISECONDS.toNanos(1);

  private final HandshakeQueue<String> queue = new HandshakeQueue<>();

  @Test
  void aShortBurstKeepsItsOrder() {
    addNew(0, "a", "b", "c");

    assertEquals(List.of("a", "b", "c"), takeAll(OVERLOAD_NANOS));
  }

  @Test
  void handshakesThatHaveBegunComeFirstAndInTheirOrder() {
    addNew(0, "a", "b");
    queue.addBegun("x");
    queue.addBegun("y");

    assertEquals(List.of("x", "y", "b", "a"), takeAll(OVERLOAD_NANOS + 1));
  }

  @Test
  void theNewestComesFirstOnceAClientHasGivenUp() {
    addNew(0, "a", "b", "c", "d");

    assertTrue(queue.abandon("b"));

    assertEquals(List.of("d", "c", "a"), takeAll(0));
  }

  @Test
  void theOrderReturnsAfterTheQueueWasEmpty() {
    addNew(0, "a", "b");
    queue.abandon("a");
    takeAll(0);

    addNew(0, "c", "d");

    assertEquals(List.of("c", "d"), takeAll(0));
  }

  @Test
  void onlyAStepThatWaitsCanBeAbandoned() {
    addNew(0, "a", "b", "c");
    queue.next(0);
    queue.addBegun("x");

    assertFalse(queue.abandon("a"));
    assertTrue(queue.abandon("x"));

    assertEquals(List.of("b", "c"), takeAll(0));
  }

  @Test
  void newHandshakesWaitWhileTheEventLoopIsBehind() {
    IntStream.range(0, MAX_RUNNING + 2).forEach(i -> addNew(0, "c" + i));
    assertEquals(MAX_RUNNING, takeAll(0).size());

    queue.addBegun("x");
    assertEquals(List.of("x"), takeAll(0));
    assertTrue(queue.ended());
    assertEquals(List.of(), takeAll(0));
    assertTrue(queue.ended());
    assertEquals(List.of("c" + MAX_RUNNING), takeAll(0));
  }

  /** With P-384, a handshake takes the JDK up to 7 ms. */
  @Test
  void noneOfFourThousandPatientClientsExpires() {
    IntStream.range(0, 4_000).forEach(i -> queue.addNew("c" + i, 0));

    for (long now = 0; queue.next(now).isPresent(); now += 7 * MS) {
      queue.ended();
      assertEquals(List.of(), queue.expire(now));
    }
  }

  @Test
  void onlyNewHandshakesExpire() {
    addNew(0, "a", "b");
    queue.addBegun("x");
    addNew(1, "c");

    assertEquals(List.of(), queue.expire(MAX_WAIT_NANOS));
    assertEquals(List.of("a", "b"), queue.expire(MAX_WAIT_NANOS + 1));
    assertEquals(List.of("x", "c"), takeAll(MAX_WAIT_NANOS + 1));
  }

  /**
   * A handshake takes 5 ms of the thread, and its client needs 20 ms more. The clients come within
   * {@code spreadMs}, and retry at once after their timeout.
   */
  @ParameterizedTest
  @CsvSource({
    "1000, 500,  0,    true",
    "1000, 500,  500,  true",
    "4000, 2000, 0,    true",
    "4000, 2000, 2000, true",
    "4000, 2000, 2000, false"
  })
  void aStormOfRetriesWastesFewHandshakes(
      int clients, long timeoutMs, long spreadMs, boolean closeIsSeen) {
    long needed = clients * Storm.STEP;

    long taken = new Storm(timeoutMs * MS, closeIsSeen).timeUntilAllAreIn(clients, spreadMs * MS);

    assertTrue(taken < 1.2 * needed, taken / MS + " ms for " + needed / MS + " ms of handshakes");
  }

  private static final class Storm {
    static final long STEP = 5 * MS;
    private static final long REST = 20 * MS;

    private static final class Attempt {
      final long since;
      boolean isIn;

      Attempt(long since) {
        this.since = since;
      }
    }

    private final HandshakeQueue<Attempt> queue = new HandshakeQueue<>();
    private final Deque<Attempt> attempts = new ArrayDeque<>();
    private final long timeout;
    private final boolean closeIsSeen;
    private long now;

    Storm(long timeout, boolean closeIsSeen) {
      this.timeout = timeout;
      this.closeIsSeen = closeIsSeen;
    }

    /** Gives up at ten times the time of the handshakes. */
    long timeUntilAllAreIn(int clients, long spread) {
      int arrived = 0;
      for (int in = 0; in < clients && now < 10 * clients * STEP; now += STEP) {
        for (; arrived < clients && arrived * spread / clients <= now; arrived++) {
          connect();
        }
        retry();
        queue.expire(now);
        Optional<Attempt> served = queue.next(now);
        served.ifPresent(attempt -> queue.ended());
        if (served.isPresent() && now + STEP + REST < served.get().since + timeout) {
          served.get().isIn = true;
          in++;
        }
      }
      return now;
    }

    private void connect() {
      attempts.add(new Attempt(now));
      queue.addNew(attempts.getLast(), now);
    }

    private void retry() {
      while (!attempts.isEmpty() && attempts.element().since + timeout <= now) {
        Attempt oldest = attempts.remove();
        if (!oldest.isIn) {
          if (closeIsSeen) {
            queue.abandon(oldest);
          }
          connect();
        }
      }
    }
  }

  private void addNew(long now, String... steps) {
    Stream.of(steps).forEach(step -> queue.addNew(step, now));
  }

  private List<String> takeAll(long now) {
    return Stream.generate(() -> queue.next(now))
        .takeWhile(Optional::isPresent)
        .map(Optional::orElseThrow)
        .toList();
  }
}
