package synod.benchmarks.locks;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.IntUnaryOperator;
import org.HdrHistogram.Histogram;
import synod.benchmarks.Cluster;

/** Five clients of one library that share a lock, and their servers. */
final class LockUsers {
  /** The waiter has 20 to 80 ms to join the queue, and in the warm-up a tenth of that. */
  private static final int MIN_WAIT_MS = 20;

  private final Cluster servers;
  private final IntUnaryOperator ports;
  private final List<LockClient> clients = new ArrayList<>();

  interface Connector {
    LockClient connect(int port) throws Exception;
  }

  /** The times of one turn in ns. */
  record Times(Histogram alone, Histogram handedOver) {}

  /** Returns when each client has had the lock. Some libraries connect only at their first use. */
  LockUsers(Cluster servers, IntUnaryOperator ports, Connector connector) throws Exception {
    this.servers = servers;
    this.ports = ports;
    while (clients.size() < Cluster.SIZE) {
      clients.add(connector.connect(port(clients.size())));
    }
    for (LockClient client : clients) {
      client.acquire().get();
      client.release().get();
    }
  }

  /** Clients take turns among the servers. */
  int port(int client) {
    return ports.applyAsInt(client % Cluster.SIZE);
  }

  Times turn(Duration length) throws Exception {
    return new Times(lockAlone(length.toNanos() / 2), handOver(length.toNanos() / 2, MIN_WAIT_MS));
  }

  /**
   * The JVM compiles by the number of calls, and a {@link #turn} has only 20 hand-overs a second.
   */
  void warmUp(Duration length) throws Exception {
    lockAlone(length.toNanos() / 2);
    handOver(length.toNanos() / 2, MIN_WAIT_MS / 10);
  }

  /** Each client in turn, since one of them may be nearer to the leader. */
  private Histogram lockAlone(long nanos) throws Exception {
    Histogram times = new Histogram(3);
    for (LockClient client : clients) {
      long end = System.nanoTime() + nanos / clients.size();
      for (long start = System.nanoTime(); start < end; start = System.nanoTime()) {
        client.acquire().get();
        client.release().get();
        times.recordValue(System.nanoTime() - start);
      }
    }
    return times;
  }

  /** From the call that releases the lock until the next client, which waits for it, has it. */
  private Histogram handOver(long nanos, int minWaitMs) throws Exception {
    Histogram times = new Histogram(3);
    int owner = 0;
    clients.get(owner).acquire().get();
    long end = System.nanoTime() + nanos;
    while (System.nanoTime() < end) {
      int next = (owner + 1) % clients.size();
      Future<Long> acquired = clients.get(next).acquire();
      Thread.sleep(ThreadLocalRandom.current().nextInt(minWaitMs, 4 * minWaitMs));
      long released = clients.get(owner).release().get();
      times.recordValue(acquired.get() - released);
      owner = next;
    }
    clients.get(owner).release().get();
    return times;
  }

  /** Closes the clients, and kills the servers. */
  void end() throws Exception {
    for (LockClient client : clients) {
      client.close();
    }
    servers.kill();
  }
}
