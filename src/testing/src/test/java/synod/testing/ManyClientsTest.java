package synod.testing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Pipeline;
import synod.client.HeldLock;

/** A Java client does not suffer from the number of other clients. */
@Tag("full")
final class ManyClientsTest extends ClientFixture {
  private static final int DEAD_CLIENTS = 1024;
  private static final int WAITERS = 20;

  @Test
  void aClientIsServedAfterManyHaveLeftTheirSessionsOpen() throws Exception {
    try (Jedis jedis = jedis();
        Pipeline pipeline = jedis.pipelined()) {
      for (int i = 0; i < DEAD_CLIENTS; i++) {
        pipeline.sendCommand(() -> "SYNOD".getBytes(UTF_8), "SESSION", "OPEN");
      }
      long opened =
          pipeline.syncAndReturnAll().stream().filter(Long.class::isInstance).distinct().count();
      assertTrue(opened >= DEAD_CLIENTS - 1, opened + " sessions beside that of the other client");
    }

    assertEquals(1, await(store.client().increment("count", 1)));
  }

  @Test
  void eachHandOverIsSentToOneWaiter() throws Exception {
    HeldLock held = await(other.lock(LOCK, LONG_TERM).acquire());
    List<CompletableFuture<HeldLock>> waiters = new ArrayList<>();
    while (waiters.size() < WAITERS) {
      waiters.add(connect().lock(LOCK, LONG_TERM).acquire());
      awaitWaiters(waiters.size());
    }

    for (CompletableFuture<HeldLock> next : waiters) {
      await(held.release());
      held = await(next);
    }

    // A client that reconnects may miss its message, or get it twice.
    long messages = repliesWith("\r\nset\r\n");
    assertEquals(1, Math.round((double) messages / WAITERS), "messages for each hand-over");
  }
}
