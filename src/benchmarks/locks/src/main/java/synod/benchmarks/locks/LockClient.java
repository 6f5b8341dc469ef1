package synod.benchmarks.locks;

import java.io.Closeable;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.retry.RetryNTimes;
import org.redisson.Redisson;
import org.redisson.api.RLock;
import org.redisson.api.RedissonClient;
import org.redisson.config.Config;

/**
 * A client with the lock that it shares with the others. A lock of some libraries belongs to the
 * thread that has acquired it, so each client has a thread of its own.
 */
final class LockClient {
  private final Step lock;
  private final Step unlock;
  private final Step disconnect;
  private final ExecutorService thread = Executors.newSingleThreadExecutor();

  private interface Step {
    void run() throws Exception;
  }

  private LockClient(Step lock, Step unlock, Step disconnect) {
    this.lock = lock;
    this.unlock = unlock;
    this.disconnect = disconnect;
  }

  /** {@code client} loads {@link SynodLock} with the version of the client to be measured. */
  static LockClient synod(ClassLoader client, int port) throws ReflectiveOperationException {
    Class<?> type = client.loadClass(SynodLock.class.getName());
    Supplier<?> lock =
        (Supplier<?>) type.getConstructor(String.class).newInstance("127.0.0.1:" + port);
    Deque<Runnable> releases = new ArrayDeque<>();
    return new LockClient(
        () -> releases.push((Runnable) lock.get()),
        () -> releases.pop().run(),
        ((Closeable) lock)::close);
  }

  static LockClient redisson(int port) {
    Config config = new Config();
    config.useSingleServer().setAddress("redis://127.0.0.1:" + port);
    RedissonClient redisson = Redisson.create(config);
    RLock lock = redisson.getLock("lock");
    return new LockClient(lock::lock, lock::unlock, redisson::shutdown);
  }

  static LockClient curator(int port) {
    CuratorFramework curator =
        CuratorFrameworkFactory.newClient("127.0.0.1:" + port, new RetryNTimes(100, 200));
    curator.start();
    InterProcessMutex lock = new InterProcessMutex(curator, "/lock");
    return new LockClient(lock::acquire, lock::release, curator::close);
  }

  /** The result is the {@link System#nanoTime} at which the client had the lock. */
  Future<Long> acquire() {
    return thread.submit(() -> {
      lock.run();
      return System.nanoTime();
    });
  }

  /** The result is the {@link System#nanoTime} at which the client began to release the lock. */
  Future<Long> release() {
    return thread.submit(() -> {
      long now = System.nanoTime();
      unlock.run();
      return now;
    });
  }

  void close() throws Exception {
    thread.shutdown();
    disconnect.run();
  }
}
