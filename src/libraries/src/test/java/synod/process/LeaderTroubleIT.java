package synod.process;

import static org.junit.jupiter.api.Assertions.assertAll;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * The locks of several libraries and Synod's Java client are in use at all replicas. One of these
 * leads when it is killed, paused for longer than a lock lasts, and cut off.
 */
@Tag("full")
@ExtendWith(SharedCluster.class)
final class LeaderTroubleIT {
  private static final int VICTIM = 1;

  @Test
  void noLockIsHeldTwiceAndNothingIsLostOrDoneTwice(Processes processes) {
    LibraryLocks libraries = new LibraryLocks(processes, VICTIM);
    JavaClients javaClients = new JavaClients(processes, VICTIM);
    try {
      libraries.start();
      javaClients.start();

      new LeaderTrouble(processes, VICTIM, List.of(libraries, javaClients)).make();

      assertAll(libraries::assertNoLockWasHeldTwice, javaClients::assertNothingWasLostOrDoneTwice);
    } finally {
      javaClients.stop();
      libraries.stop();
    }
  }
}
