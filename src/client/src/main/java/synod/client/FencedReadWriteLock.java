package synod.client;

import java.util.concurrent.locks.ReadWriteLock;
import synod.client.core.LockMode;
import synod.client.core.LockTerms;

/**
 * A distributed lock for any number of readers or one writer, across all processes. Both of its
 * locks are reentrant, and can be lost like any {@link FencedLock}.
 *
 * <p>Threads are served in the order of their requests. A reader that comes after a waiting writer
 * waits too, so no writer starves. Each grant has a fencing token above those of all earlier
 * readers and writers. The protected resource remembers only the highest token of a write, and
 * refuses each read or write with a lower one.
 *
 * <p>A writer can also take the read lock, and keep it after it has released the write lock. A
 * thread that has only the read lock cannot get the write lock: {@code tryLock} returns false at
 * once, and a wait without a timeout throws an {@link IllegalMonitorStateException}.
 */
public final class FencedReadWriteLock implements ReadWriteLock {
  private final FencedLock readLock;
  private final FencedLock writeLock;

  FencedReadWriteLock(Context context, LockTerms terms) {
    this.readLock = new FencedLock(context, terms.in(LockMode.READ));
    this.writeLock = new FencedLock(context, terms.in(LockMode.WRITE));
  }

  @Override
  public FencedLock readLock() {
    return readLock;
  }

  @Override
  public FencedLock writeLock() {
    return writeLock;
  }
}
