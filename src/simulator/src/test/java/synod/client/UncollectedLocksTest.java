package synod.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Future.State;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A lock ends if no code of the application will ever get it. In doubt, it stays. */
final class UncollectedLocksTest extends ClientFixture {
  private CompletableFuture<HeldLock> acquire() {
    return client.lock("l", TIME_TO_LIVE).acquire();
  }

  private static void interruptGet(CompletableFuture<HeldLock> result) {
    Thread.currentThread().interrupt();
    assertThrows(InterruptedException.class, result::get);
  }

  private void assertHeldLater(String... locks) {
    pass(1_000);
    assertEquals(List.of("l"), keys());
    pass(TIME_TO_LIVE.toMillis());
    assertEquals(List.of(locks), keys());
  }

  @Test
  void aTimeoutOfTheFutureDoesNotCollectIt() {
    CompletableFuture<HeldLock> result = acquire().orTimeout(1, TimeUnit.HOURS);

    local.start(() -> interruptGet(result));

    assertHeldLater();
    assertTrue(result.isCancelled());
  }

  @Test
  void aStageThatWasCancelledDoesNotCollectIt() {
    acquire().thenApply(HeldLock::token).cancel(false);

    assertHeldLater();
  }

  @Test
  void aThreadThatComesBackAfterItsInterruptCollectsIt() {
    CompletableFuture<HeldLock> result = acquire();

    local.start(() -> {
      interruptGet(result);
      result.join();
    });

    assertHeldLater("l");
  }

  @Test
  void aCampaignThatNobodyWaitsForKeepsItsLock() {
    acquire();

    assertHeldLater("l");
  }

  @Test
  void cancellingBehindAllOfKeepsTheGrantedLockAndSaysSoOnce() {
    acquired();
    CompletableFuture<HeldLock> free = client.lock("m", TIME_TO_LIVE).acquire();
    CompletableFuture<HeldLock> taken = acquire();
    CompletableFuture<Void> both = CompletableFuture.allOf(free, taken);
    pass(3_000);
    assertFalse(both.isDone());

    assertFalse(free.cancel(false));
    assertFalse(free.cancel(false));
    assertTrue(taken.cancel(false));
    pass(20_000);

    assertEquals(List.of("l", "m"), keys());
    assertEquals(1, local.warnings().size());
    assertTrue(local.warnings().get(0).matches(".* keeps the lock m,.*tryAcquire.timeout.*"));
    assertTrue(free.join().release().join());
  }

  /** The ways in which a future of the JDK can get the result of another one. */
  private enum Combination {
    ANY_OF(request -> CompletableFuture.anyOf(request, new CompletableFuture<>())),
    COMPOSE(request -> CompletableFuture.completedFuture(1).thenCompose(any -> request)),
    COMBINE(request -> CompletableFuture.completedFuture(1).thenCombine(request, (a, b) -> b)),
    EITHER(request -> new CompletableFuture<HeldLock>().applyToEither(request, lock -> lock)),
    MINIMAL(request -> request.minimalCompletionStage().toCompletableFuture());

    @SuppressWarnings("ImmutableEnumChecker") // the functions have no state
    private final Function<CompletableFuture<HeldLock>, CompletableFuture<?>> of;

    Combination(Function<CompletableFuture<HeldLock>, CompletableFuture<?>> of) {
      this.of = of;
    }
  }

  private void assertKeptAfterCancel(CompletableFuture<HeldLock> request, Combination how) {
    CompletableFuture<?> combined = how.of.apply(request);
    pass(300);
    HeldLock held = assertInstanceOf(HeldLock.class, combined.getNow(null));

    boolean isCancelled = request.cancel(false);

    assertHeldLater("l");
    assertFalse(isCancelled);
    assertTrue(held.isHeld());
  }

  @ParameterizedTest
  @EnumSource
  void aLockStaysIfItWasCombinedBeforeItsGrant(Combination how) {
    assertKeptAfterCancel(acquire(), how);
  }

  @ParameterizedTest
  @EnumSource
  void aLockStaysIfItWasCombinedAfterItsGrant(Combination how) {
    CompletableFuture<HeldLock> request = acquire();
    pass(300);
    assertTrue(request.isDone());

    assertKeptAfterCancel(request, how);
  }

  @Test
  void aLockStaysIfItWasCombinedAfterATimeoutOfGet() {
    CompletableFuture<HeldLock> request = acquire();
    assertThrows(TimeoutException.class, () -> request.get(1, TimeUnit.MILLISECONDS));
    pass(300);

    assertKeptAfterCancel(request, Combination.ANY_OF);
  }

  @Test
  void aLockStaysIfItWasCombinedAfterLosingToAnotherFuture() {
    CompletableFuture<HeldLock> request = acquire();
    CompletableFuture<HeldLock> timeout = new CompletableFuture<>();
    CompletableFuture<HeldLock> either = request.applyToEither(timeout, lock -> lock);
    timeout.complete(null);
    assertTrue(either.isDone());

    assertKeptAfterCancel(request, Combination.ANY_OF);
  }

  @Test
  void aCombinedFutureNeverGetsALockWhoseCancellationSucceeded() {
    CompletableFuture<HeldLock> request = acquire();
    pass(300);
    CompletableFuture<?> combined = Combination.ANY_OF.of.apply(request);

    assertTrue(request.cancel(false));
    pass(300);

    assertTrue(combined.isCompletedExceptionally());
    assertEquals(List.of(), keys());
  }

  @Test
  void cancellingALockThatWasReadOrUsedLogsNothing() {
    CompletableFuture<HeldLock> read = acquire();
    CompletableFuture<HeldLock> used = client.lock("m", TIME_TO_LIVE).acquire();
    CompletableFuture.allOf(read, used).thenRun(read::join);
    Combination.ANY_OF.of.apply(used).thenAccept(lock -> ((HeldLock) lock).token());
    pass(300);

    assertFalse(read.cancel(false));
    assertFalse(used.cancel(false));
    pass(300);

    assertEquals(List.of(), local.warnings());
  }

  @Test
  void aFutureCanBeCombinedAfterTheClientHasClosed() {
    CompletableFuture<HeldLock> request = acquire();
    pass(300);

    client.close();

    assertFalse(((HeldLock) Combination.ANY_OF.of.apply(request).getNow(null)).isHeld());
  }

  @Test
  void theClientsOwnTimerEndsAWaitButNotAGrant() {
    CompletableFuture<HeldLock> granted = acquire().orTimeout(1, TimeUnit.MINUTES);
    CompletableFuture<HeldLock> failing = acquire().orTimeout(1, TimeUnit.MINUTES);
    CompletableFuture<HeldLock> empty = acquire().completeOnTimeout(null, 1, TimeUnit.MINUTES);
    CompletableFuture<HeldLock> endless = acquire().orTimeout(Long.MAX_VALUE, TimeUnit.DAYS);
    pass(59_900);
    assertEquals(3, store().lockWaiters());

    pass(200);

    assertEquals(1, store().lockWaiters());
    assertInstanceOf(
        TimeoutException.class, assertThrows(CompletionException.class, failing::join).getCause());
    assertNull(empty.join());
    assertFalse(endless.isDone());
    assertTrue(granted.join().isHeld());
  }

  @Test
  void resultNowCollectsItAfterATimeout() throws ReflectiveOperationException {
    CompletableFuture<HeldLock> result = acquire();
    assertThrows(TimeoutException.class, () -> result.get(1, TimeUnit.MILLISECONDS));
    pass(300);

    assertInstanceOf(HeldLock.class, result.resultNow());
    assertHeldLater("l");
  }

  @Test
  void stateReportsAGrantWithoutCollectingIt() {
    CompletableFuture<HeldLock> granted = acquire();
    CompletableFuture<HeldLock> failing = acquire().orTimeout(1, TimeUnit.SECONDS);
    pass(300);
    assertEquals(List.of(State.SUCCESS, State.RUNNING), List.of(granted.state(), failing.state()));
    pass(1_000);

    assertTrue(granted.cancel(false));
    pass(300);

    assertEquals(List.of(State.CANCELLED, State.FAILED), List.of(granted.state(), failing.state()));
    assertEquals(List.of(), keys());
  }

  @Test
  void theWinnerOfAnyOfStaysUnusedIfAContinuationCancelsAll() {
    CompletableFuture<HeldLock> winner = acquire();
    CompletableFuture<HeldLock> loser = acquire();
    CompletableFuture.anyOf(winner, loser)
        .thenRun(() -> List.of(loser, winner).forEach(each -> each.cancel(false)));

    assertHeldLater("l");
  }
}
