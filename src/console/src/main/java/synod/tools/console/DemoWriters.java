package synod.tools.console;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import synod.tools.console.remote.Address;
import synod.tools.console.remote.Daemon;
import synod.tools.console.remote.RespConnection;
import synod.tools.console.remote.RespReply;

/**
 * Clients that put one key after the other until they are stopped. Each has its own connection and
 * starts at another replica.
 *
 * <p>A key belongs to one writer and never changes its value. So a writer may repeat a put with an
 * unknown outcome, and does so until it is acknowledged.
 */
final class DemoWriters implements AutoCloseable {
  private static final int WRITERS = 4;
  private static final int TIMEOUT_MS = 12_000;
  private static final long DELAY_NS = TimeUnit.MILLISECONDS.toNanos(10);

  private final List<Address> replicas;
  private final String prefix;
  private final Map<String, String> acknowledged = new ConcurrentSkipListMap<>();
  private final AtomicInteger refused = new AtomicInteger();
  private final List<Thread> threads = new ArrayList<>();
  private volatile boolean stopped;
  private long lastNs = System.nanoTime();
  private long longestGapNs;

  DemoWriters(List<Address> replicas, String prefix) {
    this.replicas = replicas;
    this.prefix = prefix;
    for (int i = 0; i < WRITERS; i++) {
      int writer = i;
      threads.add(Daemon.start("writer-" + writer, () -> write(writer)));
    }
  }

  /** The number of acknowledged puts so far. */
  int acknowledged() {
    return acknowledged.size();
  }

  /** The number of refused puts so far. */
  int refused() {
    return refused.get();
  }

  /** Stops the writers and returns all acknowledged keys and values. */
  Map<String, String> finish() {
    close();
    return acknowledged;
  }

  /** The longest gap since the last call. */
  synchronized long takeLongestGapMs() {
    long longest = Math.max(longestGapNs, System.nanoTime() - lastNs);
    longestGapNs = 0;
    return TimeUnit.NANOSECONDS.toMillis(longest);
  }

  private void write(int writer) {
    int replica = writer;
    int number = 0;
    while (!stopped) {
      try (RespConnection connection =
          new RespConnection(replicas.get(replica % replicas.size()), TIMEOUT_MS)) {
        while (!stopped) {
          String key = prefix + writer + ":" + number;
          if (put(connection, key, "value " + number)) {
            number++;
          }
          LockSupport.parkNanos(DELAY_NS);
        }
      } catch (IOException e) {
        replica++;
        LockSupport.parkNanos(DELAY_NS);
      }
    }
  }

  private boolean put(RespConnection connection, String key, String value) throws IOException {
    if (connection.call(List.of("SET", key, value)) instanceof RespReply.Failure) {
      refused.incrementAndGet();
      return false;
    }
    acknowledged.put(key, value);
    recordAcknowledgement();
    return true;
  }

  private synchronized void recordAcknowledgement() {
    long now = System.nanoTime();
    longestGapNs = Math.max(longestGapNs, now - lastNs);
    lastNs = now;
  }

  /** Waits for the replies to the last puts, also if it is interrupted: none may come later. */
  @Override
  public void close() {
    stopped = true;
    boolean interrupted = false;
    for (Thread thread : threads) {
      while (thread.isAlive()) {
        try {
          thread.join();
        } catch (InterruptedException e) {
          interrupted = true;
        }
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
