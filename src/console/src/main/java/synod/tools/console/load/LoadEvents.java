package synod.tools.console.load;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import synod.diagnostics.Fact;
import synod.tools.console.remote.Address;
import synod.tools.console.remote.Daemon;
import synod.tools.console.remote.EventStream;
import synod.tools.load.Chart;

/** Collects the events of the replicas during a load. Reconnects to replicas that restart. */
final class LoadEvents implements AutoCloseable {
  private static final long CONNECT_TIMEOUT_MS = 1000;

  private final Marks marks;
  private final Map<Integer, EventStream> streams = new ConcurrentHashMap<>();
  private final CountDownLatch connected;
  private volatile boolean closed;

  /** {@code leader}: the current leader, whose election needs no mark; 0 if there is none. */
  LoadEvents(List<Address> replicas, int leader) {
    this.marks = new Marks(leader);
    this.connected = new CountDownLatch(replicas.size());
    for (Address replica : replicas) {
      Daemon.repeat("load-events-" + replica.id(), () -> !closed, () -> follow(replica));
    }
  }

  /** Waits until all streams are open. Continues without a replica that hangs. */
  boolean awaitConnections() throws InterruptedException {
    return connected.await(CONNECT_TIMEOUT_MS, TimeUnit.MILLISECONDS);
  }

  private void follow(Address replica) throws InterruptedException {
    try (EventStream stream = new EventStream(List.of(replica), this::handle)) {
      streams.put(replica.id(), stream);
      connected.countDown();
      if (!closed) {
        stream.ended().await();
      }
    }
  }

  private void handle(int replica, Fact.Happened event) {
    if (!closed) {
      marks.handle(replica, event, System.nanoTime());
    }
  }

  List<Chart.Mark> marks() {
    return marks.all();
  }

  @Override
  public void close() {
    closed = true;
    streams.values().forEach(EventStream::close);
  }

  /**
   * Selects the events that explain a change of the load: a new leader, a crash of a role, and the
   * end or the return of a process.
   */
  static final class Marks {
    private final List<Chart.Mark> all = new ArrayList<>();
    private final Set<Integer> down = new HashSet<>();
    private int leader;

    Marks(int leader) {
      this.leader = leader;
    }

    synchronized void handle(int replica, Fact.Happened event, long nowNs) {
      boolean isDown = event.kind().equals(EventStream.UNREACHABLE);
      if (isDown || event.kind().equals(EventStream.DISCONNECTED)) {
        if (down.add(replica)) {
          add(nowNs, "replica " + replica + (isDown ? " is down" : " ended"));
        }
        return;
      }
      if (down.remove(replica)) {
        add(nowNs, "replica " + replica + " is back");
      }
      if (event.kind().equals("RoleCrashed")) {
        add(nowNs, event.role() + " of " + replica + " crashed");
      } else if (event.kind().equals("Led") && replica != leader) {
        leader = replica;
        add(nowNs, "leader " + replica);
      }
    }

    private void add(long nowNs, String label) {
      all.add(new Chart.Mark(nowNs, label));
    }

    synchronized List<Chart.Mark> all() {
      return List.copyOf(all);
    }
  }
}
