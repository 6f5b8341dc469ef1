package synod.store.events;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.store.StateMachineFixture.put;
import static synod.store.StateMachineFixture.putFor;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import synod.store.KvStateMachine;
import synod.store.StateMachineFixture;
import synod.store.events.ChangeHistory.Page;
import synod.store.events.ChangeHistory.Place;
import synod.store.events.SlotEvents.KeyChange;
import synod.store.log.Command;

/** What clients can learn about the changes of keys. */
class ChangeHistoryTest {
  private final StateMachineFixture state = new StateMachineFixture();
  private final long start = state.machine().changes().next();

  private String from(long version) {
    ChangeHistory changes = state.machine().changes();
    StringBuilder all = new StringBuilder();
    Optional<Page> page = changes.read(Place.of(version), key -> true);
    while (page.isPresent()) {
      page.get().changes().forEach(change -> all.append(text(change)));
      if (page.get().isLast()) {
        return all.toString();
      }
      page = changes.read(page.get().next(), key -> true);
    }
    return "unknown";
  }

  private static String text(KeyChange change) {
    return change.event()
        + " "
        + change.key()
        + change.value().map(value -> "=" + value).orElse("")
        + "; ";
  }

  @Test
  void aReadFindsItsFirstChangeWithoutVisitingAllBefore() {
    for (int i = 0; i < 200; i++) {
      state.apply(put("a", "x".repeat(500)));
    }
    long version = state.machine().changes().next();
    state.apply(put("b", "1"));
    List<Object> visited = new ArrayList<>();

    Page page = state.machine().changes().read(Place.of(version), visited::add).orElseThrow();

    assertEquals(1, page.changes().size());
    assertTrue(visited.size() < 20, visited.size() + " visits");
  }

  @Test
  void aPageTellsWhetherItEndsWithinASlot() {
    String large = "x".repeat(150_000);
    state.apply(put("a", large), put("b", large), put("c", large), put("d", large));
    state.apply(put("e", "1"));
    List<Page.End> ends = new ArrayList<>();

    for (Place place = Place.of(start); !ends.contains(Page.End.HISTORY); ) {
      Page page = state.machine().changes().read(place, key -> true).orElseThrow();
      ends.add(page.end());
      place = page.next();
    }

    assertEquals(List.of(Page.End.COMMAND, Page.End.SLOT, Page.End.HISTORY), ends);
  }

  @Test
  void everyChangeIsThereInTheOrderOfTheLog() {
    List<KeyChange> heard = new ArrayList<>();
    state
        .machine()
        .follow(
            new KvStateMachine.ApplyListener() {
              @Override
              public void applied(SlotEvents events) {
                heard.addAll(events.changes());
              }

              @Override
              public void skipped() {}
            });
    state.apply(put("a", "1"), put("a", "2"), Command.Call.of("del", "a"));
    state.apply(putFor("b", "1", 10), Command.Call.of("del", "none"));
    state.advance(20).noOp();
    state.call("hset h f v");
    state.call("flushall");

    String expected = "set a=1; set a=2; del a; set b=1; expired b; hset h; flushdb ; ";
    assertEquals(expected, from(start));
    assertEquals(
        expected, heard.stream().map(ChangeHistoryTest::text).collect(Collectors.joining()));
    assertEquals("", from(state.machine().changes().next()));
    assertEquals("flushdb ; ", from(heard.getLast().version()));
  }

  @Test
  void theLastChangeOfACommandCounts() {
    state.call("eval redis.call('set','a',1)redis.call('set','b',1)redis.call('set','a',2) 0");

    assertEquals("set b=1; set a=2; ", from(start));
  }

  @Test
  void aPageHasAllChangesOfACommandOrNone() {
    Place place = Place.of(start);
    for (int i = 0; i < 40; i++) {
      state.call("mset a" + i + " " + "x".repeat(9000) + " b" + i + " " + "x".repeat(9000));
    }
    int changes = 0;
    for (int pages = 1; ; pages++) {
      Page page = state.machine().changes().read(place, key -> true).orElseThrow();
      assertEquals(0, page.changes().size() % 2);
      changes += page.changes().size();
      place = page.next();
      if (page.isLast()) {
        assertEquals(80, changes);
        assertTrue(pages > 2);
        return;
      }
    }
  }

  /** The history holds 16 MiB, so the last of these changes stand in arrays that it reuses. */
  @Test
  void laterChangesOverwriteNoneThatIsStillKnown() {
    String value = "x".repeat(50_000);
    for (int i = 0; i < 400; i++) {
      state.apply(put("old", value));
    }
    long known = state.machine().changes().next();
    StringBuilder expected = new StringBuilder();

    for (int i = 0; i < 100; i++) {
      state.apply(put("key" + i, value));
      expected.append("set key").append(i).append("=50000 bytes; ");
    }

    assertEquals(expected.toString(), from(known));
  }

  @Test
  void changesThatAreNoLongerKnownAreReportedAsSuch() {
    state.apply(put("a", "1"));
    assertEquals("set a=1; ", from(start));
    for (int i = 0; i < 400; i++) {
      state.apply(put("big", "x".repeat(50_000)));
    }

    assertEquals("unknown", from(start));
    long known = state.machine().changes().next() - 100;
    assertTrue(from(known).startsWith("set big="));

    state.reopen();
    assertEquals("unknown", from(known));
    assertEquals("", from(state.machine().changes().next()));
  }

  @Test
  void longStringsBetweenShortChangesCostNoMoreThanTheirBytes() {
    state.machine().changes().limitTo(2 << 20);
    StringBuilder expected = new StringBuilder();
    for (int i = 1; i <= 80; i++) {
      String value = Integer.toString(i % 10).repeat(20_000);
      state.apply(Command.Call.of("set", "long", value), Command.Call.of("incr", "n"));
      expected.append("set long=20000 bytes; incrby n=").append(i).append("; ");
    }

    assertEquals(expected.toString(), from(start));
    for (int i = 0; i < 30; i++) {
      state.apply(put("long", "x".repeat(20_000)));
    }
    assertEquals("unknown", from(start));
  }
}
