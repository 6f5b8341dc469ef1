package synod.replica.hosting;

import java.util.function.LongSupplier;
import java.util.function.Predicate;
import synod.diagnostics.Events;
import synod.paxos.Envelope;
import synod.paxos.Outbox;
import synod.transport.Clock;

/**
 * What the roles of one replica share.
 *
 * @param clock in ms; never falls
 */
public record RoleContext(
    Outbox.Owner owner,
    RoleContext.Filters filters,
    LongSupplier clock,
    RoleContext.Observers observers) {

  /**
   * Checks on incoming envelopes.
   *
   * @param admits whether the sender may have sent the envelope
   * @param ignores whether to drop it without a warning: see {@code MessageRouter.ignores}
   * @param needsTick whether the role must tick before it takes the envelope. Election messages
   *     arrive by Akka and do not wake the {@code IdleTicker}; measured from an old tick, the
   *     timeout of a token's next hop would be over at once
   */
  public record Filters(
      Predicate<Envelope<?>> admits,
      Predicate<Envelope<?>> ignores,
      Predicate<Envelope<?>> needsTick) {}

  /** Hear what the roles do. {@code clock} measures the syncs. */
  public record Observers(Events.DiskListener disk, TraceRecorder trace, Clock clock) {}
}
