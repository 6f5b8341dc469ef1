package synod.memory.state;

import java.io.ByteArrayOutputStream;
import java.util.Optional;
import synod.base.Bytes;
import synod.memory.MemorySnapshots;
import synod.store.KvStateMachine;
import synod.store.SnapshotReader;
import synod.store.SnapshotWriter;
import synod.store.tables.Tables;

/** A state store whose snapshots are in memory too. */
public final class MemoryState implements KvStateMachine.Storage {
  private final MemorySnapshots snapshots =
      new MemorySnapshots(this::made, () -> tables().lacksKeys());
  private volatile Tables tables;

  public MemoryState() {
    this(new Tables());
  }

  public MemoryState(Tables tables) {
    this.tables = tables;
  }

  @Override
  public Tables tables() {
    return tables;
  }

  /** Replaces the state, as a new process does. The snapshots stay. */
  public void become(Tables other) {
    tables = other;
  }

  @Override
  public MemorySnapshots snapshots() {
    return snapshots;
  }

  @Override
  public boolean load() {
    tables = tables.withoutKeys();
    return true;
  }

  @Override
  public void install() {
    Tables next = new Tables();
    SnapshotReader.into(next).accept(snapshots.take().bytes());
    tables = next;
  }

  private MemorySnapshots.Made made() {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    try (SnapshotWriter writer = new SnapshotWriter(tables)) {
      for (Optional<Bytes> piece = writer.next(); piece.isPresent(); piece = writer.next()) {
        out.writeBytes(piece.get().array());
      }
      return new MemorySnapshots.Made(writer.summary().applied(), Bytes.of(out.toByteArray()));
    }
  }
}
