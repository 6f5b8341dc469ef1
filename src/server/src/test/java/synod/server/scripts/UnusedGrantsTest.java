package synod.server.scripts;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import synod.server.scripts.UnusedGrants.Measured;
import synod.store.log.ScriptGrant;

final class UnusedGrantsTest {
  private static final Measured SMALL = measured(1_000_000, 0);
  private static final Measured LARGE = measured(9_000_000, 0);

  private long now;
  private final UnusedGrants grants = new UnusedGrants(() -> now);

  private static UnusedGrants.Owner owner(int kind) {
    return new UnusedGrants.Owner(kind, Optional.empty(), 0);
  }

  private static Measured measured(long work, long since) {
    return new Measured(ScriptGrant.of(2 * work, 0), work, since);
  }

  @Test
  void anOwnerKeepsItsLargestGrant() {
    grants.keep(owner(1), SMALL);
    grants.keep(owner(1), LARGE);
    grants.keep(owner(1), SMALL);

    assertEquals(Optional.of(LARGE), grants.take(owner(1)));
    assertEquals(Optional.empty(), grants.take(owner(1)));
  }

  @Test
  void anExpiredGrantIsNeitherTakenNorPreferred() {
    grants.keep(owner(1), LARGE);
    grants.keep(owner(2), LARGE);
    now += UnusedGrants.LIFETIME.toNanos();
    Measured fresh = measured(SMALL.work(), now);
    grants.keep(owner(2), fresh);

    assertEquals(Optional.empty(), grants.take(owner(1)));
    assertEquals(Optional.of(fresh), grants.take(owner(2)));
  }

  @Test
  void theOldestGrantIsDroppedAtTheBound() {
    for (int kind = 0; kind <= UnusedGrants.MAX_GRANTS; kind++) {
      grants.keep(owner(kind), SMALL);
    }

    assertEquals(Optional.empty(), grants.take(owner(0)));
    assertEquals(Optional.of(SMALL), grants.take(owner(1)));
  }
}
