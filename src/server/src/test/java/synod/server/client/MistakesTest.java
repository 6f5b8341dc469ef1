package synod.server.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.logging.Logger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import synod.client.Access;
import synod.client.NotDoneException;
import synod.client.SynodClient;

/** The mistakes of the first minute. */
final class MistakesTest extends ClientFixture {
  @Test
  void takesSeveralAddressesInOneText() {
    String both = "localhost:" + server.port() + ", 127.0.0.1:" + server.port();
    try (SynodClient own = SynodClient.connect(both)) {
      assertEquals(1, own.increment("n", 1).join());
    }
  }

  @Test
  @Tag("full")
  void aWrongPasswordEndsAWaitAndIsNamed() {
    SynodClient own = connect(settings().withAccess(Access.OPEN.withLogin("ann", "wrong")));

    String text =
        assertThrows(NotDoneException.class, own.fencedLock("l", HOUR)::lock).getMessage();

    assertTrue(text.contains("WRONGPASS"), text);
  }

  @Test
  void warnsOfALockWhoseKeyNeverExpires() throws InterruptedException {
    Logger log = Logger.getLogger("synod.client");
    log.setFilter(line -> !events.add(line.getMessage()));
    try {
      client.put("data", "no lock").join();

      client.lock("data", HOUR).acquire();

      expect("The client waits for the lock data, but that key never expires");
    } finally {
      log.setFilter(null);
    }
  }

  @Test
  void nullIsNoName() {
    assertThrows(NullPointerException.class, () -> client.semaphore(null, 1, HOUR));
    assertThrows(NullPointerException.class, () -> client.lock(null, HOUR));
    assertThrows(NullPointerException.class, () -> client.get(null));
  }
}
