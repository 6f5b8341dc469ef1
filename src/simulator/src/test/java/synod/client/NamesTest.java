package synod.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future.State;
import java.util.function.Supplier;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** A recipe gets the messages about its keys, whatever its name is. */
final class NamesTest extends ClientFixture {
  /** The last one is cut in the middle of a letter, so UTF-8 cannot encode it. */
  static final List<String> NAMES = List.of("", "a/b/", "é😀*", "a😀".substring(0, 2));

  private void assertEndsAfter(Runnable change, CompletableFuture<?> wait) {
    pass(200);
    assertFalse(wait.isDone());
    change.run();
    pass(200);
    assertEquals(State.SUCCESS, wait.state());
  }

  private void assertHandsOver(Supplier<CompletableFuture<HeldLock>> acquire) {
    HeldLock first = acquire.get().join();
    CompletableFuture<HeldLock> second = acquire.get();
    assertEndsAfter(first::close, second);
    second.join().release().join();
  }

  @ParameterizedTest(name = "{index}")
  @FieldSource("NAMES")
  void locksAndPermitsAreHandedOverAtOnce(String name) {
    assertHandsOver(client.lock(name, TIME_TO_LIVE)::acquire);
    assertHandsOver(client.semaphore(name, 1, TIME_TO_LIVE)::acquire);
    assertHandsOver(() -> client.election("election", TIME_TO_LIVE).campaign(name));
  }

  @ParameterizedTest(name = "{index}")
  @FieldSource("NAMES")
  void barriersOpen(String name) {
    Barrier barrier = client.barrier(name);
    barrier.set().join();
    assertEndsAfter(() -> barrier.remove().join(), barrier.await());

    DoubleBarrier last = client.doubleBarrier(name, 2, TIME_TO_LIVE);
    assertEndsAfter(last::enter, client.doubleBarrier(name, 2, TIME_TO_LIVE).enter());
  }

  @ParameterizedTest(name = "{index}")
  @FieldSource("NAMES")
  void aLiveMapFollowsItsPrefix(String name) {
    LiveMap map = client.liveMap(name).join();

    client.put(name + "key", "value").join();
    pass(200);

    assertTrue(map.isCurrent());
    assertEquals(1, map.snapshot().size());
  }
}
