package synod.store.caches;

import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import synod.base.Bytes;
import synod.base.Rules;
import synod.commands.Database.DataType;
import synod.commands.Imports;
import synod.commands.Lifetime;
import synod.store.tables.StoredValue;

/** What the caches need of the keys in a slot. They use it only between commands. */
public interface EvictionView {
  /**
   * A stored key, which may have expired.
   *
   * @param recordBytes the memory of its own records
   * @param elementBytes that of its elements
   * @param expiresAt in the log, or {@link Lifetime#NEVER}
   * @param mustStay it is a lock, or a value that an import still gathers
   * @param isSet it is a set or a sorted set
   */
  record Key(long recordBytes, long elementBytes, long expiresAt, boolean mustStay, boolean isSet) {
    private static final Bytes UNFINISHED_IMPORT = Bytes.utf8(Imports.UNFINISHED);

    /** {@code record} may lack the value of a string. */
    public static Key of(Bytes name, Bytes record, long recordBytes, long elementBytes) {
      DataType type = StoredValue.type(record);
      return new Key(
          recordBytes,
          elementBytes,
          StoredValue.expiresAt(record),
          StoredValue.isLock(record) || name.startsWith(UNFINISHED_IMPORT),
          type == DataType.SET || type == DataType.SORTED_SET);
    }
  }

  Rules rules();

  /** The time in the log. */
  long now();

  /** The bytes that the state takes after the commands so far. */
  long used();

  /** The bytes that it may take. */
  long limit();

  /**
   * What the large values of the state before the slot take in addition, in a cache or not. It is 0
   * unless the heaps of the members are so large that they may consist of regions, and always from
   * {@link synod.base.Level#COUNTED_MEMORY} on.
   */
  long waste();

  /** The bytes of the heap that this slot may take while it runs. */
  long slotMemory();

  /** The same for a slot that begins with a state of so many bytes. */
  long slotMemoryBeside(long state);

  Optional<Key> find(int database, Bytes name);

  /** Visits the keys from this name on, in order, until the visitor returns false. */
  void scan(int database, Bytes from, BiPredicate<Bytes, Key> visitor);

  /** The number of keys from a name on that have this prefix. */
  long count(int database, Bytes from, Bytes prefix);

  /** At least all databases that have keys. */
  List<Integer> databases();

  boolean isImporting(int database);

  /** Whether earlier slots have left elements or flushed keys to delete. */
  boolean hasGarbage();

  /** Deletes a key, and tells the clients. Returns false if it had expired. */
  boolean evict(int database, Bytes name);
}
