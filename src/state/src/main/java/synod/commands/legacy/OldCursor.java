package synod.commands.legacy;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import synod.base.Bytes;
import synod.base.Level;
import synod.commands.Database;
import synod.commands.Database.Names;
import synod.commands.types.Scan;

/**
 * The cursor of a scan below {@link Level#ENDING_SCANS}. A scan begins anew if its next name is
 * gone.
 *
 * <pre>
 *   37 bits   a hash of the name
 *   16 bits   the lowest bits of its block: its rank, divided by 256
 * </pre>
 *
 * <p>A replica remembers the names behind its last cursors. Scripts, transactions and other
 * replicas search the block for the hash, and then further around it, since ranks change. Before
 * {@link Level#RANKS} all bits were the hash, and the search began at the first name.
 */
final class OldCursor {
  private static final int BITS = 53;
  private static final long BLOCKS = 1 << 16;
  private static final long BLOCK = 256;

  /** A name whose rank has changed by more counts as gone. */
  private static final long MAX_MOVED = 65_536;

  private static final long FNV_OFFSET = 0xcbf29ce484222325L;
  private static final long FNV_PRIME = 0x100000001b3L;

  /**
   * The last bytes of a name hardly reach the high bits of FNV-1a. This factor takes them there.
   */
  private static final long GOLDEN_RATIO = 0x9e3779b97f4a7c15L;

  private final Names names;
  private final Database.Cursors known;
  private final boolean hasBlocks;

  private OldCursor(Names names, Database database, boolean hasBlocks) {
    this.names = names;
    this.known = database.cursors();
    this.hasBlocks = hasBlocks;
  }

  static Scan.Paging paging(boolean hasBlocks) {
    return (scan, page, names) -> {
      OldCursor cursors = new OldCursor(names, scan.database(), hasBlocks);
      return page.visitFrom(cursors.nameOf(scan.cursor()), names, 0).map(cursors::of).orElse(0L);
    };
  }

  /** The cursor of a name, which is never 0. */
  private long of(Bytes name) {
    long cursor = hash(name) + (hasBlocks ? names.rank(name) / BLOCK % BLOCKS : 0);
    known.remember(cursor, name);
    return cursor;
  }

  /** Where a scan goes on. It begins anew if no name has this cursor. */
  private Bytes nameOf(long cursor) {
    return cursor == 0
        ? Bytes.EMPTY
        : known.find(cursor).or(() -> search(cursor)).orElse(Bytes.EMPTY);
  }

  private Optional<Bytes> search(long cursor) {
    if (!hasBlocks) {
      return search(cursor, Bytes.EMPTY, Long.MAX_VALUE);
    }
    long block = cursor % BLOCKS;
    Optional<Bytes> found = Optional.empty();
    for (long moved = 0;
        found.isEmpty() && moved <= MAX_MOVED;
        moved = Math.max(BLOCK, 4 * moved)) {
      long first = block * BLOCK - moved;
      for (; found.isEmpty() && Math.max(0, first) < names.size(); first += BLOCKS * BLOCK) {
        found = search(cursor - block, names.nameAt(Math.max(0, first)), BLOCK + 2 * moved);
      }
    }
    return found;
  }

  /** Looks at {@code count} names at most. */
  private Optional<Bytes> search(long hash, Bytes from, long count) {
    List<Bytes> found = new ArrayList<>();
    long[] left = {count};
    names.scanNames(
        from,
        name -> {
          if (hash(name) == hash) {
            found.add(name);
          }
          return found.isEmpty() && --left[0] > 0;
        });
    return found.stream().findFirst();
  }

  /** The bits of a cursor that come from the FNV-1a hash of its name. */
  private long hash(Bytes name) {
    long hash = FNV_OFFSET;
    for (byte each : name.array()) {
      hash = (hash ^ (each & 0xff)) * FNV_PRIME;
    }
    return hasBlocks
        ? Math.max(BLOCKS, ((hash * GOLDEN_RATIO) >>> (Long.SIZE - BITS)) & -BLOCKS)
        : Math.max(1, hash >>> (Long.SIZE - BITS));
  }
}
