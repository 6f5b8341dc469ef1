package synod.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import org.junit.jupiter.api.Test;
import synod.store.StateMachineFixture;

/** The slots that a leader asks for between two of its checks. */
class CleanupDriverTest {
  private final StateMachineFixture state = new StateMachineFixture();
  private final Deque<Runnable> due = new ArrayDeque<>();
  private int requests;

  private final IdleTicker.Timer timer =
      new IdleTicker.Timer() {
        @Override
        public Runnable after(Duration delay, Runnable task) {
          due.add(task);
          return () -> due.remove(task);
        }

        @Override
        public void run(Runnable task) {
          task.run();
        }
      };

  private void hurry(Runnable slot) {
    Runnable ask =
        () -> {
          requests++;
          slot.run();
        };
    new CleanupDriver(timer, state.machine(), ask).hurry();
    while (!due.isEmpty()) {
      due.remove().run();
    }
  }

  private void deleteALongQueue() {
    state.call("rpush q" + (" " + "j".repeat(300)).repeat(5500));
    state.call("del q");
  }

  @Test
  void goesOnUntilTheItemsOfADeletedQueueAreGone() {
    deleteALongQueue();
    hurry(state::noOp);
    assertFalse(state.machine().hasBacklog());
    assertEquals(6, requests);
  }

  @Test
  void goesOnUntilKeysThatHaveExpiredTogetherAreGone() {
    state.call("eval for~i=1,1000~do~redis.call('set',i,1,'px',10)~end 0");
    state.advance(20);
    hurry(state::noOp);
    assertEquals(0, state.machine().summary().keys());
    assertEquals(4, requests);
  }

  @Test
  void asksOnceIfNothingIsChosen() {
    deleteALongQueue();
    hurry(() -> {});
    assertEquals(1, requests);
  }
}
