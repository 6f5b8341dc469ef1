package synod.server.discovery;

import java.time.Duration;
import java.util.HashSet;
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
import synod.server.call.Holds;
import synod.server.call.WaitReason;
import synod.transport.EventLoop;

/**
 * Keeps a replica that wakes from a pause from starting the writes of clients that have left. They
 * would overwrite what these clients have written elsewhere since.
 *
 * <p>The end of a connection comes after its requests. So during a {@link Wakeup} writes wait, and
 * the connections keep reading. That works with any kind of socket. A client that has only closed
 * its side looks like one that has gone, so this hold drops its next write.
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
  private final Holds holds;
  private final EventLoop loop;

  /** The ids of the clients that were sending during the last wake-up. */
  private final Set<Long> senders = new HashSet<>();

  /** The connections whose large write waits. */
  private final Set<Connection> doubted = new HashSet<>();

  private long wokeAt;

  public WakeupHold(Wakeup wakeup, Connections connections, Holds holds, EventLoop loop) {
    this.holds = holds;
    this.wakeup = wakeup;
    this.connections = connections;
    this.loop = loop;
  }

  public Subscription follow() {
    return wakeup.follow(this::update);
  }

  private void update() {
    holds.setWakingUp(wakeup.isInProgress(loop.now()));
    wokeAt = holds.isWakingUp() ? loop.now() : wokeAt;
    senders.clear();
    for (Connection each : connections.all()) {
      if (each.readAt() - wokeAt >= 0) {
        senders.add(each.client().id());
      }
      resume(each);
    }
  }

  private static void resume(Connection connection) {
    if (connection.state().hasEnded()) {
      connection.pipeline().abandon();
      if (connection.unanswered().anyMatch(WakeupHold::mayWrite)) {
        connection.guarded(Guard.PAUSE);
      }
    }
    connection.wake();
  }

  /** It reads no clock. The gateway stops a write that was read just before the pause. */
  @Override
  public WaitReason reasonToWait(Call call) {
    Connection connection = call.connection();
    boolean isEarly = wakeup.isInProgress(connection.readAt());
    if (!(isEarly || connection.pipeline().isAbandoned())) {
      boolean mayStart = call.request().bytes() < LONG_INPUT_BYTES || admitsLarge(call);
      return mayStart ? WaitReason.NONE : WaitReason.WAKEUP;
    }
    if (call.answered() || !mayWrite(call)) {
      return WaitReason.NONE;
    }
    boolean hasLongInput = call.client().memory().held(Account.INPUT) >= LONG_INPUT_BYTES;
    if (isEarly && (connection.state().hasEnded() || hasLongInput)) {
      wakeup.extend(connection.readAt());
    }
    return isEarly ? WaitReason.WAKEUP : WaitReason.LEFT_IN_PAUSE;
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
