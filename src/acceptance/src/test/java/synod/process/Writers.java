package synod.process;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;
import synod.client.ErrorCode;
import synod.store.log.Outcome.Cause;
import synod.store.log.Outcome.NotDone;

/**
 * Threads that put all the time, each through one replica after the other, a key of its own each
 * time. Each put ends in one of three ways: acknowledged, unknown, or not done, with its connection
 * lost or about to be since the replica stops. Anything else is a failure.
 */
public final class Writers implements AutoCloseable {
  private static final int THREADS = 5;

  /** Without it, they take the processors from the replicas that a test waits for. */
  private static final long PAUSE_NANOS = 5_000_000;

  private static final long REFUSED_PAUSE_NANOS = 100_000_000;

  private final Processes processes;
  private final List<Integer> through;
  private final List<Thread> threads = new ArrayList<>();
  private final AtomicBoolean ending = new AtomicBoolean();
  private final Map<String, String> acknowledged = new ConcurrentSkipListMap<>();
  private final NavigableSet<Long> successes = new ConcurrentSkipListSet<>();
  private final AtomicInteger unknown = new AtomicInteger();
  private final AtomicInteger lost = new AtomicInteger();
  private final List<String> failures = new CopyOnWriteArrayList<>();

  public Writers(Processes processes, String name) {
    this(processes, name, processes.ids());
  }

  /** Through these replicas alone. */
  public Writers(Processes processes, String name, List<Integer> through) {
    this.processes = processes;
    this.through = through;
    for (int i = 0; i < THREADS; i++) {
      String writer = name + i;
      threads.add(new Thread(() -> write(writer), "writer-" + writer));
    }
    threads.forEach(Thread::start);
  }

  private void write(String writer) {
    Map<Integer, Jedis> connections = new TreeMap<>();
    for (int n = 0; !ending.get(); n++) {
      int replica = through.get(n % through.size());
      try {
        put(connections.computeIfAbsent(replica, processes::connect), writer + "-" + n);
      } catch (JedisConnectionException e) {
        lost.incrementAndGet();
        close(connections.remove(replica));
        LockSupport.parkNanos(REFUSED_PAUSE_NANOS);
      } catch (RuntimeException e) {
        failures.add(writer + " through " + replica + ": " + e);
      }
      LockSupport.parkNanos(PAUSE_NANOS);
      processes.yieldToStarts();
    }
    connections.values().forEach(Jedis::close);
  }

  private static void close(@Nullable Jedis connection) {
    if (connection != null) {
      connection.close();
    }
  }

  private void put(Jedis jedis, String key) {
    String value = "value of " + key;
    try {
      jedis.set(key, value);
      acknowledged.put(key, value);
      successes.add(System.nanoTime());
    } catch (JedisDataException e) {
      String why = String.valueOf(e.getMessage());
      if (ErrorCode.of(why) == ErrorCode.UNKNOWN) {
        unknown.incrementAndGet();
      } else if (why.equals(NotDone.of(Cause.STOPPING).error())) {
        lost.incrementAndGet();
      } else {
        throw e;
      }
    }
  }

  /** Waits until more than so many further puts are acknowledged. */
  public void awaitMoreThan(int puts) {
    long now = System.nanoTime();
    Await.until("puts go on", () -> successesSince(now) > puts, processes::lastLines);
  }

  /** How many were acknowledged since {@code moment}. */
  public int successesSince(long moment) {
    return successes.tailSet(moment).size();
  }

  /** The longest time without a successful put, from the last one before {@code moment} on. */
  public long longestGapMsSince(long moment) {
    Long before = successes.floor(moment);
    long last = before == null ? moment : before;
    long longest = 0;
    for (long success : successes.tailSet(moment)) {
      longest = Math.max(longest, success - last);
      last = success;
    }
    return TimeUnit.NANOSECONDS.toMillis(longest);
  }

  /** Every acknowledged key, with its value. */
  public Map<String, String> acknowledged() {
    return acknowledged;
  }

  public int unknownOrLost() {
    return unknown.get() + lost.get();
  }

  public String summary() {
    return String.format(
        Locale.ROOT,
        "%d puts acknowledged, %d unknown, %d connections lost or refused",
        acknowledged.size(),
        unknown.get(),
        lost.get());
  }

  public List<String> failures() {
    return failures;
  }

  /** Lets every put that is on its way come to its end. */
  public void end() {
    ending.set(true);
    Threads.join(threads);
  }

  @Override
  public void close() {
    ending.set(true);
  }
}
