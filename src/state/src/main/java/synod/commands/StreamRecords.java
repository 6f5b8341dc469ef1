package synod.commands;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import synod.base.Bytes;

/**
 * The stream of one key: its {@link Entries}, and named records for its header and its groups. The
 * key exists while it has such a record. Names that begin with {@code e} are reserved.
 */
public interface StreamRecords extends Database.Elements {
  Entries entries();

  /** Removes {@code count} records from a rank on. They must exist, and be at least one. */
  void removeRange(long rank, long count);

  /** Like {@link #scanInPlace}, for the records before this name, in reverse order. */
  void scanDown(Bytes before, Database.InPlace visitor);

  /**
   * Lets later slots delete all records whose names have this prefix. The caller knows their
   * number, and never uses the prefix again. Another record must stay.
   */
  void discard(Bytes prefix, long count);

  /**
   * The entries, in the order of their ids. An id has 16 bytes, and fields and values come in turn.
   * The caller puts a named record after each change: only that stores the change for certain.
   */
  interface Entries {
    /** The id must be greater than that of each entry. */
    void add(Bytes id, List<Bytes> fields);

    /** Whether an {@link #add} may wait for a later change of the stream to write its key. */
    default boolean defersWrites() {
      return false;
    }

    /** Empty if there is no such entry. */
    Optional<Supplier<List<Bytes>>> get(Bytes id);

    /** Returns whether there was such an entry. */
    boolean remove(Bytes id);

    /** Removes {@code count} entries from a rank on. They must exist, and be at least one. */
    void removeRange(long rank, long count);

    /** The number of entries with a lower id. */
    long rank(Bytes id);

    /** There must be an entry with this rank. */
    Bytes idAt(long rank);

    /** Visits the entry with this id, if there is one, and then those after or before it. */
    void scan(Bytes from, boolean descending, Visitor visitor);

    /** Visits one entry. It must not change the stream. */
    interface Visitor {
      /** Returns whether to continue. {@code fields} is valid until then. */
      boolean visit(Bytes id, Supplier<List<Bytes>> fields);
    }
  }
}
