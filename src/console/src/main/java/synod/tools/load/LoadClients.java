package synod.tools.load;

import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import synod.client.Access;

/** All clients of a run. */
final class LoadClients {
  /** Small, because a run may have 1,024 threads. */
  private static final int STACK_BYTES = 192 << 10;

  private static final int CONNECT_TIMEOUT_MS = 2000;
  private static final int STOP_TIMEOUT_MS = 1000;

  /** Longer than a replica keeps a command, so that the replica reports the outcome. */
  private static final long REQUEST_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(15);

  private final Gate gate;
  private final List<LoadClient> clients = new ArrayList<>();
  private final List<Thread> threads = new ArrayList<>();

  /** The parts of a run that all clients share. */
  record Shared(
      LoadPlan plan,
      List<InetSocketAddress> addresses,
      Access access,
      Measurements metrics,
      Gate gate) {}

  LoadClients(
      LoadPlan plan, List<InetSocketAddress> addresses, Access access, Measurements metrics) {
    this.gate = new Gate(plan.clients());
    Shared shared = new Shared(plan, addresses, access, metrics, gate);
    ByteBuffer value = LoadRequests.value(plan.valueBytes());
    for (int i = 0; i < plan.clients(); i++) {
      LoadClient client = new LoadClient(i, shared, value);
      Thread thread = new Thread(null, client, "load-" + i, STACK_BYTES);
      thread.setDaemon(true);
      clients.add(client);
      threads.add(thread);
    }
  }

  /** Connects all clients. Continues without those that need too long. */
  void connect() throws InterruptedException {
    threads.forEach(Thread::start);
    gate.awaitArrivals(CONNECT_TIMEOUT_MS);
  }

  void start() {
    gate.open();
  }

  /** Closes the connections of requests that have timed out. */
  void checkTimeouts(long nowNs) {
    clients.stream()
        .filter(client -> client.hasTimedOut(REQUEST_TIMEOUT_NS, nowNs))
        .forEach(LoadClient::disconnect);
  }

  /** Sends no more requests. Does not wait for the open ones. */
  void close() {
    gate.close();
  }

  /** Sends no more requests, and waits one second for the replies to the open ones. */
  void stop() throws InterruptedException {
    close();
    long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(STOP_TIMEOUT_MS);
    for (Thread thread : threads) {
      TimeUnit.NANOSECONDS.timedJoin(thread, end - System.nanoTime());
    }
    clients.forEach(LoadClient::disconnect);
    for (Thread thread : threads) {
      thread.join(STOP_TIMEOUT_MS);
    }
  }

  /** Starts and stops all clients at once. */
  static final class Gate {
    private final CountDownLatch missing;
    private final CountDownLatch started = new CountDownLatch(1);
    private volatile boolean closed;

    private Gate(int clients) {
      this.missing = new CountDownLatch(clients);
    }

    /** Waits for the start. Returns at once after it. */
    void arriveAndAwaitStart() throws InterruptedException {
      missing.countDown();
      started.await();
    }

    private boolean awaitArrivals(long timeoutMs) throws InterruptedException {
      return missing.await(timeoutMs, TimeUnit.MILLISECONDS);
    }

    private void open() {
      started.countDown();
    }

    private void close() {
      closed = true;
      started.countDown();
    }

    boolean isClosed() {
      return closed;
    }
  }
}
