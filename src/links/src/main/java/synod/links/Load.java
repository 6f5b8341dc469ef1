package synod.links;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadLocalRandom;
import synod.links.Store.Client;

/** Clients of one server, which run on its host. A request that fails is not repeated. */
public final class Load implements AutoCloseable {
  /** After a stall, paced clients make up for at most this time. */
  private static final double MAX_ARREARS_SECONDS = 0.25;

  private static final long RECONNECT_MS = 100;

  private final Store store;
  private final int host;
  private final Requests requests;
  private final byte[] value;
  private final String prefix = Long.toHexString(ThreadLocalRandom.current().nextLong()) + ":";
  private final Stopwatch clock = new Stopwatch();
  private final CountDownLatch clients;
  private final Map<String, Integer> errors = new TreeMap<>();
  private final List<Double> waits = new ArrayList<>();
  private int begun;
  private int done;
  private double nextDue;
  private double longestWait;
  private boolean isStopped;

  private Load(Store store, int host, Requests requests) {
    this.store = store;
    this.host = host;
    this.requests = requests;
    this.value = new byte[requests.size()];
    this.clients = new CountDownLatch(requests.clients());
    ThreadLocalRandom.current().nextBytes(value);
  }

  public static Load start(Store store, int host, Requests requests) throws Exception {
    return store.network().at(host, new Load(store, host, requests)::startClients);
  }

  private Load startClients() {
    for (int client = 0; client < requests.clients(); client++) {
      Thread thread = new Thread(this::runClient, "client of server " + host);
      thread.setDaemon(true);
      thread.start();
    }
    return this;
  }

  private void runClient() {
    try {
      while (hasMore()) {
        try (Client client = store.connect(host)) {
          sendAll(client);
        } catch (Exception e) {
          fail(e);
          Thread.sleep(RECONNECT_MS);
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      clients.countDown();
    }
  }

  private void sendAll(Client client) throws Exception {
    while (hasMore()) {
      NANOSECONDS.sleep((long) (secondsUntilDue() * 1e9));
      int number = begin();
      if (number < 0) {
        return;
      }
      Stopwatch wait = new Stopwatch();
      if (requests.size() == 0) {
        client.get(key(number));
      } else {
        client.put(key(number), value);
      }
      succeed(wait.seconds());
    }
  }

  private String key(int number) {
    return prefix + number % requests.keys();
  }

  private synchronized boolean hasMore() {
    return !isStopped && begun < requests.count();
  }

  private synchronized double secondsUntilDue() {
    double due = Math.max(nextDue, clock.seconds() - MAX_ARREARS_SECONDS);
    nextDue = due + 1 / requests.perSecond();
    return due - clock.seconds();
  }

  /** The number of the next request, or -1 if there is none. */
  private synchronized int begin() {
    return hasMore() ? begun++ : -1;
  }

  private synchronized void succeed(double seconds) {
    done++;
    waits.add(seconds);
    longestWait = Math.max(longestWait, seconds);
  }

  private synchronized void fail(Exception error) {
    errors.merge(error.toString(), 1, Integer::sum);
  }

  /** Waits until each request has its answer, and returns false if the time is over before. */
  public boolean awaitEnd(Duration most) throws InterruptedException {
    return clients.await(most.toNanos(), NANOSECONDS);
  }

  /** The requests that have succeeded so far. */
  public synchronized int done() {
    return done;
  }

  /** The bytes of their values. */
  public long bytes() {
    return (long) done() * requests.size();
  }

  /** The seconds that the slowest of them took. */
  public synchronized double longestWait() {
    return longestWait;
  }

  /** The 90th percentile of their seconds. */
  public synchronized double p90() {
    return waits.stream().sorted().toList().get(waits.size() * 9 / 10);
  }

  /** Each kind of error so far, with its count. */
  public synchronized List<String> errors() {
    return errors.entrySet().stream().map(kind -> kind.getValue() + " x " + kind.getKey()).toList();
  }

  /** Reads all keys of this load through a server, and counts those that have its value. */
  public int storedAt(int server) throws Exception {
    return store.network().at(server, () -> countStored(server));
  }

  private int countStored(int server) throws Exception {
    int stored = 0;
    try (Client client = store.connect(server)) {
      for (int number = 0; number < requests.keys(); number++) {
        stored += Arrays.equals(value, client.get(key(number))) ? 1 : 0;
      }
    }
    return stored;
  }

  /** Begins no further request. Those in flight still count when they end. */
  public synchronized void stop() {
    isStopped = true;
  }

  @Override
  public void close() {
    stop();
  }
}
