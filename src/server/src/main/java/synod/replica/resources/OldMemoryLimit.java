package synod.replica.resources;

import java.util.Optional;
import java.util.function.LongSupplier;
import synod.base.Level;
import synod.store.KvStateMachine;
import synod.store.log.Command;
import synod.store.log.Command.SpacePressure;
import synod.store.log.Outcome.Cause;
import synod.store.log.Outcome.NotDone;

/**
 * Enforces {@code store.max-memory} for a cluster of version 0.1 whose upgrade is not finished. Its
 * log has no limit, so each replica refuses the commands of its own clients, as that version did.
 * From {@link Level#APPLIED_LIMITS} on it refuses nothing.
 */
public record OldMemoryLimit(KvStateMachine machine, LongSupplier limit) {
  public SpacePressure pressure() {
    return machine.summary().level() < Level.APPLIED_LIMITS
        ? SpacePressure.of(machine.footprint(), limit.getAsLong())
        : SpacePressure.FREE;
  }

  public Optional<NotDone> refusal(Command command) {
    return pressure() != SpacePressure.FREE && Growth.mayAddData(command)
        ? Optional.of(NotDone.of(Cause.NO_MEMORY))
        : Optional.empty();
  }
}
