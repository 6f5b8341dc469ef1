package synod.store.keys;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import synod.store.StateMachineFixture;
import synod.store.StateRepair;
import synod.store.log.Command.OfClients;
import synod.store.tables.RestoreOffset;

/** An operator pauses the writes, makes a backup, and restores it elsewhere. */
class RestoredPauseTest {
  private final StateMachineFixture state = new StateMachineFixture();

  private Optional<ClientOrders.Pause> pause() {
    return new ClientOrders(state.machine()::setting).pauseAt(state.machine().time());
  }

  @Test
  void aRestoredStoreIsNotPaused() {
    state.applyOne(new OfClients.Pause(3_600_000, true, true));
    assertTrue(pause().isPresent());

    StateRepair.startEpoch(new RestoreOffset(1), state.store.tables());
    state.reopen();

    assertEquals(Optional.empty(), pause());
    assertTrue(state.machine().audit().isUsable());
  }
}
