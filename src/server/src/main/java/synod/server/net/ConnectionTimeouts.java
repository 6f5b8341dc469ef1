package synod.server.net;

import io.netty.channel.Channel;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import synod.server.call.Client;

/** The timeouts of one connection, measured by the event loop's clock. */
final class ConnectionTimeouts {
  /** How long a client may neither send nor read while others wait for its memory. */
  static final long STALL_NANOS = TimeUnit.SECONDS.toNanos(2);

  /** How long a client may take to log in. */
  private static final long LOGIN_NANOS = TimeUnit.SECONDS.toNanos(30);

  /** How long a client may take to read its last reply and close the connection. */
  private static final long CLOSE_NANOS = TimeUnit.SECONDS.toNanos(5);

  private final Lifecycle life;
  private final Channel channel;
  private final Client client;
  private final RequestQueue requests;
  private final ConnectionWriter writer;
  private long lastReadAt;
  private long lastWaitedAt;
  private long resumedAt;
  private long loginBeganAt;

  enum Timeout {
    CLOSE,
    IDLE,
    LOGIN
  }

  ConnectionTimeouts(
      Lifecycle life, Client client, RequestQueue requests, ConnectionWriter writer) {
    this.life = life;
    this.channel = life.channel();
    this.client = client;
    this.requests = requests;
    this.writer = writer;
    this.lastReadAt = client.connectedAt();
    this.lastWaitedAt = client.connectedAt();
    this.resumedAt = client.connectedAt();
    this.loginBeganAt = client.connectedAt();
  }

  void hasRead(long at) {
    lastReadAt = at;
  }

  /** The server reads again. Until now, the client could not send. */
  void resumesReading(long at) {
    resumedAt = at;
  }

  long lastReadAt() {
    return lastReadAt;
  }

  /** A client that waits for messages or for a reply is not idle. {@code idleLimit}: 0 for none. */
  Optional<Timeout> expired(long now, long idleLimit, boolean waitsForMessages) {
    if (waitsForMessages || !requests.isIdle()) {
      lastWaitedAt = now;
    }
    if (life.state().isClosing()
        && writer.unsentBytes() == 0
        && now - writer.lastProgressAt() > CLOSE_NANOS) {
      return Optional.of(Timeout.CLOSE);
    }
    if (idleLimit > 0 && Math.min(now - lastReadAt, now - lastWaitedAt) > idleLimit) {
      return Optional.of(Timeout.IDLE);
    }
    if (!isStranger()) {
      return Optional.empty();
    }
    // A handshake has its own timeouts, and may wait for those of other clients.
    loginBeganAt = channel.pipeline().get(TlsHandshake.class) == null ? loginBeganAt : now;
    boolean isLate = now - loginBeganAt > LOGIN_NANOS;
    return isLate ? Optional.of(Timeout.LOGIN) : Optional.empty();
  }

  /**
   * Whether the client makes no progress although the server waits for it, or has not logged in.
   */
  boolean isStalled(long now, boolean waitsForMessages) {
    boolean shouldSend = requests.isIdle() && !waitsForMessages && now - resumedAt > STALL_NANOS;
    boolean isItsMove = writer.unsentBytes() > 0 || client.isWaiting() || shouldSend;
    long quiet = Math.min(now - lastReadAt, now - writer.lastProgressAt());
    return isStranger() || (isItsMove && quiet > STALL_NANOS);
  }

  private boolean isStranger() {
    return requests.isIdle()
        && (client.user().isEmpty() || channel.pipeline().get(TlsDetector.class) != null);
  }
}
