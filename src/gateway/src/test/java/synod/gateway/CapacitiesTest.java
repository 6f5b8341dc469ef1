package synod.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static synod.gateway.GatewayFixture.SELF;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import synod.base.Level;
import synod.store.log.Command;
import synod.store.log.Command.Capacity;
import synod.store.members.StoredCapacities;

class CapacitiesTest {
  private final GatewayFixture.Members members = new GatewayFixture.Members();
  private Capacity own = new Capacity(1_000, 2_000, 100);
  private StoredCapacities stored = StoredCapacities.NONE.with(SELF, own);
  private final Capacities capacities = new Capacities(() -> own, () -> stored);

  @Test
  void announcesAgainAfterItsCapacityOrTheStateHasChanged() {
    members.epoch =
        members.epoch.next(Level.NEWEST, members.epoch.members(), members.epoch.quorums());
    assertEquals(Optional.empty(), capacities.announcement(SELF, members));

    own = new Capacity(500, 2_000, 100);
    Optional<Command> announcement = Optional.of(new Command.Announce(SELF, own));
    assertEquals(announcement, capacities.announcement(SELF, members));

    stored = stored.with(SELF, own);
    assertEquals(Optional.empty(), capacities.announcement(SELF, members));

    stored = StoredCapacities.NONE;
    assertEquals(announcement, capacities.announcement(SELF, members));
  }
}
