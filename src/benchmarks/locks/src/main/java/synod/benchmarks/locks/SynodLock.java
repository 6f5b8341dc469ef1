package synod.benchmarks.locks;

import java.io.Closeable;
import java.time.Duration;
import java.util.function.Supplier;
import synod.client.HeldLock;
import synod.client.Lock;
import synod.client.SynodClient;

/**
 * Acquires the lock with Synod's Java client, and returns the action that releases it. Its
 * signatures have only types of the JDK, so it can be loaded with the client of another version.
 */
public final class SynodLock implements Supplier<Runnable>, Closeable {
  private final SynodClient client;
  private final Lock lock;

  public SynodLock(String address) {
    client = SynodClient.connect(address);
    lock = client.lock("lock", Duration.ofSeconds(10));
  }

  @Override
  public Runnable get() {
    HeldLock held = lock.acquire().join();
    return () -> held.release().join();
  }

  @Override
  public void close() {
    client.close();
  }
}
