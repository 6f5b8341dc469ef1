package synod.replica.resources;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import synod.base.Level;
import synod.store.StateMachineFixture;
import synod.store.log.Command;
import synod.store.log.Command.SpacePressure;
import synod.store.log.Outcome.Cause;
import synod.store.log.Outcome.NotDone;

class OldMemoryLimitTest {
  private static final Command PUT = Command.Call.of("set", "k", "v".repeat(1000));

  private final StateMachineFixture state = new StateMachineFixture();
  private long limit;
  private final OldMemoryLimit old = new OldMemoryLimit(state.machine(), () -> limit);

  @Test
  void aFullStoreOfAnOldLevelTakesOnlyCommandsThatAddNoData() {
    state.applyAt(Level.APPLIED_LIMITS - 1, PUT);
    limit = state.machine().footprint();
    assertEquals(Optional.empty(), old.refusal(PUT));

    limit--;

    assertEquals(Optional.of(Cause.NO_MEMORY), old.refusal(PUT).map(NotDone::cause));
    assertEquals(Optional.empty(), old.refusal(Command.Call.of("del", "k")));
    assertEquals(SpacePressure.RESERVE, old.pressure());
  }

  @Test
  void aLaterLevelLeavesTheLimitToTheLog() {
    state.applyAt(Level.APPLIED_LIMITS, PUT);

    assertEquals(Optional.empty(), old.refusal(PUT));
    assertEquals(SpacePressure.FREE, old.pressure());
  }
}
