package synod.server.net;

import io.netty.channel.Channel;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import synod.server.call.Client;
import synod.server.call.MemoryBudget;
import synod.server.call.ServerSettings;

/** The times after which the server closes a connection, by {@link System#nanoTime}. */
final class ConnectionTimeouts {
  /** The stall limit while the memory budget is full. */
  private static final long SHORT_STALL_NANOS = TimeUnit.SECONDS.toNanos(2);

  /** How long a client may take to log in. */
  private static final long LOGIN_NANOS = TimeUnit.SECONDS.toNanos(30);

  /** How long a client may take to read its last reply and close the connection. */
  private static final long CLOSE_NANOS = TimeUnit.SECONDS.toNanos(5);

  private final Channel channel;
  private final ServerSettings.Limits limits;
  private final MemoryBudget memory;
  private final Parts parts;
  private final long openedAt = System.nanoTime();
  private long lastReadAt = openedAt;
  private long lastWaitedAt = openedAt;
  private long closingSince;

  /** The parts of the connection whose progress counts. */
  record Parts(
      Client client, RequestReader reader, RequestQueue requests, ConnectionWriter writer) {}

  enum Timeout {
    CLOSE,
    INCOMPLETE_REQUEST,
    UNREAD_REPLIES,
    IDLE,
    LOGIN
  }

  ConnectionTimeouts(
      Channel channel, ServerSettings.Limits limits, MemoryBudget memory, Parts parts) {
    this.channel = channel;
    this.limits = limits;
    this.memory = memory;
    this.parts = parts;
  }

  void hasRead(long at) {
    lastReadAt = at;
  }

  void beginClose() {
    closingSince = System.nanoTime();
  }

  long idleSeconds() {
    return TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - lastReadAt);
  }

  /** A client that waits for messages or for a reply is not idle. {@code idleLimit}: 0 for none. */
  Optional<Timeout> expired(long now, long idleLimit, boolean waitsForMessages) {
    long quiet = now - lastReadAt;
    if (waitsForMessages || !parts.requests().isIdle()) {
      lastWaitedAt = now;
    }
    if (parts.writer().hasEnded() && now - closingSince > CLOSE_NANOS) {
      return Optional.of(Timeout.CLOSE);
    }
    if (parts.reader().isIncomplete() && channel.config().isAutoRead() && quiet > stallNanos()) {
      return Optional.of(Timeout.INCOMPLETE_REQUEST);
    }
    if (parts.writer().isStalled(now, stallNanos())) {
      return Optional.of(Timeout.UNREAD_REPLIES);
    }
    if (idleLimit > 0 && Math.min(quiet, now - lastWaitedAt) > idleLimit) {
      return Optional.of(Timeout.IDLE);
    }
    return isUnwelcome(now) ? Optional.of(Timeout.LOGIN) : Optional.empty();
  }

  private long stallNanos() {
    long limit = limits.stallLimit().toNanos();
    return memory.isShort() ? Math.min(limit, SHORT_STALL_NANOS) : limit;
  }

  /** Clients that have not logged in must not take the places and the memory of others. */
  private boolean isUnwelcome(long now) {
    boolean isStranger =
        parts.client().user().isEmpty() || channel.pipeline().get(TlsDetector.class) != null;
    boolean isInTheWay = parts.reader().isIncomplete() && memory.isCrowded();
    return isStranger && parts.requests().isIdle() && (isInTheWay || now - openedAt > LOGIN_NANOS);
  }
}
