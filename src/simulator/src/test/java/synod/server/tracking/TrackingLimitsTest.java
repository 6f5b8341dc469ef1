package synod.server.tracking;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.server.tracking.CacheDialogue.message;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import synod.server.ExampleSettings;
import synod.server.call.ServerSettings;
import synod.store.log.Command;
import synod.store.log.Outcome;

/** The memory for client-side caches is bounded, and no change is lost at the bounds. */
final class TrackingLimitsTest extends TrackingFixture {
  private static final int LIMIT = MIB / 4;

  @Override
  public ServerSettings.Limits limits() {
    return ExampleSettings.limits(4096, 4096, MIB, MIB, 64, 64);
  }

  private static String key(int number) {
    return number + "k".repeat(4000);
  }

  @Test
  void aFullTableInvalidatesTheOldestKeysOfTheLargestCache() {
    ask(writer, "HELLO 3; CLIENT TRACKING ON; GET small");
    ask(cache, "CLIENT TRACKING ON");
    List<String> messages = new ArrayList<>();
    for (int i = 0; i < 200; i++) {
      ask(cache, "GET " + key(i));
      messages.addAll(received(cache));
    }
    assertEquals(List.of(), received(writer));
    assertTrue(info("tracking_memory") <= LIMIT);
    int evicted = 201 - (int) info("tracking_total_items");
    assertEquals(IntStream.range(0, evicted).mapToObj(i -> message(key(i))).toList(), messages);
  }

  @Test
  @Tag("slow")
  void aSlowReaderGetsOneMessageForAllKeys() {
    ask(cache, "CLIENT TRACKING ON BCAST");
    for (int i = 0; i < 2000; i++) {
      ask(writer, "SET " + key(i) + " v");
    }
    assertTrue(info("tracking_memory") <= LIMIT);
    assertTrue(received(cache).contains(ALL));
    ask(writer, "SET k v");
    assertInvalidated("k");
  }

  @Test
  void refusesTooManyPrefixes() {
    String last = "";
    for (int i = 0; i < 20; i++) {
      last = ask(cache, "CLIENT TRACKING ON BCAST PREFIX " + key(i));
    }
    assertEquals("-ERR the clients of this replica track too many prefixes", last);
    ask(cache, "CLIENT TRACKING OFF");
    assertEquals(0, info("tracking_memory"));
  }

  @Test
  void aConnectionThatClosesDuringAWriteLeavesNothing() {
    String id = ask(cache, "CLIENT TRACKING ON NOLOOP; GET a; CLIENT ID").substring(1);
    tap.surroundNextWrite(own -> own, Command.Call.of("ping"));
    cache.call("SET", "b", "1");
    assertHeld(1);
    assertEquals(1, info("tracking_clients"));
    ask(writer, "CLIENT KILL ID " + id);
    tap.releaseAll();
    assertEquals("+OK", ask(writer, "MSET a 2 b 2"));
    assertEquals(0, info("tracking_clients"));
    assertEquals(0, info("tracking_memory"));
  }

  @Test
  void cachesLastWhileAMajorityAnswersAndThreeSecondsLonger() {
    MajorityCheck check = new MajorityCheck(tap.front());
    onLoop(() -> check.begin(0));
    assertEquals(List.of(), overdueSeconds(check, 1, 10));
    tap.hold();
    assertEquals(List.of(14, 18), overdueSeconds(check, 11, 20));
    tap.releaseAll();
    assertEquals(List.of(), overdueSeconds(check, 21, 30));
    tap.endWith(Outcome.NotDone.of(Outcome.Cause.NO_QUORUM));
    assertEquals(List.of(34), overdueSeconds(check, 31, 35));
  }

  private List<Integer> overdueSeconds(MajorityCheck check, int first, int last) {
    List<Integer> overdue = new ArrayList<>();
    for (int second : IntStream.rangeClosed(first, last).toArray()) {
      onLoop(() ->
          overdue.addAll(
              check.isOverdue(TimeUnit.SECONDS.toNanos(second)) ? List.of(second) : List.of()));
    }
    return overdue;
  }
}
