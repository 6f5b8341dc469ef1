package synod.store.keys;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import synod.base.Bytes;
import synod.commands.Database.Cursors;

/**
 * Maps the recent scan cursors of this replica to the names at which they continue, and gives each
 * read a random seed. Safe for use by several threads.
 */
public final class ScanCursors implements Cursors {
  private static final int MAX_BYTES = 2 << 20;

  /** The bytes that an entry takes in addition to its name. */
  private static final int ENTRY_BYTES = 112;

  /** The longest name that is remembered. A longer one would evict too many others. */
  private static final int MAX_NAME_BYTES = 16 << 10;

  private final Map<Long, Bytes> names = new LinkedHashMap<>(16, 0.75f, true);
  private long bytes;
  private long seed;

  /** Returns a different seed each time. */
  public synchronized long nextSeed() {
    return ++seed;
  }

  @Override
  public synchronized Optional<Bytes> find(long cursor) {
    return Optional.ofNullable(names.get(cursor));
  }

  @Override
  public synchronized void remember(long cursor, Bytes name) {
    if (name.size() > MAX_NAME_BYTES) {
      return;
    }
    Bytes replaced = names.put(cursor, name);
    bytes += name.size() + (replaced == null ? ENTRY_BYTES : -replaced.size());
    for (Iterator<Bytes> eldest = names.values().iterator(); bytes > MAX_BYTES; eldest.remove()) {
      bytes -= ENTRY_BYTES + eldest.next().size();
    }
  }
}
