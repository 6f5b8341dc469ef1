package synod.server.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.fixtures.Waits.awaitUntil;

import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import synod.client.ErrorCode;
import synod.client.FencedLock;
import synod.client.LockLostException;
import synod.client.NotDoneException;
import synod.client.SynodClient;

final class FencedLockTest extends ClientFixture {
  private static FencedLock lockOf(SynodClient of) {
    return of.fencedLock("l", HOUR);
  }

  @Test
  void isReentrantThroughEachObjectOfItsName() {
    FencedLock lock = lockOf(client);
    lock.lock();
    long token = lock.token();
    assertTrue(lockOf(client).tryLock());
    assertEquals(token, lock.token());

    lock.unlock();
    assertFalse(lockOf(other).tryLock());
    lock.unlock();

    assertTrue(lockOf(other).tryLock());
    assertTrue(lockOf(other).token() > token);
  }

  @Test
  void belongsToOneThread() throws InterruptedException {
    lockOf(client).lock();

    inThread(lockOf(client)::tryLock);
    expect(false);
    inThread(Executors.callable(lockOf(client)::unlock));
    expect(IllegalMonitorStateException.class);

    assertTrue(lockOf(client).isHeldByCurrentThread());
  }

  @Test
  void takesAFreeLockHoweverShortTheTimeoutIs() throws InterruptedException {
    client.put("a", "the session is open").join();

    assertTrue(lockOf(client).tryLock(0, TimeUnit.NANOSECONDS));
  }

  @Test
  void aWaitThatTimesOutOrIsInterruptedLeavesTheQueue() throws InterruptedException {
    lockOf(client).lock();
    inThread(() -> lockOf(client).tryLock(100, TimeUnit.MILLISECONDS));
    expect(false);
    Thread waiter = inThread(() -> lockOf(client).tryLock(1, TimeUnit.HOURS));
    awaitUntil("it waits", () -> waiter.getState() == Thread.State.TIMED_WAITING);
    waiter.interrupt();
    expect(InterruptedException.class);

    lockOf(client).unlock();

    assertFalse(exists("l"));
  }

  @Test
  void lockAndUnlockOutlastAnInterruptAndKeepIt() {
    Thread.currentThread().interrupt();
    lockOf(client).lock();
    lockOf(client).unlock();

    assertThrows(InterruptedException.class, lockOf(client)::lockInterruptibly);
    assertFalse(exists("l"));
  }

  @Test
  void eachUseOfALostLockThrowsUntilItsLastUnlock() {
    FencedLock lock = lockOf(client);
    lock.lock();
    lock.lock();

    takeAway("l");
    awaitUntil("the loss is known", () -> !lock.isHeldByCurrentThread());

    assertThrows(LockLostException.class, lock::token);
    assertThrows(LockLostException.class, lock::lock);
    assertThrows(LockLostException.class, lock::unlock);
    assertThrows(LockLostException.class, lock::unlock);
    assertTrue(lock.tryLock());
  }

  @Test
  void unlockThrowsForALossThatOnlyTheStoreKnows() {
    lockOf(client).lock();
    other.delete("l").join();

    assertThrows(LockLostException.class, lockOf(client)::unlock);
  }

  @Test
  void aKeyOfAnotherTypeEndsTheWait() {
    other.call("LPUSH", "l", "x").join();

    assertEquals(
        ErrorCode.WRONGTYPE, assertThrows(NotDoneException.class, lockOf(client)::lock).code());
  }
}
