package synod.tools.offline.replay;

import java.util.function.Consumer;
import synod.backup.BackupHistory;
import synod.backup.ChosenSlot;
import synod.backup.RestorePoint;
import synod.backup.SlotReader;
import synod.backup.StoredSnapshot;
import synod.base.StoreException;
import synod.base.UserText;
import synod.store.KvStateMachine;
import synod.store.encoding.MalformedException;
import synod.store.tables.Tables;
import synod.tools.console.shell.Times;
import synod.tools.offline.directories.BackupReader;

/** A state in memory, to which the slots after a snapshot are applied one by one. */
public final class Replay implements AutoCloseable {
  private static final long PROGRESS_NANOS = 5_000_000_000L;

  private final BackupHistory history;
  private final Tables tables;
  private final KvStateMachine machine;
  private final SlotReader slots;
  private final Consumer<String> notes;
  private RestorePoint point;
  private RestorePoint verified;
  private long lastNote = System.nanoTime();

  /**
   * Loads the snapshot.
   *
   * @param notes gets a line of progress every few seconds
   * @throws StoreException if the snapshot is damaged
   */
  public Replay(BackupHistory history, StoredSnapshot snapshot, Consumer<String> notes) {
    this.history = history;
    this.notes = notes;
    this.tables = BackupReader.load(snapshot.file());
    this.machine = BackupReader.open(tables);
    this.point = snapshot.point();
    this.verified = point;
    if (machine.applied() != point.slot()) {
      throw new StoreException(
          UserText.show(snapshot.file().toString())
              + " has the state of slot "
              + machine.applied());
    }
    machine.changes().limitTo(0);
    this.slots = history.slotsAfter(point.slot());
  }

  public KvStateMachine machine() {
    return machine;
  }

  Tables tables() {
    return tables;
  }

  /** The last slot that was applied; after a wrong checksum, the last one with a right one. */
  public RestorePoint point() {
    return point;
  }

  /**
   * Reads the next slot.
   *
   * @throws StoreException if it is damaged or missing
   */
  public ChosenSlot read() {
    return slots
        .next()
        .orElseThrow(() -> new StoreException("the log ends after slot " + point.slot()));
  }

  /**
   * Applies the slot that was read last.
   *
   * @throws StoreException if the state is not the one that the cluster had
   */
  public void apply(ChosenSlot slot) {
    try {
      machine.apply(slot.slot(), slot.batch());
    } catch (MalformedException e) {
      throw new StoreException(describe(slot) + " cannot be decoded: " + e.getMessage(), e);
    }
    RestorePoint next = new RestorePoint(slot.slot(), slot.time());
    if (slot.checksum().isPresent()) {
      if (slot.checksum().getAsLong() != machine.summary().checksum()) {
        point = verified;
        throw new StoreException(describe(slot) + " gives another state than the cluster had");
      }
      verified = next;
    }
    point = next;
    if (System.nanoTime() - lastNote > PROGRESS_NANOS) {
      lastNote = System.nanoTime();
      notes.accept(
          "replayed to slot " + point.slot() + " of " + Times.ofMachine().show(point.time()));
    }
  }

  private String describe(ChosenSlot slot) {
    return "slot " + slot.slot() + " in " + UserText.show(history.path().toString());
  }

  @Override
  public void close() {
    slots.close();
  }
}
