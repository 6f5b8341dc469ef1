package synod.store.keys;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import synod.commands.Reply;
import synod.store.StateMachineFixture;

class MemoryUsageTest {
  private final StateMachineFixture state = new StateMachineFixture();

  @ParameterizedTest
  @ValueSource(
      strings = {"append k ", "hset k # ", "rpush k ", "sadd k #", "zadd k 1 #", "xadd k * field "})
  void aKeyReportsWhatTheLimitCountsForIt(String request) {
    for (int i = 0; i < 100; i++) {
      state.call(request.replace("#", Integer.toString(i)) + "v".repeat(900));
    }
    state.call("expire k 1000");

    long usage = ((Reply.Int) state.call("memory usage k")).value();
    long besideKeys = state.store.tables().withoutKeys().copy().footprint();
    assertEquals(state.machine().footprint() - besideKeys, usage);
  }
}
