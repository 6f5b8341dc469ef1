package synod.paxos.learner;

import java.util.List;
import java.util.Optional;
import synod.base.Level;
import synod.paxos.Batch;
import synod.paxos.CommandResult;
import synod.paxos.Epoch;
import synod.paxos.time.LogTime;

/**
 * The replicated state, to which the learner applies chosen batches. Only the state, the batch and
 * its slot decide the effect, so that all replicas reach the same state. It lives in memory: a new
 * process builds it again from a snapshot and the log.
 */
public interface StateMachine {
  /** The last slot that was applied; 0 at first. */
  long applied();

  /** Returns the time of the log after the last applied slot. */
  LogTime logTime();

  /**
   * Applies the batch of slot {@code applied() + 1}: state, sessions and applied slot change
   * together or not at all. The results are in the order of the commands.
   */
  List<CommandResult> apply(long slot, Batch batch);

  Snapshots snapshots();

  /** The highest {@link Level} of a slot that was applied; 0 if none was. */
  default int level() {
    return applied() == 0 ? 0 : Level.NEWEST;
  }

  /**
   * Returns the epoch that the last applied membership change began. The result is empty in the
   * first epoch, which is not recorded in the state.
   */
  default Optional<Epoch> epoch() {
    return Optional.empty();
  }

  /**
   * Discards the keys of the current state, and loads the received snapshot in the background. The
   * snapshot must be {@code SOUND}. So the memory never holds two states.
   *
   * @return whether the snapshot is loaded; the caller repeats the call until it is
   */
  default boolean load() {
    return true;
  }

  /** True from the first {@link #load} until {@link #install}. No slot can be applied meanwhile. */
  default boolean isLoading() {
    return false;
  }

  /**
   * Replaces the state by the received snapshot, which must be {@code SOUND}. Afterwards {@link
   * #applied} returns the slot of the snapshot. The call waits for the disk unless {@link #load}
   * has returned true.
   */
  void install();
}
