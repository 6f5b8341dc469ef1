package synod.benchmarks.locks;

import java.time.Duration;
import synod.client.Barrier;
import synod.client.Conditional;
import synod.client.EphemeralEntry;
import synod.client.FencedLock;
import synod.client.FencedReadWriteLock;
import synod.client.HeldLock;
import synod.client.Lock;
import synod.client.SynodClient;

final class SynodRecipes implements Recipes {
  /** As the session timeout of Curator. */
  private static final Duration TIME_TO_LIVE = Duration.ofSeconds(60);

  private final SynodClient client;
  private final Lock exclusive;
  private final FencedReadWriteLock readWrite;
  private final Barrier barrier;
  private final long version;

  SynodRecipes(int port) {
    client = SynodClient.connect("127.0.0.1:" + port);
    exclusive = client.lock("exclusive", TIME_TO_LIVE);
    readWrite = client.readWriteLock("read-write", TIME_TO_LIVE);
    barrier = client.barrier("barrier");
    client.compareAndSet("guard", 0, "1").join();
    version = client.get("guard").join().orElseThrow().version();
  }

  @Override
  public Step lock() {
    HeldLock lock = exclusive.acquire().join();
    return () -> lock.release().join();
  }

  @Override
  public Step acquirePermit(String semaphore) {
    HeldLock permit = client.semaphore(semaphore, PERMITS, TIME_TO_LIVE).acquire().join();
    return () -> permit.release().join();
  }

  @Override
  public Step lockToRead() {
    return lock(readWrite.readLock());
  }

  @Override
  public Step lockToWrite() {
    return lock(readWrite.writeLock());
  }

  @SuppressWarnings("LockNotBeforeTry") // the result unlocks
  private static Step lock(FencedLock lock) {
    lock.lock();
    return lock::unlock;
  }

  @Override
  public Step register() {
    EphemeralEntry entry = client.ephemeral("instance", "address", TIME_TO_LIVE).join();
    return () -> {
      entry.close();
      // The read follows the deletion, for which close() does not wait.
      client.get("instance").join();
    };
  }

  @Override
  public Step setBarrier() {
    barrier.set().join();
    return () -> barrier.remove().join();
  }

  @Override
  public void awaitBarrier() {
    barrier.await().join();
  }

  @Override
  public void writeIfUnchanged() {
    Conditional writes =
        new Conditional().ifVersion("guard", version).then("SET", "a", "1").then("SET", "b", "2");
    if (!client.call(writes).join().succeeded()) {
      throw new IllegalStateException("the guard has changed");
    }
  }

  @Override
  public void close() {
    client.close();
  }
}
