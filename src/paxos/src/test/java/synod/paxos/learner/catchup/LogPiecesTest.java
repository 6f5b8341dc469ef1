package synod.paxos.learner.catchup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static synod.paxos.Probe.batch;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import synod.paxos.Batch;
import synod.paxos.Message;
import synod.paxos.Probe;
import synod.paxos.Quorums;
import synod.paxos.learner.Learner;

/** The size of the pieces in which a replica fetches the log, and the answers to its repeats. */
class LogPiecesTest {
  private static final int WINDOW = 8;
  private static final int FETCH_MS = 1000;
  private static final int TICK_MS = 50;
  private static final Batch PAGE = ofSize(LogPieces.PAGE_BYTES);
  private static final Learner.Settings SETTINGS =
      new Learner.Settings(
          Probe.replicas(3), Quorums.majority(3), WINDOW, FETCH_MS, Learner.Settings.Retain.ALL);

  private final TestLearner ahead = new TestLearner(1, SETTINGS);
  private final TestLearner behind = new TestLearner(2, SETTINGS);

  private static Batch ofSize(int bytes) {
    return batch("x".repeat(bytes - batch("").size()));
  }

  private void write(int slots, Batch batch) {
    Collections.nCopies(slots, batch).forEach(ahead::apply);
  }

  private Message.Learned fetch(long first) {
    ahead.hear(behind, new Message.Fetch(first));
    return ahead.probe.last(Message.Learned.class).orElseThrow();
  }

  /** Fetches the next piece, which takes so long to arrive. Returns the number of its slots. */
  private int roundTrip(long ms) {
    Message.Learned piece = fetch(behind.machine.applied() + 1);
    ahead.pass(ms);
    behind.hear(ahead, piece);
    return piece.batches().size();
  }

  private List<Integer> roundTrips(int count, long ms) {
    return IntStream.range(0, count).mapToObj(trip -> roundTrip(ms)).toList();
  }

  /** Repeats the next fetch at each tick. Returns the ms until a repeat is answered. */
  private long msUntilRepeatIsAnswered() {
    Message.Fetch fetch = new Message.Fetch(behind.machine.applied() + 1);
    fetch(fetch.from());
    long ms = 0;
    do {
      ms += TICK_MS;
      ahead.pass(TICK_MS);
      ahead.hear(behind, fetch);
    } while (ahead.probe.only(Message.Learned.class).isEmpty() && ms < 10 * FETCH_MS);
    return ms;
  }

  // ---------------------------------------------------------------- sizes

  /** In each round trip, the leader fills its window: with 8 slots, or with 2 MiB and one slot. */
  @ParameterizedTest
  @CsvSource({"64000, 8", "143000, 8", "1000000, 3"})
  void aReplicaCatchesUpWhileTheLeaderWritesAtFullSpeed(int bytes, int slotsPerRoundTrip) {
    Batch batch = ofSize(bytes);
    write(50, batch);

    for (int trip = 0; trip < 100; trip++) {
      write(slotsPerRoundTrip, batch);
      roundTrip(TICK_MS);
    }

    assertEquals(ahead.machine.applied(), behind.machine.applied());
  }

  @Test
  void piecesDoubleUpToTheirBound() {
    write(100, ofSize(LogPieces.MAX_BYTES / 16));

    assertEquals(List.of(1, 1, 2, 4, 8, 16, 16), roundTrips(7, TICK_MS));
  }

  @Test
  void aLargePieceHoldsTheAppliedBatchesInTheirOrder() {
    IntStream.range(0, 40).forEach(slot -> ahead.apply(ofSize(50_000 + slot)));

    assertEquals(List.of(2, 4, 8, 20, 6), roundTrips(5, TICK_MS));
    assertEquals(ahead.machine.batches(), behind.machine.batches());
  }

  @Test
  void aPieceOfManySmallBatchesStaysOnePage() {
    int perPage = LogPieces.WINDOWS * WINDOW;
    write(4 * perPage, ofSize(LogPieces.PAGE_BYTES / perPage));

    assertEquals(Collections.nCopies(4, perPage), roundTrips(4, TICK_MS));
  }

  @Test
  void aBatchBeyondTheBoundTravelsAlone() {
    write(4, PAGE);
    write(1, ofSize(LogPieces.MAX_BYTES + 1));
    write(1, PAGE);

    assertEquals(List.of(1, 2, 1, 1, 1), roundTrips(5, TICK_MS));
  }

  @Test
  void onASlowLinkAPieceDelaysHeartbeatsByHalfOfTheirTimeoutAtMost() {
    int msPerPage = FETCH_MS / 10;
    write(100, PAGE);

    List<Integer> pages = new ArrayList<>();
    for (int trip = 0; trip < 6; trip++) {
      pages.add(roundTrip(0));
      ahead.pass((long) msPerPage * pages.get(trip));
    }

    assertEquals(List.of(1, 2, 4, 5, 5, 5), pages);
  }

  // ---------------------------------------------------------------- repeats

  @Test
  void aRepeatedFetchGetsOnePage() {
    write(100, PAGE);
    roundTrips(3, TICK_MS);
    long next = behind.machine.applied() + 1;

    assertEquals(8, fetch(next).batches().size());
    ahead.pass(FETCH_MS);
    assertEquals(1, fetch(next).batches().size());
  }

  /** A lost piece is soon replaced on a fast link, and a slow link gets no copies. */
  @ParameterizedTest
  @CsvSource({"0, 100", "50, 250", "200, 700", "900, 1000"})
  void repeatsAreIgnoredForAFewTimesAsLongAsTheLastPieceTook(long lastMs, long ignoredMs) {
    write(100, PAGE);
    roundTrip(lastMs);

    assertEquals(ignoredMs, msUntilRepeatIsAnswered());
  }

  @Test
  void aSmallBatchBeforeALargeOneMakesAFullPiece() {
    write(1, batch("a"));
    write(1, PAGE);

    assertEquals(1, roundTrip(TICK_MS));
    assertEquals(250, msUntilRepeatIsAnswered());
  }

  @Test
  void eachRepeatIsAnsweredWhileThePeerLacksLittle() {
    write(5, batch("a"));
    roundTrip(200);
    write(5, batch("b"));

    assertEquals(TICK_MS, msUntilRepeatIsAnswered());
  }
}
