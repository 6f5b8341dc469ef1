package synod.server.call;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import synod.gateway.Pipeline;
import synod.transport.EventLoop;

/** The connection of a client, as commands see it. */
public interface Connection {
  Client client();

  /** The thread that owns this connection. */
  EventLoop loop();

  /** The reads of the store that have no reply yet. */
  Pipeline pipeline();

  /** Makes them at the first call: most clients never subscribe. */
  ClientSubscriptions subscriptions();

  boolean isSubscriber();

  /** The time of the last read. Each request that is parsed by now had arrived then. */
  long readAt();

  /** The fields of CLIENT LIST. */
  Map<String, Object> fields();

  /** These fields as one line. */
  default String describe() {
    return fields().entrySet().stream().map(Map.Entry::toString).collect(Collectors.joining(" "));
  }

  /** Any thread may ask, so that a worker can skip the work for a client that has left. */
  boolean isOpen();

  /** Whether no further requests come: the client has closed its side, or the server ends. */
  boolean hasEnded();

  /** The requests that have no reply yet, started or not. */
  Stream<Call> unanswered();

  /** Whether the last reply has been written, and only the socket is left. */
  boolean isClosing();

  /** Has the client's machine probed often from now on: see {@code KeepAlive}. */
  void probeAsWorker();

  /** Whether the machine has stopped answering these probes. */
  boolean isSilent();

  /** A reply or an event is ready. */
  void wake();

  /** Sends the events of a feed to the client, in place of those of an earlier one. */
  void follow(Feed events);

  void endFeed();

  /** Ignores all further requests, and returns what closes the connection after the last reply. */
  Runnable endInput();

  /**
   * Closes the connection if its user is gone, or if it has subscriptions, which were allowed by
   * the old rights. What has started is answered. The client's cache ends.
   */
  void rightsChanged();

  /** Closes the connection if it has been idle for too long, by the clock of the loop. */
  void sweep(long now);

  /**
   * Ignores all further requests, and closes the connection once the others are answered. The
   * result is complete then.
   */
  CompletableFuture<Void> finish();

  /** Unanswered requests get no reply. */
  void close();
}
