package synod.store;

import java.util.List;
import java.util.Optional;
import synod.base.Bytes;
import synod.base.Rules;
import synod.commands.Database;
import synod.store.keys.Calls;
import synod.store.keys.Keyspace;
import synod.store.log.Command.CallLimits;
import synod.store.log.CommandId;

/**
 * The state between two commands of the slot that is being applied. Only this replica reads it.
 *
 * <ol>
 *   <li>A read sees the earlier commands of the slot, at the time of the slot.
 *   <li>A read changes nothing that the slot computes. It has a view of its own, with its own
 *       budget, work and random numbers.
 *   <li>A read gets the steps that were promised to it, and the reads of a slot share some ms
 *       beyond that. No read begins after half of {@link Database#MAX_WORK}, and nothing is frozen
 *       after twice that limit.
 *   <li>A read never throws.
 * </ol>
 */
public final class InterimState {
  private static final long SHARED_STEPS = Database.MAX_WORK / 4;

  /** Freezing costs so many steps, and those of copying the staged bytes. */
  private static final long STEPS_TO_FREEZE = 200;

  private final Keyspace slot;
  private final TableReader reader;
  private long steps;

  /** Reads between the commands of slots, on the thread that applies them. It must not throw. */
  public interface Observer {
    Observer NONE = new Observer() {};

    /** This command is about to run. A repeat or a deferred command does not run. */
    default void before(CommandId command, InterimState state) {}

    /** A snapshot is about to replace the state. It may contain any command that was sent. */
    default void beforeSnapshot() {}
  }

  InterimState(Keyspace slot, TableReader reader) {
    this.slot = slot;
    this.reader = reader;
  }

  /** Runs a command that only reads. Empty if the slot has no time left for it. */
  public Optional<MeasuredRead> read(List<Bytes> arguments, CallLimits limits, long promised) {
    if (steps >= Database.MAX_WORK / 2) {
      return Optional.empty();
    }
    long allowed = Math.max(SHARED_STEPS - steps, promised);
    try {
      Optional<MeasuredRead> read = reader.readWithin(slot, arguments, limits, allowed);
      steps += read.isPresent() ? read.get().steps() : allowed;
      return read;
    } catch (RuntimeException fault) {
      return Optional.of(new MeasuredRead(Calls.fault(fault), 0, 0));
    }
  }

  /** Keeps this state for later reads. Empty if the slot has no time left for that. */
  public Optional<FrozenState> freeze() {
    if (steps >= 2 * Database.MAX_WORK) {
      return Optional.empty();
    }
    try {
      FrozenState frozen = new FrozenState(slot, reader);
      steps +=
          STEPS_TO_FREEZE + frozen.bytes() / Rules.NEWEST.prices().steps().copiedBytesPerStep();
      return Optional.of(frozen);
    } catch (RuntimeException fault) {
      return Optional.empty(); // a line in the slot's log would count towards its memory
    }
  }
}
