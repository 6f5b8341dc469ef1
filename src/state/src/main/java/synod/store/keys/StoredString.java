package synod.store.keys;

import java.util.Optional;
import java.util.function.LongSupplier;
import synod.base.Bytes;
import synod.commands.StringParts;
import synod.store.tables.StoredValue;
import synod.store.tables.Tables.Part;

/** Reads parts of a string from its record, which stays where it is: in the slot or the tables. */
final class StoredString implements StringParts {
  private final Source source;
  private final StagedSpace space;
  private final Bytes name;
  private final long version;
  private final boolean exists;
  private final int start;
  private final int length;

  /** The record of one key. */
  interface Source {
    /** Reads a range of the record's bytes. Returns empty if there is no record. */
    Optional<Part> read(int from, int to);
  }

  StoredString(Source source, StagedSpace space, Bytes name) {
    Optional<Part> header = header(source).filter(part -> space.isAlive(Bytes.of(part.bytes())));
    this.source = source;
    this.space = space;
    this.name = name;
    this.exists = header.isPresent();
    this.version = exists ? StoredValue.version(Bytes.of(header.get().bytes())) : 0;
    this.start = exists ? StoredValue.startOfString(Bytes.of(header.get().bytes())) : 0;
    this.length = exists ? header.get().wholeLength() - start : 0;
  }

  /**
   * Reads the header of a string, or the whole record of another type. All of it is needed to tell
   * whether the key has expired.
   */
  private static Optional<Part> header(Source source) {
    Optional<Part> first = source.read(0, StoredValue.MAX_HEADER);
    return first.isEmpty() || StoredValue.isString(Bytes.of(first.get().bytes()))
        ? first
        : source.read(0, first.get().wholeLength());
  }

  @Override
  public boolean exists() {
    return exists;
  }

  @Override
  public int length() {
    return length;
  }

  @Override
  public byte[] read(int from, int to) {
    byte[] part =
        from < length
            ? source.read(start + from, start + to).orElseThrow().bytes()
            : new byte[to - from];
    space.slot().copied(Bytes.of(part));
    return part;
  }

  @Override
  public long count(LongSupplier counter) {
    Keyspace keys = space.slot();
    return exists && keys.isReadOnly()
        ? keys.counts().get(new KnownCounts.Key(space.space(), name), version, counter)
        : counter.getAsLong();
  }
}
