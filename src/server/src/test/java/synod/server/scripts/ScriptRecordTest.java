package synod.server.scripts;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import synod.server.scripts.ScriptRecord.Measured;
import synod.store.log.ScriptGrant;

final class ScriptRecordTest {
  private static final Measured SMALL = measured(1_000_000, 0);
  private static final Measured LARGE = measured(9_000_000, 0);

  private long now;
  private final ScriptRecord script = new ScriptRecord();

  private static ScriptRecord.Caller caller(int database) {
    return new ScriptRecord.Caller(Optional.empty(), database);
  }

  private static Measured measured(long work, long since) {
    return new Measured(ScriptGrant.of(2 * work, 0), work, since);
  }

  @Test
  void aCallerKeepsItsLargestGrant() {
    script.keepGrant(caller(1), SMALL, now);
    script.keepGrant(caller(1), LARGE, now);
    script.keepGrant(caller(1), SMALL, now);

    assertEquals(Optional.of(LARGE), script.takeGrant(caller(1), now));
    assertEquals(Optional.empty(), script.takeGrant(caller(1), now));
  }

  @Test
  void anExpiredGrantIsNeitherTakenNorPreferred() {
    script.keepGrant(caller(1), LARGE, now);
    script.keepGrant(caller(2), LARGE, now);
    now += ScriptRecord.GRANT_LIFETIME.toNanos();
    Measured fresh = measured(SMALL.work(), now);
    script.keepGrant(caller(2), fresh, now);

    assertEquals(Optional.empty(), script.takeGrant(caller(1), now));
    assertEquals(Optional.of(fresh), script.takeGrant(caller(2), now));
  }

  @Test
  void theOldestGrantIsDroppedAtTheBound() {
    for (int database = 0; database <= ScriptRecord.MAX_GRANTS; database++) {
      script.keepGrant(caller(database), SMALL, now);
    }

    assertEquals(Optional.empty(), script.takeGrant(caller(0), now));
    assertEquals(Optional.of(SMALL), script.takeGrant(caller(1), now));
  }
}
