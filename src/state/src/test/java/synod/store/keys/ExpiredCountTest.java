package synod.store.keys;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import synod.store.KvStateMachine;
import synod.store.StateMachineFixture;
import synod.store.events.SlotEvents;

/** Each expired key counts once, whatever removes it. There are more than one slot removes. */
class ExpiredCountTest {
  private static final int KEYS = 1000;

  private final StateMachineFixture state = new StateMachineFixture();
  private int expired;

  @BeforeEach
  void letKeysExpire() {
    state
        .machine()
        .follow(
            new KvStateMachine.ApplyListener() {
              @Override
              public void applied(SlotEvents events) {
                expired += events.expired();
              }

              @Override
              public void skipped() {
                throw new AssertionError("no snapshot is loaded");
              }
            });
    state.call("msetex " + KEYS + pairs("k") + " px 5");
    state.advance(10);
  }

  private static String pairs(String prefix) {
    return IntStream.range(0, KEYS)
        .mapToObj(i -> " " + prefix + i + " v")
        .collect(Collectors.joining());
  }

  private void assertEachCountsOnce() {
    do {
      state.noOp();
    } while (state.machine().hasBacklog());
    assertEquals(KEYS, expired);
  }

  @Test
  void theCleanupAfterTheCommandsCounts() {
    state.call("mset" + pairs("new"));

    assertEachCountsOnce();
  }

  @ParameterizedTest
  @ValueSource(strings = {"set k999 v", "del k999", "rpush k999 v", "mset k999 v k999 w"})
  void aWriteThatPrecedesTheCleanupCounts(String write) {
    state.call(write);

    assertEachCountsOnce();
  }

  @Test
  void aWriteThatIsUndoneDoesNotCount() {
    String script = "redis.call('set', 'k999', 1) redis.call('del', 'k998') string.rep('x', 2^29)";

    String answer = state.applyOne(StateMachineFixture.arguments("eval", script, "0")).toString();

    assertTrue(answer.contains("nothing has changed"), answer);
    assertEachCountsOnce();
  }

  @Test
  void aHashThatLosesItsLastFieldDoesNotCount() {
    state.call("hsetex h px 5 fields 1 f v");
    state.advance(10);

    assertEachCountsOnce();
  }
}
