package synod.store.tables;

import java.util.Optional;
import java.util.function.BiPredicate;
import synod.base.Bytes;
import synod.commands.Lifetime;
import synod.store.encoding.ByteReader;
import synod.store.encoding.ByteWriter;

/**
 * The keys that expire, ordered by their expiry. A slot finds the keys that are due without a scan
 * of the others. The first {@link Space} has one table, and all others share a second one. A third
 * table has the hashes of all spaces by the first expiry of a field; there each name follows the id
 * of its space.
 *
 * <pre>
 *   key     time in the log in ms (8 bytes), key as its space stores it
 *   value   empty
 * </pre>
 *
 * <p>The overdue keys of an import stay in the index. Slots skip them once, and return to them
 * after {@link #rewind}.
 */
public final class ExpiryIndex {
  private static final Optional<Bytes> NO_VALUE = Optional.of(Bytes.EMPTY);

  private final Tables tables;
  private final Part first = new Part(Table.EXPIRY);
  private final Part others = new Part(Table.OTHER_EXPIRY);
  private final Part fields = new Part(Table.FIELD_EXPIRY);

  private volatile boolean hasBacklog;

  private static final class Part {
    private final Table table;

    /**
     * No key ends before this time. Most slots need no look at the table at all, and the others
     * start after the entries that were deleted before. The field saves work and decides nothing.
     */
    private long earliest;

    Part(Table table) {
      this.table = table;
    }
  }

  public ExpiryIndex(Tables tables) {
    this.tables = tables;
  }

  /**
   * When the next key or field expires, or {@link Lifetime#NEVER}. During an import, those before
   * the last slot do not count: see {@link #hasBacklog}. Any thread may ask.
   */
  public static long next(Tables tables) {
    boolean imports = tables.size(Table.IMPORTS) > 0;
    Bytes from = imports ? entry(StateSummary.read(tables).time(), Bytes.EMPTY) : Bytes.EMPTY;
    long ofKeys =
        Math.min(next(Table.EXPIRY, from, tables), next(Table.OTHER_EXPIRY, from, tables));
    return Math.min(ofKeys, next(Table.FIELD_EXPIRY, from, tables));
  }

  /** Whether the last slot may have left keys or fields that have ended. Any thread may ask. */
  public boolean hasBacklog() {
    return hasBacklog;
  }

  /** Keys that earlier slots have skipped may be removed now. */
  public void rewind() {
    first.earliest = 0;
    others.earliest = 0;
    fields.earliest = 0;
    hasBacklog = true;
  }

  private static long next(Table table, Bytes from, Tables tables) {
    long[] next = {Lifetime.NEVER};
    tables.scan(
        table,
        from,
        (entry, empty) -> {
          next[0] = ByteReader.of(entry).readLong();
          return false;
        });
    return next[0];
  }

  /**
   * Passes the expired keys of each table to {@code remove}, the earliest first.
   *
   * @param remove removes or skips the key with this name, or returns false to stop here
   */
  public void removeExpired(long now, BiPredicate<Space, Bytes> remove) {
    removeExpired(first, now, remove);
    removeExpired(others, now, remove);
  }

  /**
   * The same for the hashes with expired fields.
   *
   * @param remove returns false unless it has removed all expired fields of the key
   */
  public void removeExpiredFields(long now, BiPredicate<Space, Bytes> remove) {
    removeExpired(fields, now, remove);
    hasBacklog = earliest() < now;
  }

  /** False if a slot at this time certainly has nothing to remove, and no backlog to end. */
  public boolean mayHaveExpired(long now) {
    return earliest() < now || hasBacklog;
  }

  private long earliest() {
    return Math.min(Math.min(first.earliest, others.earliest), fields.earliest);
  }

  private void removeExpired(Part part, long now, BiPredicate<Space, Bytes> remove) {
    if (now <= part.earliest) {
      return;
    }
    Bytes from = entry(part.earliest, Bytes.EMPTY);
    part.earliest = Lifetime.NEVER;
    tables.scan(
        part.table,
        from,
        (entry, empty) -> {
          ByteReader reader = ByteReader.of(entry);
          long time = reader.readLong();
          Space space =
              part.table == Table.EXPIRY ? Space.FIRST : new Space((int) reader.readVarint());
          boolean goesOn = time < now && remove.test(space, reader.readRest());
          part.earliest = goesOn ? Lifetime.NEVER : time;
          return goesOn;
        });
  }

  /**
   * Moves a key from its old expiry to the new one. Both may be {@link Lifetime#NEVER}.
   *
   * @param key as its space stores it
   */
  public void move(Space space, Bytes key, long before, long after) {
    if (before != after) {
      move(space.isFirst() ? first : others, key, before, after);
    }
  }

  /** The same for the first expiry of a field of the key with this name. */
  public void moveFields(Space space, Bytes name, long before, long after) {
    if (before != after) {
      ByteWriter key = new ByteWriter(ByteWriter.varintSize(space.id()) + name.size());
      move(fields, key.varint(space.id()).raw(name).done(), before, after);
    }
  }

  private void move(Part part, Bytes key, long before, long after) {
    if (before != Lifetime.NEVER) {
      tables.set(part.table, entry(before, key), Optional.empty(), null);
    }
    if (after != Lifetime.NEVER) {
      tables.set(part.table, entry(after, key), NO_VALUE, null);
      part.earliest = Math.min(part.earliest, after);
    }
  }

  private static Bytes entry(long expiresAt, Bytes key) {
    return new ByteWriter(Long.BYTES + key.size()).putLong(expiresAt).raw(key).done();
  }
}
