package synod.server.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import synod.client.HeldLock;
import synod.client.SynodClient;
import synod.client.Value;
import synod.client.WatchListener;

/** Which thread runs what. */
final class CallbacksTest extends ClientFixture {
  private static WatchListener onKey(Consumer<String> action) {
    return new WatchListener() {
      @Override
      public void changed(String key, long version, Optional<Value> value) {
        action.accept(key);
      }

      @Override
      public void deleted(String key, long version) {}
    };
  }

  private void block(Object event) {
    events.add(event);
    gate.join();
  }

  /** A continuation that is added before its result comes, so a thread of the client runs it. */
  private <T> CompletableFuture<T> inContinuation(Supplier<T> code) {
    HeldLock inTheWay = other.lock("l", HOUR).acquire().join();
    CompletableFuture<T> stage = client.lock("l", HOUR).acquire().thenApply(held -> code.get());
    inTheWay.close();
    return stage;
  }

  @Test
  void continuationsRunInTheOrderOfTheResults() throws InterruptedException {
    for (int i = 0; i < 500; i++) {
      client.increment("n", 1).thenAccept(events::add);
    }

    for (long sum = 1; sum <= 500; sum++) {
      expect(sum);
    }
  }

  @Test
  void aContinuationCanWaitForAChainOfRequests() {
    Supplier<Long> chain =
        () -> client.increment("n", 1).thenCompose(one -> client.increment("n", one)).join();

    assertEquals(2, inContinuation(chain).join());
  }

  @Test
  void aBlockedContinuationHoldsUpNoOtherOne() throws InterruptedException {
    inContinuation(() -> events.add("blocks") && gate.join());
    expect("blocks");

    client.increment("n", 1).thenAccept(events::add);

    expect(1L);
  }

  @Test
  void aBlockedTaskForALossHoldsUpNoOtherOne() throws InterruptedException {
    HeldLock held = client.lock("l", HOUR).acquire().join();
    held.onLost(() -> block("lost"));
    held.onLost(() -> block("lost"));

    takeAway("l");

    expect("lost", "lost");
  }

  @Test
  void aListenerOfTwoWatchesGetsOneCallAtATime() throws InterruptedException {
    WatchListener shared = onKey(this::block);
    client.watch("a", shared);
    client.watch("b", shared);
    client.watch("c", onKey(events::add));
    client.put("a", "").join();
    expect("a");

    client.put("b", "").join();
    client.put("c", "").join();

    expect("c");
    gate.complete(true);
    expect("b");
  }

  @Test
  void listenersRunOnTheExecutorOfTheApplicationAndFuturesDoNot() throws InterruptedException {
    ExecutorService theirs = Executors.newSingleThreadExecutor(task -> new Thread(task, "theirs"));
    SynodClient own = connect(settings().withExecutor(theirs));
    own.watch("a", onKey(key -> block(Thread.currentThread().getName())));

    own.put("a", "").join();

    expect("theirs");
    assertEquals(2, own.increment("n", 1).thenApply(sum -> 2 * sum).join());
    theirs.shutdown();
  }

  @Test
  void anExecutorThatRunsInPlaceDelaysNoReply() throws InterruptedException {
    SynodClient own = connect(settings().withExecutor(Runnable::run));
    own.watch("a", onKey(this::block));
    own.put("a", "").join();
    expect("a");

    assertEquals(1, own.increment("n", 1).join());
  }
}
