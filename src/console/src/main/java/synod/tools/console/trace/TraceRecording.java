package synod.tools.console.trace;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import synod.diagnostics.Entry;
import synod.diagnostics.Fact;
import synod.diagnostics.TraceFormat;
import synod.tools.console.remote.Address;
import synod.tools.console.remote.Daemon;
import synod.tools.console.remote.RespConnection;
import synod.tools.console.remote.RespReply;

/**
 * Records the traces of all replicas. Reconnects to replicas that restart, and adds an entry for
 * the end and the return of each process.
 */
final class TraceRecording implements AutoCloseable {
  static final int MAX_ENTRIES = 200_000;

  private static final long CONNECT_TIMEOUT_MS = 1000;

  /** How long to wait at the end for messages that are on their way. */
  private static final long GRACE_MS = 200;

  private final List<Entry> entries = new ArrayList<>();
  private final Map<Integer, RespConnection> connections = new ConcurrentHashMap<>();
  private final Map<Integer, Entry> lastEntries = new TreeMap<>();
  private final TreeSet<Integer> downAtStart = new TreeSet<>();
  private final TreeSet<Integer> disconnected = new TreeSet<>();
  private final Map<Integer, Long> dropped = new TreeMap<>();
  private final CountDownLatch connected;
  private final CountDownLatch full = new CountDownLatch(1);
  private volatile boolean closed;

  TraceRecording(List<Address> replicas) {
    this.connected = new CountDownLatch(replicas.size());
    for (Address replica : replicas) {
      AtomicBoolean tried = new AtomicBoolean();
      Daemon.repeat(
          "trace-" + replica.id(), () -> !closed, () -> read(replica, tried.getAndSet(true)));
    }
  }

  /**
   * Waits until all replicas are connected or known to be down. Continues without a replica that
   * hangs. Returns false if all are down.
   */
  boolean awaitStart() {
    try {
      boolean complete = connected.await(CONNECT_TIMEOUT_MS, TimeUnit.MILLISECONDS);
      return !(complete && connections.isEmpty());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  /** Waits for some time, or until the recording is full, and then releases {@code done}. */
  void awaitEnd(Duration time, CountDownLatch done) {
    try {
      if (full.await(time.toMillis(), TimeUnit.MILLISECONDS)) {
        closed = true;
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    done.countDown();
  }

  /** The replicas that were down at the start. */
  synchronized List<Integer> down() {
    return List.copyOf(downAtStart);
  }

  // ---------------------------------------------------------------- recording

  private void read(Address replica, boolean reconnects) {
    try (RespConnection connection = new RespConnection(replica, 0)) {
      startTrace(connection);
      connections.put(replica.id(), connection);
      if (!reconnects) {
        connected.countDown();
      }
      while (!closed && connection.read() instanceof RespReply.Text line) {
        handleLine(replica.id(), line.text());
      }
    } catch (IOException e) {
      handleDisconnect(replica.id(), reconnects);
    } finally {
      connections.remove(replica.id());
    }
  }

  private static void startTrace(RespConnection connection) throws IOException {
    RespReply reply = connection.call(List.of("SYNOD", "TRACE", "FIELDS"));
    if (reply instanceof RespReply.Failure failure) {
      throw new IOException(failure.message());
    }
  }

  private synchronized void handleDisconnect(int id, boolean reconnects) {
    Entry last = lastEntries.remove(id);
    if (closed) {
      return;
    }
    disconnected.add(id);
    if (last != null) {
      String text = "process ended, or cannot be reached";
      Fact ended = new Fact.Happened("process", "Ended", "", 0, text);
      add(new Entry(id, last.place() + 1, last.micros(), ended));
    } else if (!reconnects) {
      downAtStart.add(id);
      connected.countDown();
    }
  }

  private synchronized void handleLine(int id, String line) {
    OptionalLong missing = TraceFormat.dropped(line);
    if (missing.isPresent()) {
      dropped.merge(id, missing.getAsLong(), Long::sum);
      return;
    }
    Entry entry = TraceFormat.parse(line);
    if (disconnected.remove(id)) {
      Fact began = new Fact.Happened("process", "Began", "", 0, "process answers again");
      add(new Entry(id, Math.max(entry.place() - 1, 0), entry.micros(), began));
    }
    lastEntries.put(id, entry);
    add(entry);
  }

  private void add(Entry entry) {
    if (entries.size() < MAX_ENTRIES) {
      entries.add(entry);
    } else {
      full.countDown();
    }
  }

  // ---------------------------------------------------------------- the end

  /** Ends the recording and returns its entries. */
  List<Entry> stop() {
    try {
      TimeUnit.MILLISECONDS.sleep(closed ? 0 : GRACE_MS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    close();
    synchronized (this) {
      return List.copyOf(entries);
    }
  }

  /** Says whether entries are missing. */
  synchronized List<String> warnings() {
    List<String> warnings = new ArrayList<>();
    dropped.forEach((id, count) ->
        warnings.add(
            "the trace of replica " + id + " is incomplete: " + count + " entries are missing"));
    if (full.getCount() == 0) {
      warnings.add("the trace is full: it ends after " + MAX_ENTRIES + " messages and events");
    }
    return warnings;
  }

  @Override
  public void close() {
    closed = true;
    connections.values().forEach(RespConnection::close);
  }
}
