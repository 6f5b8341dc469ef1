package synod.client;

import java.util.Optional;
import java.util.function.Consumer;
import synod.client.core.Freshness;

/**
 * Follows whether the store serves a client. While it is open, the client probes its replica once a
 * second, also if the application is idle.
 *
 * <p>The client is <em>connected</em> if a quorum has confirmed a probe that was sent in the last 3
 * s. An open socket is not enough: a replica that hangs or is cut off from its quorum confirms
 * nothing. A change of the leader or of the replica that takes less than 2 s goes unreported.
 *
 * <p>The state says nothing about locks, which have their own times: see {@link HeldLock#onLost}.
 * While the client is not connected, it retries requests as usual.
 */
public final class ConnectionWatch implements AutoCloseable {
  private final Context context;
  private final TimedFlag isConnected;
  private volatile boolean isClosed;

  /** Used only inside a step. */
  private Optional<Freshness> freshness = Optional.empty();

  ConnectionWatch(Context context, Consumer<Boolean> listener) {
    this.context = context;
    this.isConnected = new TimedFlag(context);
    isConnected.add(listener);
    context.host.post(core -> freshness = Optional.of(core.probes().follow(isConnected::setUntil)));
  }

  /**
   * Whether the client is connected at this moment. Sends nothing and never blocks. It is false
   * until the first probe is confirmed, and after this watch or the client is closed.
   */
  public boolean isConnected() {
    return !isClosed && isConnected.isSet();
  }

  /** Ends the probes, and the calls of the listener. A running call is not interrupted. */
  @Override
  public void close() {
    isClosed = true;
    isConnected.removeListeners();
    context.host.post(core -> freshness.ifPresent(Freshness::close));
  }
}
