package synod.server.discovery;

import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import synod.commands.usage.Trait;
import synod.commands.usage.Usage.Kind;
import synod.diagnostics.Subscription;
import synod.heap.Account;
import synod.replica.api.Wakeup;
import synod.server.call.Call;
import synod.server.call.Connection;
import synod.server.call.Connections;
import synod.server.call.Guards.Guard;
import synod.server.call.Hold;
import synod.transport.EventLoop;

/**
 * Keeps a replica that wakes from a pause from starting the writes of clients that have left. They
 * would overwrite what these clients have written elsewhere since.
 *
 * <p>The end of a connection comes after its requests. So during a {@link Wakeup} writes wait, and
 * the connections keep reading. That works with any kind of socket. A client that has only closed
 * its side looks like one that has gone, so this hold {@linkplain #blocks blocks} its next write.
 *
 * <p>A large request may take longer to arrive than the wake-up lasts. So the next large write of a
 * connection that was sending then waits once more, to see whether the end follows it.
 */
public final class WakeupHold implements Hold {
  /**
   * After this much input, the end of the connection may still be queued at the client's machine.
   */
  private static final int LONG_INPUT_BYTES = 32 << 10;

  /** The end follows the last byte of a request within a round trip. */
  private static final Duration WAIT_FOR_END = Duration.ofMillis(200);

  private final Wakeup wakeup;
  private final Connections connections;
  private final EventLoop loop;

  /** The ids of the clients that were sending during the last wake-up. */
  private final Set<Long> senders = new HashSet<>();

  /** The connections whose large write waits. */
  private final Set<Connection> doubted = new HashSet<>();

  private boolean isWakingUp;
  private long wokeAt;

  public WakeupHold(Wakeup wakeup, Connections connections, EventLoop loop) {
    this.wakeup = wakeup;
    this.connections = connections;
    this.loop = loop;
  }

  public Subscription follow() {
    return wakeup.follow(this::update);
  }

  private void update() {
    isWakingUp = wakeup.isInProgress(loop.now());
    wokeAt = isWakingUp ? loop.now() : wokeAt;
    senders.clear();
    for (Connection each : connections.all()) {
      if (each.readAt() - wokeAt >= 0) {
        senders.add(each.client().id());
      }
      resume(each);
    }
  }

  private static void resume(Connection connection) {
    if (connection.hasEnded()) {
      connection.pipeline().abandon();
      if (connection.unanswered().anyMatch(WakeupHold::mayWrite)) {
        connection.guarded(Guard.PAUSE);
      }
    }
    connection.wake();
  }

  @Override
  public boolean needsInput() {
    return isWakingUp || !doubted.isEmpty();
  }

  /** It reads no clock. The gateway stops a write that was read just before the pause. */
  @Override
  public boolean admits(Call call) {
    Connection connection = call.connection();
    boolean isEarly = wakeup.isInProgress(connection.readAt());
    if (!(isEarly || connection.pipeline().isAbandoned())) {
      return call.request().bytes() < LONG_INPUT_BYTES || admitsLarge(call);
    }
    if (call.answered() || !mayWrite(call)) {
      return true;
    }
    boolean hasLongInput = call.client().memory().held(Account.INPUT) >= LONG_INPUT_BYTES;
    if (isEarly && (connection.hasEnded() || hasLongInput)) {
      wakeup.extend(connection.readAt());
    }
    return false;
  }

  /** The wake-up has found the end of the connection, and is over. */
  @Override
  public Optional<Guard> blocks(Call call) {
    Connection connection = call.connection();
    boolean isStale =
        connection.pipeline().isAbandoned() && !wakeup.isInProgress(connection.readAt());
    return isStale && mayWrite(call) ? Optional.of(Guard.PAUSE) : Optional.empty();
  }

  private boolean admitsLarge(Call call) {
    Connection connection = call.connection();
    if (mayWrite(call) && senders.remove(call.client().id()) && doubted.add(connection)) {
      loop.after(
          WAIT_FOR_END,
          () -> {
            doubted.remove(connection);
            resume(connection);
          });
    }
    return !doubted.contains(connection);
  }

  private static boolean mayWrite(Call call) {
    return call.kind().isWrite()
        || (call.kind() == Kind.EXCLUSIVE && !call.has(Trait.LOGS_IN) && !call.has(Trait.ONLY_ASKS))
        || call.isAct();
  }
}
