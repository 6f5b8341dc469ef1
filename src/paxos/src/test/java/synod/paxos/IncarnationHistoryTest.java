package synod.paxos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import synod.base.Invariant;

class IncarnationHistoryTest {
  private static Incarnation incarnation(long incarnation) {
    return new Incarnation(11, incarnation);
  }

  private static List<Long> followed(IncarnationHistory history, int directory) {
    return LongStream.rangeClosed(1, 12)
        .filter(incarnation -> history.follows(new Incarnation(directory, incarnation)))
        .boxed()
        .toList();
  }

  @Test
  void aFirstIncarnationFollowsItself() {
    IncarnationHistory first = IncarnationHistory.of(incarnation(5));

    assertEquals(List.of(5L), followed(first, 11));
    assertEquals(List.of(), followed(first, 12));
  }

  @Test
  void followsItselfThoseItTellsAndAllBeforeThem() {
    IncarnationHistory history = new IncarnationHistory(List.of(4L, 6L, 7L), incarnation(9));

    assertEquals(List.of(1L, 2L, 3L, 4L, 6L, 7L, 9L), followed(history, 11));
    assertEquals(List.of(), followed(history, 12));
  }

  @Test
  void tellsAllIncarnationsOfTheDirectory() {
    IncarnationHistory fourth = IncarnationHistory.of(incarnation(3)).next(5).next(8).next(9);

    assertEquals(new IncarnationHistory(List.of(3L, 5L, 8L), incarnation(9)), fourth);
  }

  /**
   * A copy that was put back began on the same incarnation as the process that the others have met.
   */
  @Test
  void anOldCopyFollowsNoIncarnationOfTheOtherHowEverOftenItStarts() {
    IncarnationHistory stopped = new IncarnationHistory(List.of(4L), incarnation(6));
    IncarnationHistory met = stopped.next(8);
    IncarnationHistory old = stopped.next(9);

    for (long incarnation = 10; incarnation < 20; incarnation++) {
      assertFalse(old.follows(met.latest()), old::toString);
      assertFalse(met.follows(old.latest()), old::toString);
      assertTrue(old.follows(stopped.latest()), old::toString);
      assertTrue(old.follows(incarnation(3)), old::toString);
      old = old.next(incarnation);
    }
  }

  /** Incarnations are drawn by chance: that of the later process may be the lower one. */
  @Test
  void anOldCopyWithALowerIncarnationIsNoEarlierIncarnation() {
    IncarnationHistory stopped = new IncarnationHistory(List.of(4L), incarnation(6));

    assertFalse(stopped.next(20).next(21).follows(stopped.next(8).latest()));
  }

  @Test
  void ofTooManyTheOldestAreDroppedAndFollowedAllTheSame() {
    IncarnationHistory history = IncarnationHistory.of(incarnation(100));
    long last = 200 + IncarnationHistory.MAX;
    for (long incarnation = 200; incarnation <= last; incarnation++) {
      history = history.next(incarnation);
    }

    assertEquals(IncarnationHistory.MAX, history.earlier().size());
    assertEquals(200, history.earlier().get(0));
    assertTrue(history.follows(incarnation(100)));
    assertTrue(history.follows(incarnation(200)));
    assertTrue(history.follows(incarnation(last)));
    assertFalse(history.follows(incarnation(last + 1)));
  }

  @Test
  void incarnationsRise() {
    assertThrows(
        Invariant.Violation.class, () -> new IncarnationHistory(List.of(4L, 4L), incarnation(9)));
    assertThrows(
        Invariant.Violation.class, () -> new IncarnationHistory(List.of(5L, 4L), incarnation(9)));
    assertThrows(
        Invariant.Violation.class, () -> new IncarnationHistory(List.of(0L, 4L), incarnation(9)));
    assertThrows(
        Invariant.Violation.class, () -> new IncarnationHistory(List.of(4L, 9L), incarnation(9)));
    assertThrows(Invariant.Violation.class, () -> IncarnationHistory.of(incarnation(9)).next(9));
  }
}
