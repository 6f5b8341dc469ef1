package synod.replica.resources;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import synod.store.log.Command;
import synod.store.log.Outcome.Cause;
import synod.store.log.Outcome.NotDone;

class LargeWriteQuotaTest {
  private static final String VALUE = "x".repeat(5 << 20);
  private static final Command LARGE = Command.Call.of("set", "k", VALUE);

  private boolean isFull = true;
  private final LargeWriteQuota quota = new LargeWriteQuota(() -> isFull);

  private Optional<Cause> refusal(Command command) {
    return quota.refusal(command).map(NotDone::cause);
  }

  @Test
  void keepsAFloodOfLargeWritesOutOfTheLogOfAFullStore() {
    assertEquals(Optional.empty(), refusal(LARGE));
    assertEquals(Optional.empty(), refusal(LARGE));
    assertEquals(Optional.of(Cause.NO_MEMORY), refusal(LARGE));
    assertEquals(Optional.empty(), refusal(Command.Call.of("set", "k", "small")));
    assertEquals(Optional.empty(), refusal(Command.Call.of("srem", "k", VALUE)));

    isFull = false;
    assertEquals(Optional.empty(), refusal(LARGE));
    isFull = true;
    for (int i = 0; i < 17; i++) {
      quota.refill();
    }
    assertEquals(Optional.empty(), refusal(LARGE));
  }
}
