package synod.tools.diagram;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import synod.diagnostics.Entry;
import synod.diagnostics.Fact;
import synod.diagnostics.MessageSummary;

class FoldsTest {
  private static final String BALLOT = "7.1";

  private final List<Entry> shown = new ArrayList<>();
  private int ids;

  private void write(int replica, Fact fact) {
    shown.add(new Entry(replica, shown.size(), shown.size(), fact));
  }

  private static MessageSummary said(String kind, String ballot, long slot) {
    return new MessageSummary(kind, "proposer", "acceptor", ballot, slot, kind);
  }

  private void send(int from, int to, MessageSummary said) {
    String id = "m" + ids++;
    write(from, new Fact.Sent(id, to, said));
    write(to, new Fact.Received(id, from, said));
  }

  private void happens(int replica, String name, long slot) {
    write(replica, new Fact.Happened("learner", name, BALLOT, slot, name));
  }

  /** Replica 1 asks 2 and another, which answer in this order: 11 entries. */
  private void exchange(long slot, String ballot, int... answering) {
    for (int acceptor : answering) {
      send(1, acceptor, said("accept", ballot, slot));
    }
    for (int acceptor : answering) {
      write(acceptor, new Fact.Synced("acceptor", 80));
      send(acceptor, 1, said("accepted", ballot, slot));
    }
    happens(1, "SlotChosen", slot);
  }

  private void exchanges(long from, long to) {
    for (long slot = from; slot <= to; slot++) {
      exchange(slot, BALLOT, 2, 3);
    }
  }

  private List<Folds.Fold> found() {
    Folds folds = Folds.of(shown);
    return IntStream.range(0, shown.size())
        .mapToObj(folds::after)
        .flatMap(Optional::stream)
        .toList();
  }

  private List<Entry> left() {
    Folds folds = Folds.of(shown);
    return IntStream.range(0, shown.size())
        .filter(place -> !folds.leavesOut(place))
        .mapToObj(shown::get)
        .toList();
  }

  @Test
  void keepsTheFirstExchangeAndCountsTheOthers() {
    exchanges(12, 20);

    assertEquals(List.of(new Folds.Fold(13, 20, 32)), found());
    assertEquals(new Folds.Fold(13, 20, 32), Folds.of(shown).after(10).orElseThrow());
    assertEquals(shown.subList(0, 11), left());
  }

  @Test
  void doesNotFoldFewerThanThreeExchanges() {
    exchanges(1, 3);

    assertEquals(List.of(), found());

    exchange(4, BALLOT, 2, 3);
    assertEquals(List.of(new Folds.Fold(2, 4, 12)), found());
  }

  @Test
  void ignoresTheOrderOfTheAnswers() {
    for (long slot = 1; slot <= 8; slot += 2) {
      exchange(slot, BALLOT, 2, 3);
      exchange(slot + 1, BALLOT, 3, 2);
    }

    assertEquals(List.of(new Folds.Fold(2, 8, 28)), found());
  }

  @Test
  void exchangesWithOtherAcceptorsOrBallotsDiffer() {
    exchanges(1, 4);
    exchange(5, BALLOT, 2, 4);
    exchanges(6, 9);
    exchange(10, "8.1", 2, 3);

    assertEquals(List.of(new Folds.Fold(2, 4, 12), new Folds.Fold(7, 9, 12)), found());
  }

  @Test
  void anExchangeWithAnotherEndDiffers() {
    exchanges(1, 4);
    shown.removeLast();

    assertEquals(List.of(), found());
  }

  @Test
  void aGapBetweenSlotsEndsARun() {
    exchanges(1, 3);
    exchanges(5, 7);

    assertEquals(List.of(), found());
  }

  @Test
  void anotherEventEndsARunAndIsKept() {
    exchanges(1, 4);
    happens(3, "RoleCrashed", 0);
    exchanges(5, 8);
    send(2, 3, said("busy", BALLOT, 0));
    exchanges(9, 12);

    assertEquals(List.of(2L, 6L, 10L), found().stream().map(Folds.Fold::from).toList());
    assertEquals(3 * 11 + 3, left().size());
  }

  @Test
  void leavesOutOtherMessagesOnlyWithBothEnds() {
    exchanges(1, 2);
    send(3, 1, said("submit", "", 0));
    write(3, new Fact.Sent("lone", 1, said("submit", "", 0)));
    happens(2, "Applied", 1);
    exchanges(3, 6);

    assertEquals(List.of(new Folds.Fold(2, 6, 21)), found());
    assertEquals(11 + 2, left().size());
  }

  @Test
  void foldsExchangesWithTheSameLostMessages() {
    for (long slot = 1; slot <= 10; slot++) {
      int dead = slot <= 5 ? 4 : 5;
      exchange(slot, BALLOT, 2, 3);
      write(1, new Fact.Sent("x" + slot, dead, said("accept", BALLOT, slot)));
      write(1, new Fact.Lost("x" + slot, dead, said("accept", BALLOT, slot)));
    }

    assertEquals(List.of(new Folds.Fold(2, 5, 20), new Folds.Fold(7, 10, 20)), found());
  }

  @Test
  void foldsExchangesWithTheSameDroppedMessages() {
    for (long slot = 1; slot <= 10; slot++) {
      exchange(slot, BALLOT, 2, 3);
      write(1, new Fact.Sent("x" + slot, 4, said("accept", BALLOT, slot)));
      if (slot > 5) {
        write(4, new Fact.Dropped("x" + slot, 1, said("accept", BALLOT, slot)));
      }
    }

    assertEquals(List.of(new Folds.Fold(2, 5, 20), new Folds.Fold(7, 10, 20)), found());
  }

  @Test
  void aDroppedCommandEndsARunAndIsKept() {
    exchanges(1, 2);
    write(3, new Fact.Sent("x", 1, said("submit", "", 0)));
    write(1, new Fact.Dropped("x", 3, said("submit", "", 0)));
    exchanges(3, 4);

    assertEquals(List.of(), found());
  }

  /** As where several slots are open at once, and the first of them is answered last. */
  @Test
  void foldsExchangesThatOverlap() {
    for (long slot = 1; slot <= 5; slot++) {
      send(1, 2, said("accept", BALLOT, slot));
    }
    for (long slot = 5; slot >= 1; slot--) {
      send(2, 1, said("accepted", BALLOT, slot));
    }

    assertEquals(List.of(new Folds.Fold(2, 5, 8)), found());
    assertEquals(4, left().size());
  }

  @Test
  void foldsExchangesWhoseOrderIsNotThatOfTheirSlots() {
    for (long slot = 5; slot >= 1; slot--) {
      exchange(slot, BALLOT, 2, 3);
    }

    assertEquals(List.of(new Folds.Fold(2, 5, 16)), found());
  }

  @Test
  void hidesNoEventBetweenSuchExchanges() {
    for (long slot = 5; slot >= 1; slot--) {
      exchange(slot, BALLOT, 2, 3);
      if (slot == 3) {
        happens(3, "RoleCrashed", 0);
      }
    }

    assertEquals(List.of(), found());
  }
}
