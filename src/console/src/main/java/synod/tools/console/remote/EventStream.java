package synod.tools.console.remote;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.function.BiConsumer;
import synod.diagnostics.EventLine;
import synod.diagnostics.Fact;

/** Follows the events of replicas. Each replica has its own connection and thread. */
public final class EventStream implements AutoCloseable {
  /** The kind of the event that stands for a replica that cannot be reached. */
  public static final String UNREACHABLE = "Unreachable";

  /** The kind of the event that stands for a connection that has ended. */
  public static final String DISCONNECTED = "Disconnected";

  private static final int CONNECT_TIMEOUT_MS = 3000;

  private final List<RespConnection> connections = new ArrayList<>();
  private final CountDownLatch ended;
  private volatile boolean closed;

  /**
   * Connects to the replicas, and skips those that are down or paused.
   *
   * @param listener receives the id of a replica and its event, on other threads
   */
  public EventStream(List<Address> replicas, BiConsumer<Integer, Fact.Happened> listener) {
    ended = new CountDownLatch(replicas.size());
    for (Address replica : replicas) {
      try {
        RespConnection connection = new RespConnection(replica, CONNECT_TIMEOUT_MS);
        RespReply reply = connection.call(List.of("SYNOD", "EVENTS", "FIELDS"));
        connection.setTimeout(0);
        connections.add(connection);
        if (reply instanceof RespReply.Failure failure) {
          listener.accept(replica.id(), refused(failure));
        }
        Daemon.start("events-" + replica.id(), () -> read(replica, connection, listener));
      } catch (IOException e) {
        ended.countDown();
        listener.accept(
            replica.id(),
            Advice.onRefusal(e)
                .map(why -> event("Refused", why))
                .orElse(event(UNREACHABLE, "is down")));
      }
    }
  }

  /** The connection stays open, so that this is told once. */
  private static Fact.Happened refused(RespReply.Failure failure) {
    return event("Refused", "shows no events to this client: " + Advice.on(failure));
  }

  private static Fact.Happened event(String kind, String text) {
    return new Fact.Happened("process", kind, "", 0, text);
  }

  private void read(
      Address replica, RespConnection connection, BiConsumer<Integer, Fact.Happened> listener) {
    try {
      while (connection.read() instanceof RespReply.Text event) {
        listener.accept(replica.id(), EventLine.parse(event.text()));
      }
    } catch (IOException | IllegalArgumentException e) {
      if (!closed) {
        listener.accept(replica.id(), event(DISCONNECTED, "connection lost: " + e.getMessage()));
      }
    } finally {
      ended.countDown();
    }
  }

  /** The number of replicas that could be reached. */
  public int connected() {
    return connections.size();
  }

  /** Reaches zero when all connections have ended. */
  public CountDownLatch ended() {
    return ended;
  }

  @Override
  public void close() {
    closed = true;
    connections.forEach(RespConnection::close);
  }
}
