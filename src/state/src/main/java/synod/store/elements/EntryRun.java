package synod.store.elements;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import synod.base.Bytes;
import synod.commands.Slice;
import synod.commands.StreamRecords.Entries;
import synod.store.encoding.ByteReader;
import synod.store.encoding.ByteWriter;

/**
 * Neighbouring entries of a stream. The names of the first entry's fields stand once, and entries
 * with the same names have only their values. An empty run has no bytes. A run never changes.
 *
 * <pre>
 *   run     the number of entries (1 byte), base, the size of the names, names, entries
 *   entry   twice the size of its rest, plus 1 if it has names of its own;
 *           its ms minus the base, its sequence number, values or fields and values
 * </pre>
 *
 * <p>All but the first byte are {@link Pack} items.
 */
final class EntryRun {
  /** Each change of a stream copies its last run. */
  private static final int BASE_BYTES = 768;

  /** A run is larger by so many times its names, so that they stay a small part of it. */
  private static final int TIMES_NAMES = 4;

  /** The defaults of Redis and Valkey for a node of a stream. */
  private static final int MAX_BYTES = 4096;

  private static final int MAX_ENTRIES = 100;

  private final Slice bytes;
  private final byte[] array;
  private final long base;
  private final int namesAt;
  private final int entriesAt;
  private @Nullable List<Bytes> names;

  EntryRun(Slice bytes) {
    this.bytes = bytes;
    this.array = bytes.array();
    boolean isEmpty = bytes.size() == 0;
    int sizeAt = isEmpty ? 0 : Pack.after(array, bytes.from() + 1);
    this.base = isEmpty ? 0 : Pack.integer(array, bytes.from() + 1);
    this.namesAt = isEmpty ? bytes.to() : Pack.after(array, sizeAt);
    this.entriesAt = namesAt + (isEmpty ? 0 : (int) Pack.integer(array, sizeAt));
  }

  /** A run of one entry. */
  static EntryRun of(Bytes id, List<Bytes> fields) {
    long ms = ByteReader.longAt(id, 0);
    int names = sizeOf(fields, 0, 2);
    Entry entry = new Entry(0, id, fields, true);
    ByteWriter to =
        new ByteWriter(1 + Pack.sizeOf(ms) + Pack.sizeOf(names) + names + entry.size()).putByte(1);
    write(Pack.write(Pack.write(to, ms), names), fields, 0, 2);
    return new EntryRun(Slice.of(entry.write(to).done()));
  }

  private static int sizeOf(List<Bytes> strings, int first, int step) {
    int size = 0;
    for (int i = first; i < strings.size(); i += step) {
      size += Pack.sizeOf(strings.get(i));
    }
    return size;
  }

  private static ByteWriter write(ByteWriter to, List<Bytes> strings, int first, int step) {
    for (int i = first; i < strings.size(); i += step) {
      Pack.write(to, strings.get(i));
    }
    return to;
  }

  /** An entry that is about to be written. */
  private static final class Entry {
    private final long ms;
    private final long sequence;
    private final List<Bytes> fields;
    private final int skipped;
    private final long rest;

    Entry(long msAfterBase, Bytes id, List<Bytes> fields, boolean sharesNames) {
      this.ms = msAfterBase;
      this.sequence = ByteReader.longAt(id, Long.BYTES);
      this.fields = fields;
      this.skipped = sharesNames ? 1 : 0;
      this.rest =
          Pack.sizeOf(ms) + Pack.sizeOf(sequence) + (long) sizeOf(fields, skipped, skipped + 1);
    }

    private long header() {
      return 2 * rest + 1 - skipped;
    }

    int size() {
      return Math.toIntExact(Pack.sizeOf(header()) + rest);
    }

    ByteWriter write(ByteWriter to) {
      Pack.write(Pack.write(Pack.write(to, header()), ms), sequence);
      return EntryRun.write(to, fields, skipped, skipped + 1);
    }
  }

  Slice bytes() {
    return bytes;
  }

  int count() {
    return bytes.size() == 0 ? 0 : array[bytes.from()];
  }

  private long maxBytes() {
    return Math.min(MAX_BYTES, BASE_BYTES + (long) TIMES_NAMES * (entriesAt - namesAt));
  }

  /** Whether another entry of the same size would not fit. Only for a run of one entry. */
  boolean isLarge() {
    return (long) bytes.size() + bytes.to() - entriesAt > maxBytes();
  }

  // ---------------------------------------------------------------- reads

  private int next(int entry) {
    return Pack.after(array, entry) + (int) (Pack.integer(array, entry) / 2);
  }

  /** Where the entry with this index begins in the array. */
  private int startOf(int index) {
    int at = entriesAt;
    for (int i = 0; i < index; i++) {
      at = next(at);
    }
    return at;
  }

  Bytes idAt(int index) {
    return id(startOf(index));
  }

  private Bytes id(int entry) {
    int ms = Pack.after(array, entry);
    return new ByteWriter(2 * Long.BYTES)
        .putLong(base + Pack.integer(array, ms))
        .putLong(Pack.integer(array, Pack.after(array, ms)))
        .done();
  }

  private int compare(int entry, Bytes id) {
    int ms = Pack.after(array, entry);
    int order = Long.compareUnsigned(base + Pack.integer(array, ms), ByteReader.longAt(id, 0));
    return order != 0
        ? order
        : Long.compareUnsigned(
            Pack.integer(array, Pack.after(array, ms)), ByteReader.longAt(id, Long.BYTES));
  }

  /** The number of entries with a lower id. */
  int rank(Bytes id) {
    int rank = 0;
    for (int at = entriesAt; at < bytes.to() && compare(at, id) < 0; at = next(at)) {
      rank++;
    }
    return rank;
  }

  private List<Bytes> names() {
    if (names == null) {
      names = new ArrayList<>();
      for (int at = namesAt; at < entriesAt; at = Pack.after(array, at)) {
        names.add(Pack.string(array, at).bytes());
      }
    }
    return names;
  }

  private List<Bytes> fields(int entry) {
    boolean sharesNames = Pack.integer(array, entry) % 2 == 0;
    List<Bytes> fields = new ArrayList<>();
    int end = next(entry);
    int at = Pack.after(array, Pack.after(array, Pack.after(array, entry)));
    for (; at < end; at = Pack.after(array, at)) {
      if (sharesNames) {
        fields.add(names().get(fields.size() / 2));
      }
      fields.add(Pack.string(array, at).bytes());
    }
    return fields;
  }

  /** See {@link Entries#scan}. Returns whether the visitor wants to continue. */
  boolean scan(Bytes from, boolean descending, Entries.Visitor visitor) {
    int[] earlier = new int[descending ? count() : 0];
    int count = 0;
    for (int at = entriesAt; at < bytes.to(); at = next(at)) {
      int order = compare(at, from);
      if (descending && order <= 0) {
        earlier[count++] = at;
      } else if (!descending && order >= 0 && !visit(at, visitor)) {
        return false;
      }
    }
    while (count > 0) {
      if (!visit(earlier[--count], visitor)) {
        return false;
      }
    }
    return true;
  }

  private boolean visit(int entry, Entries.Visitor visitor) {
    return visitor.visit(id(entry), () -> fields(entry));
  }

  // ---------------------------------------------------------------- changes

  /** The run with a new last entry. Empty if that must begin a run. */
  Optional<EntryRun> with(Bytes id, List<Bytes> fields) {
    if (count() == 0 || count() == MAX_ENTRIES) {
      return Optional.empty();
    }
    Entry entry = new Entry(ByteReader.longAt(id, 0) - base, id, fields, hasNamesOf(fields));
    if ((long) bytes.size() + entry.size() > maxBytes()) {
      return Optional.empty();
    }
    ByteWriter to = new ByteWriter(bytes.size() + entry.size()).putByte(count() + 1);
    return Optional.of(new EntryRun(Slice.of(entry.write(to.raw(bytes.skip(1))).done())));
  }

  private boolean hasNamesOf(List<Bytes> fields) {
    int at = namesAt;
    for (int i = 0; i < fields.size(); i += 2, at = Pack.after(array, at)) {
      if (at == entriesAt || !Pack.string(array, at).is(fields.get(i))) {
        return false;
      }
    }
    return at == entriesAt;
  }

  /** The run without so many entries from an index on. */
  EntryRun without(int index, int removed) {
    if (removed == count()) {
      return new EntryRun(Slice.EMPTY);
    }
    Slice head = new Slice(array, bytes.from() + 1, startOf(index));
    Slice tail = new Slice(array, startOf(index + removed), bytes.to());
    ByteWriter to = new ByteWriter(1 + head.size() + tail.size()).putByte(count() - removed);
    return new EntryRun(Slice.of(to.raw(head).raw(tail).done()));
  }
}
