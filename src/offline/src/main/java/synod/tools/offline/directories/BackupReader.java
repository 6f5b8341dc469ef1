package synod.tools.offline.directories;

import java.nio.file.Path;
import synod.base.StoreException;
import synod.base.UserText;
import synod.paxos.learner.Snapshots;
import synod.storage.files.DurableFiles.From;
import synod.storage.snapshots.Heap;
import synod.storage.snapshots.SnapshotFile;
import synod.store.KvStateMachine;
import synod.store.StoreReader;
import synod.store.encoding.MalformedException;
import synod.store.tables.Tables;

/** Reads the keys of a backup. They take as much memory as in a replica. */
public final class BackupReader {
  private BackupReader() {}

  /** A state without a disk. */
  record InMemory(Tables tables) implements KvStateMachine.Storage {
    @Override
    public Snapshots snapshots() {
      throw new UnsupportedOperationException("a backup makes no snapshots");
    }

    @Override
    public long heap() {
      return Heap.BYTES;
    }

    @Override
    public boolean hasHeapFor(long bytes) {
      return Heap.hasRoomFor(bytes);
    }

    @Override
    public void install() {
      throw new UnsupportedOperationException("a backup installs no snapshots");
    }
  }

  /**
   * Opens the state at the slot of the backup.
   *
   * @throws StoreException if the file is not a backup, or damaged
   */
  public static StoreReader open(Path file) {
    return open(load(file));
  }

  /** A state machine without a disk, which changes these tables. */
  public static KvStateMachine open(Tables tables) {
    return KvStateMachine.open(new InMemory(tables));
  }

  /**
   * Reads and checks the state of a backup.
   *
   * @throws StoreException if the file is not a backup, or damaged
   */
  public static Tables load(Path file) {
    try {
      return SnapshotFile.ofBackup(file).load(From.CACHE, () -> false);
    } catch (MalformedException e) {
      throw new StoreException(
          "cannot read the backup " + UserText.inLine(file.toString()) + ": " + e.getMessage(), e);
    }
  }
}
