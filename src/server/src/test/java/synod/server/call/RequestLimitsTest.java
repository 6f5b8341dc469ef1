package synod.server.call;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import synod.server.ExampleSettings;
import synod.store.log.Outcome.Cause;
import synod.store.log.Outcome.NotDone;

final class RequestLimitsTest {
  private static final int MIB = 1 << 20;

  @Test
  void aRequestTakesATenthOfTheSmallestHeapAtMost() {
    RequestLimits limits = RequestLimits.of(ExampleSettings.DEFAULTS.limits(), () -> 200 * MIB);

    assertEquals(Optional.empty(), limits.refusalOfSize(3, 17 * MIB));
    assertEquals(
        Optional.of(NotDone.of(Cause.LONG_REQUEST_FOR_HEAP, 20 * MIB)),
        limits.refusalOfSize(1_000_000, 40 * MIB));
  }
}
