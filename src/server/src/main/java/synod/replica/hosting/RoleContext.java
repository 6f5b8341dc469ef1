package synod.replica.hosting;

import java.util.function.LongSupplier;
import synod.base.Bytes;
import synod.diagnostics.Events;
import synod.paxos.Envelope;
import synod.paxos.Outbox;
import synod.transport.Clock;

/**
 * What the roles of one replica share.
 *
 * @param clock a monotonic clock, in ms
 */
public record RoleContext(
    Outbox.Owner owner, Filter filter, LongSupplier clock, Observers observers) {

  /** Checks incoming envelopes. Anyone who can connect can send anything. */
  public interface Filter {
    /** Whether the envelope is for this replica, and its sender may send such a message. */
    boolean admits(Envelope<?> envelope);

    /**
     * Returns whether the envelope must be dropped, as when the link to its sender is cut, or the
     * sender is in another epoch or another cluster.
     */
    boolean ignores(Envelope<?> envelope);

    /**
     * Returns whether an envelope for the elector may be that of a stranger, and must be dropped.
     *
     * @param seal empty if the envelope is not {@link synod.replica.remote.Sealed}
     */
    default boolean isForged(Envelope<?> envelope, Bytes seal) {
      return false;
    }
  }

  /** The listeners for the roles' syncs and messages. {@code clock} times the syncs. */
  public record Observers(Events.DiskListener disk, TraceRecorder trace, Clock clock) {}
}
