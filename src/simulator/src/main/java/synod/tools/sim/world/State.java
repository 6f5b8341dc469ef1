package synod.tools.sim.world;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import synod.base.Bytes;
import synod.memory.MemorySnapshots;
import synod.memory.state.MemoryState;
import synod.paxos.Batch;
import synod.paxos.CommandResult;
import synod.paxos.Epoch;
import synod.paxos.learner.Snapshots;
import synod.paxos.learner.StateMachine;
import synod.paxos.time.LogTime;
import synod.store.KvStateMachine;
import synod.store.SnapshotReader;
import synod.store.SnapshotWriter;
import synod.store.StoreReader;
import synod.store.events.ChangeHistory;
import synod.store.members.StoredCapacities;
import synod.store.tables.StateSummary;
import synod.store.tables.Tables;

/**
 * The state machine of a replica. Its state is in memory: a new process loads the newest snapshot,
 * and applies the slots that the log has after it.
 */
public final class State implements StateMachine {
  /** On average a snapshot is made after so many slots. */
  private static final int SLOTS_PER_SNAPSHOT = 20;

  private static final int MAX_TICKS_TO_LOAD = 4;

  private final SimulatedJournal disk;
  private final Listener listener;
  private final SplittableRandom random;
  private final MachineLocale locale;
  private final MemoryState store = new MemoryState();
  private Tables snapshot = new Tables();
  private long snapshotSlot;

  /** The results of the present slot, as the state has made them. */
  private final List<CommandResult> whole = new ArrayList<>();

  private KvStateMachine machine = open();

  /** Counts the processes. A snapshot that an earlier process has begun is never finished. */
  private int process;

  private boolean making;
  private boolean cutAtCommit;
  private long misapplied;
  private long ticksToLoad;

  interface Listener {
    void applied(long slot, Batch batch, List<CommandResult> results);

    /** A snapshot has replaced the state that had applied the slot {@code before}. */
    void installed(long before);

    /** Runs the task a little later, after all earlier ones. */
    void inBackground(Runnable task);
  }

  State(SimulatedJournal disk, Listener listener, SplittableRandom random, MachineLocale locale) {
    this.disk = disk;
    this.listener = listener;
    this.random = random;
    this.locale = locale;
  }

  /** Starts as if so many no-ops had been applied. */
  void skip(long slots) {
    keep(Tables.startingAfter(slots), slots);
    reload();
  }

  /** Starts with a state that the log here has not led to. */
  void become(Tables other) {
    keep(other, StateSummary.read(other).applied());
    reload();
  }

  /** The state that a process would load now from a copy of the disk. */
  State copy(SimulatedJournal copied) {
    State copy = new State(copied, listener, random, locale);
    copy.keep(snapshot.copy(), snapshotSlot);
    copy.reload();
    return copy;
  }

  /** That of the next process, or of the present one. */
  KvStateMachine machine() {
    return machine;
  }

  /** A copy of the state. */
  public Tables tables() {
    return store.tables().copy();
  }

  /** Loads the state that the next process finds on the disk. */
  void reload() {
    process++;
    store.snapshots().forgetUnfinished();
    making = false;
    cutAtCommit = false;
    store.become(snapshot.copy());
    machine = open();
    for (Batch batch : disk.after(machine.applied())) {
      long slot = machine.applied() + 1;
      locale.call(() -> machine.apply(slot, batch));
    }
  }

  /** A replica drops large answers that are not for its own clients, and the checks need them. */
  private KvStateMachine open() {
    KvStateMachine opened = KvStateMachine.open(store);
    opened.handOverWith(result -> {
      whole.add(result);
      return result;
    });
    return opened;
  }

  /** The log may have lost slots that a snapshot has: it goes on after the snapshot then. */
  void catchUpJournal() {
    if (machine.applied() > disk.applied()) {
      disk.skipTo(machine.applied());
    }
  }

  @Override
  public long applied() {
    return machine.applied();
  }

  @Override
  public LogTime logTime() {
    return machine.logTime();
  }

  @Override
  public List<CommandResult> apply(long slot, Batch batch) {
    Batch taken =
        slot == misapplied
            ? new Batch(
                batch.level(), batch.time() + 1, batch.timeOfDay(), batch.run(), Bytes.EMPTY)
            : batch;
    whole.clear();
    List<CommandResult> results = locale.call(() -> machine.apply(slot, taken));
    listener.applied(slot, batch, List.copyOf(whole));
    if (cutAtCommit) {
      throw new SimulatedJournal.PowerCut("at a commit");
    }
    if (random.nextInt(SLOTS_PER_SNAPSHOT) == 0) {
      makeSnapshot();
    }
    return results;
  }

  /** Writes a snapshot piece by piece, while slots are applied. One is made at a time. */
  private void makeSnapshot() {
    if (!making) {
      making = true;
      Tables written = new Tables();
      SnapshotWriter writer = new SnapshotWriter(store.tables());
      write(new Draft(writer, written, SnapshotReader.into(written)), process);
    }
  }

  private record Draft(SnapshotWriter writer, Tables written, SnapshotReader reader) {}

  private void write(Draft draft, int writer) {
    listener.inBackground(() -> {
      if (writer == process) {
        draft.writer.next().ifPresent(draft.reader::accept);
        if (draft.reader.isComplete()) {
          finish(draft);
        } else {
          write(draft, writer);
        }
      }
    });
  }

  private void finish(Draft draft) {
    draft.writer.close();
    making = false;
    long slot = draft.reader.name().slot();
    if (slot > snapshotSlot) {
      keep(draft.written, slot);
    }
  }

  /** The snapshot is on disk. The log is no longer needed up to its slot. */
  private void keep(Tables written, long slot) {
    snapshot = written;
    snapshotSlot = slot;
    disk.covered(slot);
  }

  @Override
  public int level() {
    return machine.level();
  }

  @Override
  public Optional<Epoch> epoch() {
    return machine.epoch();
  }

  @Override
  public Snapshots snapshots() {
    return machine.snapshots();
  }

  /** Some snapshots take a few ticks, in which slots and reads arrive. */
  @Override
  public boolean load() {
    if (!machine.isLoading()) {
      ticksToLoad = snapshots().incoming().orElseThrow().slot() % MAX_TICKS_TO_LOAD;
    }
    return machine.load() && ticksToLoad-- <= 0;
  }

  @Override
  public boolean isLoading() {
    return machine.isLoading();
  }

  @Override
  public void install() {
    long before = applied();
    machine.install();
    keep(tables(), applied());
    listener.installed(before);
  }

  /** The next slot loses its commands here, as by a fault of the memory. Returns that slot. */
  public long misapplyNext() {
    misapplied = applied() + 1;
    return misapplied;
  }

  /** From now on the newest snapshot is read with a flipped bit. */
  void rot() {
    store.snapshots().rot();
  }

  /** From now on a snapshot for another replica is finished when {@code maker} runs the task. */
  void holdSnapshots(Consumer<Runnable> maker) {
    MemorySnapshots held = store.snapshots();
    held.holdMaking(() -> {
      int begunBy = process;
      maker.accept(() -> {
        if (begunBy == process) {
          held.finishOne();
        }
      });
    });
  }

  /** From now on such snapshots are made at once. */
  void finishSnapshots() {
    store.snapshots().finishMaking();
  }

  /** Whether the power is cut when the next slot has been applied. */
  void cutAtCommit(boolean cut) {
    cutAtCommit = cut;
  }

  public ChangeHistory changes() {
    return machine.changes();
  }

  /** The history for watches loses all changes, as if larger ones had displaced them. */
  public void forgetChanges() {
    changes().restart(changes().next());
  }

  public StoredCapacities capacities() {
    return machine.capacities();
  }

  public long footprint() {
    return store.tables().footprint();
  }

  public StoreReader reader() {
    return machine;
  }

  public StateSummary summary() {
    return machine.summary();
  }

  /** The summary, made from the records themselves. */
  public StateSummary recount() {
    return machine.audit().counted();
  }
}
