package synod.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.fixtures.Waits.awaitUntil;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import synod.client.HeldLock;
import synod.client.SynodClient;
import synod.client.Value;
import synod.client.WatchListener;

/** The Java client in an application whose threads wait, fall behind or are interrupted. */
@Tag("full")
final class ClientCallersTest extends ClientFixture {
  @Test
  void aListenerCanWaitForAReply() throws Exception {
    SynodClient client = connect();
    await(client.put("key", "value"));
    CompletableFuture<Optional<Value>> read = new CompletableFuture<>();
    awaitBegun(
        client
            .election(LOCK, LONG_TERM)
            .observe(leader -> read.complete(client.get("key").join())));

    await(other.election(LOCK, LONG_TERM).campaign("other"));

    assertEquals("value", await(read).orElseThrow().text());
  }

  @Test
  void aContinuationCanWaitForAReply() throws Exception {
    SynodClient client = connect();
    await(client.put("key", "value"));
    HeldLock first = await(other.lock(LOCK, LONG_TERM).acquire());
    var read = client.lock(LOCK, LONG_TERM).acquire().thenApply(held -> client.get("key").join());

    await(first.release());

    assertEquals("value", await(read).orElseThrow().text());
  }

  @Test
  void aLossIsReportedWhileAListenerBlocks() throws Exception {
    SynodClient client = connect();
    CompletableFuture<Boolean> blocked = new CompletableFuture<>();
    CompletableFuture<Boolean> lost = new CompletableFuture<>();
    HeldLock leadership = await(client.election(LOCK, SHORT_TERM).campaign("first"));
    leadership.onLost(() -> lost.complete(true));
    awaitBegun(
        client
            .election("observed", LONG_TERM)
            .observe(leader -> {
              blocked.complete(true);
              lost.join();
            }));
    await(other.election("observed", LONG_TERM).campaign("other"));
    await(blocked);

    relay.cut();
    await(other.election(LOCK, LONG_TERM).campaign("second"));

    assertFalse(leadership.isHeld());
    awaitUntil("the loss is reported", lost::isDone);
    relay.heal();
  }

  @Test
  void theLockOfAnInterruptedWaiterEnds() throws Exception {
    HeldLock first = await(other.lock(LOCK, LONG_TERM).acquire());
    CompletableFuture<HeldLock> uncollected = connect().lock(LOCK, SHORT_TERM).acquire();
    awaitWaiters(1);
    Thread.currentThread().interrupt();
    assertThrows(InterruptedException.class, uncollected::get);

    await(first.release());
    awaitUntil("the wait has ended", uncollected::isDone);

    assertTrue(await(other.lock(LOCK, LONG_TERM).acquire()).isHeld());
    awaitUntil("the future is cancelled", uncollected::isCancelled);
  }

  @Test
  void aSlowListenerDoesNotFillTheHeap() throws Exception {
    assertRuns(
        SlowListener.class, store.addresses().get(0), "-Xmx32m", "-XX:+ExitOnOutOfMemoryError");
  }

  /** Blocks during 64 MiB of changes. Then it needs all or {@code lost}, and the next change. */
  static final class SlowListener implements WatchListener {
    private static final int CHANGES = 256;

    private final CompletableFuture<Boolean> written = new CompletableFuture<>();
    private final CompletableFuture<Boolean> caughtUp = new CompletableFuture<>();
    private final CompletableFuture<Boolean> sawDeletion = new CompletableFuture<>();
    private int changes;

    public static void main(String[] replicas) throws Exception {
      try (SynodClient client = SynodClient.connect(replicas);
          SynodClient writer = SynodClient.connect(replicas)) {
        SlowListener listener = new SlowListener();
        awaitBegun(client.watch("key", listener));
        for (int i = 0; i < CHANGES; i++) {
          await(writer.put("key", new byte[256 << 10]));
        }
        listener.written.complete(true);
        await(listener.caughtUp);
        await(writer.delete("key"));
        await(listener.sawDeletion);
      }
    }

    @Override
    public void changed(String key, long version, Optional<Value> value) {
      written.join();
      if (++changes == CHANGES) {
        caughtUp.complete(true);
      }
    }

    @Override
    public void lost(long version) {
      caughtUp.complete(true);
    }

    @Override
    public void deleted(String key, long version) {
      sawDeletion.complete(true);
    }
  }
}
