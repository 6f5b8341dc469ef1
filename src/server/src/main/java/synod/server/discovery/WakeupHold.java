package synod.server.discovery;

import synod.commands.usage.Trait;
import synod.commands.usage.Usage.Kind;
import synod.diagnostics.Subscription;
import synod.heap.Account;
import synod.replica.api.Wakeup;
import synod.server.call.Call;
import synod.server.call.Connection;
import synod.server.call.Connections;
import synod.server.call.Hold;
import synod.transport.Clock;

/**
 * Keeps a replica that wakes from a pause from starting the writes of clients that have left. They
 * would overwrite what these clients have written elsewhere since.
 *
 * <p>The end of a connection comes after its requests. So during a {@link Wakeup} writes wait, and
 * the connections read on. That works with any kind of socket. A client that has only closed its
 * side looks like one that has gone, and loses its connection at its next write too.
 */
public final class WakeupHold implements Hold {
  /** Behind so much input, the end of a connection may still wait at the client's machine. */
  private static final int LONG_INPUT_BYTES = 32 << 10;

  private final Wakeup wakeup;
  private final Connections connections;
  private final Clock clock;
  private boolean needsInput;

  public WakeupHold(Wakeup wakeup, Connections connections, Clock clock) {
    this.wakeup = wakeup;
    this.connections = connections;
    this.clock = clock;
  }

  public Subscription follow() {
    return wakeup.follow(this::update);
  }

  private void update() {
    needsInput = wakeup.isInProgress(clock.now());
    for (Connection each : connections.all()) {
      if (each.hasEnded()) {
        each.pipeline().abandon();
      }
      each.wake();
    }
  }

  @Override
  public boolean needsInput() {
    return needsInput;
  }

  /** It reads no clock. The gateway stops a write that was read just before the pause. */
  @Override
  public boolean admits(Call call) {
    Connection connection = call.connection();
    boolean isWakingUp = wakeup.isInProgress(connection.readAt());
    if (!(isWakingUp || connection.pipeline().isAbandoned()) || !mayWrite(call)) {
      return true;
    }
    if (!isWakingUp) {
      connection.close();
    } else if (connection.hasEnded()
        || call.client().memory().held(Account.INPUT) >= LONG_INPUT_BYTES) {
      wakeup.extend(connection.readAt());
    }
    return false;
  }

  private static boolean mayWrite(Call call) {
    return call.kind().isWrite()
        || (call.kind() == Kind.EXCLUSIVE && !call.has(Trait.LOGS_IN) && !call.has(Trait.ONLY_ASKS))
        || call.spec().filter(spec -> spec.isAct(call.arguments())).isPresent();
  }
}
