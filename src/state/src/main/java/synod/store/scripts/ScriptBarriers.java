package synod.store.scripts;

import synod.base.Bytes;
import synod.store.encoding.ByteReader;
import synod.store.encoding.ByteWriter;
import synod.store.log.ScriptGrant;
import synod.store.log.SessionId;
import synod.store.tables.LoggedTable;
import synod.store.tables.Table;
import synod.store.tables.Tables;
import synod.store.tables.Undo;

/**
 * The highest closed {@linkplain ScriptGrant#generation generation} of each replica. It is a part
 * of the state, because the rest of a pipeline may arrive in later slots.
 *
 * <pre>
 *   key     replica (8 bytes)
 *   value   generation (8 bytes)
 * </pre>
 */
public final class ScriptBarriers {
  private final LoggedTable table;

  public ScriptBarriers(Tables tables, Undo undo) {
    this.table = new LoggedTable(tables, Table.SCRIPT_BARRIERS, undo);
  }

  /** Returns the highest closed generation of the session's replica, or 0 if there is none. */
  public static long closed(long session, Tables tables) {
    if (tables.size(Table.SCRIPT_BARRIERS) == 0) {
      return 0;
    }
    return tables
        .get(Table.SCRIPT_BARRIERS, keyOf(session))
        .map(value -> ByteReader.longAt(value, 0))
        .orElse(0L);
  }

  public void close(long session, ScriptGrant exceeded) {
    if (exceeded.generation() > 0) {
      table.put(keyOf(session), bytesOf(exceeded.generation()));
    }
  }

  private static Bytes keyOf(long session) {
    return bytesOf(SessionId.of(session).replica().number());
  }

  private static Bytes bytesOf(long number) {
    return new ByteWriter(Long.BYTES).putLong(number).done();
  }

  public long digestChange() {
    return table.digestChange();
  }
}
