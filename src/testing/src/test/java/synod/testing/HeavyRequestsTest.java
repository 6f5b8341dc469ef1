package synod.testing;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.fixtures.Waits.awaitUntil;

import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;
import synod.client.HeldLock;
import synod.client.SynodClient;

/** A lock of 2 s stays while its own client keeps the store busy. */
@Tag("full")
@Tag("limits")
@Tag("alone")
final class HeavyRequestsTest extends ClientFixture {
  private static final int RENEWALS_IN_TEN_SECONDS = 15;

  private final SynodClient client = store.client();
  private final Set<Long> versions = new HashSet<>();

  private boolean wasRenewedForTenSeconds(HeldLock held) {
    assertTrue(held.isHeld());
    versions.add(other.get(LOCK).join().orElseThrow().version());
    return versions.size() > RENEWALS_IN_TEN_SECONDS;
  }

  @Test
  void besideTheLargestValues() throws Exception {
    byte[] value = new byte[16 << 20];
    HeldLock held = await(client.lock(LOCK, SHORT_TERM).acquire());
    while (!wasRenewedForTenSeconds(held)) {
      await(
          CompletableFuture.allOf(client.put("a", value), client.put("b", value), client.get("a")));
    }
  }

  /** Only the script's own silence of 5 s may cause a new connection, and not each renewal. */
  @Test
  void besideALongScript() throws Exception {
    HeldLock held = await(client.lock(LOCK, SHORT_TERM).acquire());
    try (Jedis operator = jedis()) {
      // A fast machine uses up the default budget in less than ten seconds.
      operator.configSet("commands.max-steps", "1000000000");
      long before = connections(operator);
      var script = client.call("EVAL", "while true do end", 0);
      awaitUntil("ten seconds have passed", () -> wasRenewedForTenSeconds(held));

      assertFalse(script.isDone());
      long added = connections(operator) - before;
      assertTrue(added <= 3, added + " new connections");
      operator.scriptKill();
    }
  }

  private static long connections(Jedis jedis) {
    return Long.parseLong(
        jedis.info("stats").replaceAll("(?s).*total_connections_received:(\\d+).*", "$1"));
  }
}
