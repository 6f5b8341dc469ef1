package synod.paxos.flow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class FairQueueTest {
  private long arrivals;

  private FairQueue.Place<String> add(FairQueue<String> queue, String client, long rank) {
    return queue.add(client, rank, ++arrivals);
  }

  private static List<String> takeAll(FairQueue<String> queue) {
    return Stream.generate(queue::take).limit(queue.size()).toList();
  }

  /** Keeps a stream of other clients coming, and counts the turns until this one is served. */
  private int turnsOf(String client, FairQueue<String> queue) {
    int turns = 0;
    do {
      add(queue, "other", 1);
      turns++;
    } while (turns < 1_000 && !queue.take().equals(client));
    return turns;
  }

  @Test
  void theEarliestDueTimeGoesFirstAndThenTheEarliestArrival() {
    FairQueue<String> queue = FairQueue.byTime();
    add(queue, "late", 9);
    add(queue, "a", 5);
    add(queue, "b", 5);

    assertEquals(List.of("a", "b", "late"), takeAll(queue));
  }

  @Test
  void anOverloadReversesTheOrderOfThoseThatWaitUntilItEnds() {
    FairQueue<String> queue = FairQueue.byTime();
    Stream.of("a", "b", "c", "d").forEach(client -> add(queue, client, 0));

    queue.setOverloaded(true);
    assertEquals("d", queue.take());
    queue.setOverloaded(false);

    assertEquals(List.of("a", "b", "c"), takeAll(queue));
  }

  @Test
  void clientsGetEqualSharesOfTheBytes() {
    FairQueue<String> queue = FairQueue.bySize();
    add(queue, "large", 5);

    assertEquals(5, turnsOf("large", queue));
  }

  @Test
  void neitherSizeNorOverloadStarvesAClient() {
    FairQueue<String> bySize = FairQueue.bySize();
    add(bySize, "huge", 1_000_000);
    FairQueue<String> overloaded = FairQueue.byTime();
    overloaded.setOverloaded(true);
    add(overloaded, "old", 0);

    assertEquals(16, turnsOf("huge", bySize));
    assertEquals(16, turnsOf("old", overloaded));
  }

  @Test
  void underOverloadTheOldestGetsNoTurnWhileClientsTimeOutThere() {
    FairQueue<String> queue = FairQueue.byTime();
    queue.setOverloaded(true);
    var impatient = Stream.generate(() -> add(queue, "impatient", 0)).limit(100).toList();
    add(queue, "patient", 0);

    for (FairQueue.Place<String> place : impatient) {
      queue.remove(place);
      add(queue, "new", 0);
      assertEquals("new", queue.take());
    }

    assertEquals(2 * 16 - 100 % 16, turnsOf("patient", queue));
  }

  @Test
  void aPlaceThatWasTakenRemovesNoLaterOneOfItsClient() {
    FairQueue<String> queue = FairQueue.byTime();
    FairQueue.Place<String> taken = queue.add("a", 0, 1);
    queue.take();
    queue.add("a", 0, 1);

    queue.remove(taken);

    assertEquals(List.of("a"), takeAll(queue));
  }

  @Test
  void theLongestWaitIsKnownAfterAnyRemoval() {
    FairQueue<String> queue = FairQueue.byTime();
    var places = Stream.of("a", "b", "c", "d").map(client -> add(queue, client, 0)).toList();

    queue.remove(places.get(1));
    queue.remove(places.get(3));
    queue.remove(places.get(0));
    assertEquals(Optional.of("c"), queue.oldest());
    queue.remove(places.get(2));

    assertTrue(queue.isEmpty());
  }
}
