package synod.server.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.concurrent.CompletionException;
import java.util.logging.Logger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import synod.client.Access;
import synod.client.ErrorCode;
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
  void refusesEntriesAndBarriersBeyondTheirLimits() {
    var entry = client.ephemeral("e", new byte[64 << 10], HOUR).join();

    assertRefused("64 KiB", () -> entry.set(new byte[(64 << 10) + 1]));
    assertRefused("64 KiB", () -> client.ephemeral("e", "x".repeat(70_000), HOUR));
    assertRefused("100 ms", () -> client.ephemeral("e", "x", Duration.ZERO));
    assertRefused("100 ms", () -> client.doubleBarrier("d", 2, Duration.ofSeconds(-1)));
    assertRefused("members, not 0", () -> client.doubleBarrier("d", 0, HOUR));
    assertRefused("members, not 1001", () -> client.doubleBarrier("d", 1_001, HOUR));
  }

  private static void assertRefused(String reason, Executable call) {
    String text = assertThrows(IllegalArgumentException.class, call).getMessage();
    assertTrue(text.contains(reason), text);
  }

  @Test
  void aBarrierDoesNotTakeTheKeyOfAList() {
    client.call("LPUSH", "jobs", "job").join();
    client.call("EXPIRE", "jobs", 3_600).join();

    var failure = assertThrows(CompletionException.class, client.barrier("jobs").set()::join);

    assertEquals(ErrorCode.WRONGTYPE, ((NotDoneException) failure.getCause()).code());
    assertTrue(client.call("TTL", "jobs").join().number() > 0);
  }

  @Test
  void nullIsNoName() {
    assertThrows(NullPointerException.class, () -> client.ephemeral(null, "x", HOUR));
    assertThrows(NullPointerException.class, () -> client.ephemeral("e", (String) null, HOUR));
    assertThrows(NullPointerException.class, () -> client.barrier(null));
    assertThrows(NullPointerException.class, () -> client.doubleBarrier(null, 2, HOUR));
    assertThrows(NullPointerException.class, () -> client.watchConnection(null));
    assertThrows(NullPointerException.class, () -> client.semaphore(null, 1, HOUR));
    assertThrows(NullPointerException.class, () -> client.lock(null, HOUR));
    assertThrows(NullPointerException.class, () -> client.get(null));
  }
}
