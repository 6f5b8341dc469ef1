package synod.store.scripts;

import java.util.Optional;
import synod.commands.Arguments;
import synod.commands.Database;
import synod.commands.usage.Usage;
import synod.store.log.ScriptGrant;
import synod.store.tables.MemoryBudget;
import synod.store.tables.Tables;
import synod.store.tables.Undo;

/** The slot or the read in which scripts run. */
public interface ScriptHost extends Database {
  Tables tables();

  Undo undo();

  /** Returns the count of all memory that the slot holds. */
  MemoryBudget budget();

  ScriptAccounting accounting();

  /** Whether this is a read outside the log. */
  boolean isReadOnly();

  /** Returns the grant that the current request carries, if any. */
  Optional<ScriptGrant> grant();

  /** Whether the current request may add data. */
  boolean mayGrow();

  /** Throws a {@link synod.commands.CommandError} unless the request's user may make this call. */
  void checkRights(Usage usage, Arguments arguments);

  /** Returns the size of the state in bytes, as all replicas count it. */
  long usedMemory();

  /** Whether a member has announced the size of its heap. */
  boolean isHeapKnown();

  /** For a read between two commands, returns the bytes that their slot holds; otherwise 0. */
  long takenBySlot();
}
