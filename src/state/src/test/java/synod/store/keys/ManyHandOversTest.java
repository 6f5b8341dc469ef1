package synod.store.keys;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.store.StateMachineFixture.command;
import static synod.store.StateMachineFixture.shown;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import synod.base.Level;
import synod.paxos.ReplicaId;
import synod.store.StateMachineFixture;
import synod.store.log.Command;

/** One command releases many locks, each of which has a waiter. */
class ManyHandOversTest {
  private final StateMachineFixture state = new StateMachineFixture();

  @AfterEach
  void theSummaryAgreesWithTheRecords() {
    assertTrue(state.machine().audit().isConsistent(), () -> state.machine().audit().toString());
  }

  /** Returns the names of the locks. */
  private String queue(int level, int locks, String waiter) {
    List<String> names = IntStream.range(0, locks).mapToObj(i -> "k" + i).toList();
    for (String name : names) {
      state.applyAt(
          level,
          command("synod lock " + name + " ann px 9000"),
          StateMachineFixture.arguments("synod", "lock", name, waiter, "px", "9000", "wait"));
    }
    return String.join(" ", names);
  }

  @Test
  void allAreHandedOverBeforeTheNextCommand() {
    String names = queue(Level.NEWEST, 2500, "bob");

    state.apply(command("del " + names), command("set k2499 stranger nx"));

    assertEquals(0, state.machine().lockWaiters());
    assertEquals("bob 9000", state.describe("k2499"));
  }

  @Test
  void level10LeavesSomeToTheirWaiters() {
    int level = Level.ALL_HAND_OVERS - 1;

    state.applyAt(level, command("del " + queue(level, 2500, "bob")));

    assertTrue(state.machine().lockWaiters() > 0);
    assertFalse(state.machine().hasBacklog());
  }

  private void releaseMoreThanASlotHasMemoryFor() {
    String names = queue(Level.NEWEST, 240, "b".repeat(90_000));
    state.apply(
        new Command.Announce(new ReplicaId(1), new Command.Capacity(30 << 20, 64 << 20, 1 << 20)));
    assertEquals("240", shown(state.call("del " + names)));
    assertTrue(state.machine().lockWaiters() > 0);
    theSummaryAgreesWithTheRecords();
  }

  @Test
  @Tag("slow")
  void laterSlotsHandOverTheRestAlsoAfterARestart() {
    releaseMoreThanASlotHasMemoryFor();

    state.reopen();
    for (int slots = 0; slots < 10 && state.machine().hasBacklog(); slots++) {
      state.noOp();
    }

    assertEquals("240", shown(state.call("dbsize")));
    assertFalse(state.machine().hasBacklog());
  }

  @Test
  @Tag("slow")
  void theBacklogEndsIfTheWaitersHaveExpired() {
    releaseMoreThanASlotHasMemoryFor();

    state.advance(9001);
    for (int slots = 0; slots < 10; slots++) {
      state.noOp();
    }

    assertEquals("0", shown(state.call("dbsize")));
    assertFalse(state.machine().hasBacklog());
  }
}
