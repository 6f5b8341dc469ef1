package synod.store;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import synod.base.Rules;
import synod.commands.Database;
import synod.commands.Reply;
import synod.store.keys.Calls;
import synod.store.keys.Keyspace;
import synod.store.keys.Query;
import synod.store.keys.StagedSlot;
import synod.store.log.Command.CallLimits;
import synod.store.log.CommandId;
import synod.store.tables.TooLongForLock;

/**
 * The state between two commands of the slot that is being applied. Only this replica reads it.
 *
 * <ol>
 *   <li>A read sees the earlier commands of the slot, at the time of the slot.
 *   <li>A read changes nothing that the slot computes. It reads the tables, with its own budget,
 *       work and random numbers.
 *   <li>No read begins once those of the slot have worked for half of {@link Database#MAX_WORK},
 *       and nothing is frozen after twice that limit.
 *   <li>A read never throws.
 * </ol>
 */
public final class InterimState {
  /** {@link Keyspace#work} does not count the search for a key. */
  private static final int STEPS_PER_ARGUMENT = 25;

  /** The roots of a frozen state, and the inner nodes that the next change leaves to it. */
  private static final int BYTES_TO_FREEZE = 8 << 10;

  private static final long STEPS_TO_FREEZE = 200;

  private static final int BYTES_PER_STEP = Rules.NEWEST.prices().steps().copiedBytesPerStep();

  private final StagedSlot staged;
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

  InterimState(StagedSlot staged, TableReader reader) {
    this.staged = staged;
    this.slot = staged.keys();
    this.reader = reader;
  }

  /** This state has exactly the changes with a lower version. */
  public long nextVersion() {
    return staged.versionOfNextCommand();
  }

  /** Runs a command that only reads. Empty if it needs a {@linkplain #freeze frozen} state. */
  public Optional<Reply> read(Query query, CallLimits limits) {
    if (steps >= Database.MAX_WORK / 2) {
      return Optional.empty();
    }
    slot.writeKeys(); // a fault here is one of the slot, which would write the same keys at its end
    try {
      Keyspace view = reader.readerOf(slot, limits);
      Optional<Reply> reply = readBriefly(query, view);
      steps +=
          (long) STEPS_PER_ARGUMENT * query.size()
              + Math.max(view.work(), reply.isPresent() ? 0 : TableReader.ALLOWANCE);
      return reply;
    } catch (RuntimeException fault) {
      return Optional.of(Calls.fault(fault));
    }
  }

  private static Optional<Reply> readBriefly(Query query, Keyspace view) {
    try {
      return Optional.of(view.tables().readWithin(TableReader.ALLOWANCE, () -> query.run(view)));
    } catch (TooLongForLock tooLong) {
      return Optional.empty();
    }
  }

  /**
   * Keeps this state for later reads. Empty if the slot has no time left for that.
   *
   * @param earlier a state that the caller keeps anyway. The two may share records
   */
  public Optional<Kept> freeze(@Nullable Kept earlier) {
    if (steps >= 2 * Database.MAX_WORK) {
      return Optional.empty();
    }
    slot.writeKeys();
    try {
      Kept kept = new Kept(this, earlier);
      steps += STEPS_TO_FREEZE + kept.bytes / BYTES_PER_STEP;
      return Optional.of(kept);
    } catch (RuntimeException fault) {
      return Optional.empty(); // a line in the slot's log would count towards its memory
    }
  }

  /** A frozen state from within a slot. */
  public static final class Kept {
    private final FrozenState state;
    private final long slot;
    private final long unshared;
    private final long bytes;

    private Kept(InterimState of, @Nullable Kept earlier) {
      Keyspace frozen = of.slot.freeze();
      TableReader reader = of.reader;
      this.state =
          new FrozenState(
              (limits, inPages) -> reader.readerOf(frozen, limits), reader.heapOfFrozen());
      this.slot = reader.begun();
      this.unshared = frozen.tables().unshared();
      long since = earlier != null && earlier.slot == slot ? earlier.unshared : unshared;
      this.bytes = BYTES_TO_FREEZE + unshared - since;
    }

    public FrozenState state() {
      return state;
    }

    /** The memory that it takes in addition to the earlier state. */
    public long bytes() {
      return bytes;
    }
  }
}
