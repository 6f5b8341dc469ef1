package synod.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

/** A lock ends if no code of the application will ever get it. */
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

    local.start(
        () -> {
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
  void cancellingAfterATimeoutOfAllOfReleasesTheLockThatWasGranted() {
    acquired();
    CompletableFuture<HeldLock> free = client.lock("m", TIME_TO_LIVE).acquire();
    CompletableFuture<HeldLock> taken = acquire();
    CompletableFuture<Void> both = CompletableFuture.allOf(free, taken);
    pass(3_000);
    assertFalse(both.isDone());

    assertTrue(free.cancel(false));
    assertTrue(taken.cancel(false));
    pass(1_300);

    assertEquals(List.of("l"), keys());
  }

  @Test
  void aLockThatWasUsedIsNotTakenBackHoweverItWasRead() {
    CompletableFuture<HeldLock> result = acquire();
    pass(300);
    ((HeldLock) CompletableFuture.anyOf(result, new CompletableFuture<>()).join()).token();

    assertFalse(result.cancel(false));
    assertHeldLater("l");
  }

  @Test
  void resultNowCollectsItAfterATimeout() throws ReflectiveOperationException {
    CompletableFuture<HeldLock> result = acquire();
    assertThrows(TimeoutException.class, () -> result.get(1, TimeUnit.MILLISECONDS));
    pass(300);

    assertInstanceOf(HeldLock.class, result.getClass().getMethod("resultNow").invoke(result));
    assertHeldLater("l");
  }

  @Test
  void aContinuationOfAFailedAllOfCanCancelIt() {
    CompletableFuture<HeldLock> result = acquire();
    CompletableFuture.allOf(result, CompletableFuture.failedFuture(new TimeoutException()))
        .whenComplete((none, failure) -> result.cancel(false));

    assertHeldLater();
  }

  @Test
  void aLockFromAnyOfCanStillBeUsedAfterACleanUpHasCancelledIt() {
    CompletableFuture<HeldLock> result = acquire();
    var first = CompletableFuture.anyOf(result, new CompletableFuture<>());
    pass(300);

    result.cancel(false);

    assertTrue(((HeldLock) first.join()).isHeld());
    assertHeldLater("l");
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
