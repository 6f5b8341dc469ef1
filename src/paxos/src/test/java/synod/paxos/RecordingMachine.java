package synod.paxos;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import synod.base.Invariant;
import synod.base.Level;
import synod.fixtures.Batches;
import synod.memory.MemorySnapshots;
import synod.paxos.learner.StateMachine;
import synod.paxos.time.LogTime;

/** A state machine that remembers the applied batches. */
public final class RecordingMachine implements StateMachine {
  private final List<Batch> batches = new ArrayList<>();
  private final MemorySnapshots snapshots = new MemorySnapshots(this::made);
  private final BiConsumer<Long, Batch> watcher;
  private LogTime time = LogTime.ZERO;
  private Optional<Epoch> epoch = Optional.empty();
  private boolean loadsAtOnce = true;
  private boolean isLoading;

  public RecordingMachine(BiConsumer<Long, Batch> watcher) {
    this.watcher = watcher;
  }

  @Override
  public long applied() {
    return batches.size();
  }

  @Override
  public LogTime logTime() {
    return time;
  }

  @Override
  public List<CommandResult> apply(long slot, Batch batch) {
    Invariant.check(slot == applied() + 1, "%s applied after %s", slot, applied());
    batches.add(batch);
    time = time.after(batch, Level.NEWEST);
    if (batch.endsEpoch()) {
      epoch = Optional.of(Epoch.decode(batch.commands()).after(slot));
    }
    watcher.accept(slot, batch);
    return batch.noOp() ? List.of() : List.of(new CommandResult(slot, 1, batch.commands()));
  }

  /** Of the changes that it has applied itself. */
  @Override
  public Optional<Epoch> epoch() {
    return epoch;
  }

  @Override
  public MemorySnapshots snapshots() {
    return snapshots;
  }

  /** Whether a received snapshot is loaded from now on, or the disk hangs. */
  public void loads(boolean atOnce) {
    loadsAtOnce = atOnce;
  }

  @Override
  public boolean load() {
    isLoading = true;
    return loadsAtOnce;
  }

  @Override
  public boolean isLoading() {
    return isLoading;
  }

  @Override
  public void install() {
    isLoading = false;
    List<Batch> taken = Batches.of(snapshots.take());
    batches.clear();
    batches.addAll(taken);
    recount();
  }

  private MemorySnapshots.Made made() {
    return Batches.made(batches);
  }

  public void checkForEver() {
    snapshots.checkForEver();
  }

  public List<Batch> batches() {
    return List.copyOf(batches);
  }

  /** A new process has applied the slots that are applied in the log, and no more. */
  public void goBackTo(long slot) {
    batches.subList(Math.toIntExact(slot), batches.size()).clear();
    recount();
  }

  private void recount() {
    time = LogTime.ZERO;
    batches.forEach(batch -> time = time.after(batch, Level.NEWEST));
  }
}
