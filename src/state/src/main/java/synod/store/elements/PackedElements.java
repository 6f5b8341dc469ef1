package synod.store.elements;

import java.util.Optional;
import synod.base.Bytes;
import synod.commands.Database.DataType;
import synod.commands.Database.InPlace;
import synod.commands.Slice;
import synod.store.encoding.ByteWriter;
import synod.store.tables.ElementsInfo;

/** A small hash or set, in the order in which its names were added. */
final class PackedElements extends SmallElements {
  /** The defaults of Valkey for {@code hash-max-listpack-entries}, and for sets. */
  static final int MAX_FIELDS = 512;

  static final int MAX_MEMBERS = 128;

  private final PackedRecord record;
  private final boolean isHash;

  PackedElements(ElementTables tables, StoredElements.Owner owner, ElementsInfo before) {
    this.isHash = before.type() == DataType.HASH;
    this.record = new PackedRecord(tables, owner, before, isHash);
  }

  @Override
  public long size() {
    return record.size();
  }

  @Override
  boolean takes(Bytes name, Bytes value, long expected) {
    int most = isHash ? MAX_FIELDS : MAX_MEMBERS;
    return Math.max(name.size(), value.size()) <= PackedRecord.MAX_STRING
        && expected <= most
        && (size() < most || record.find(name) != PackedRecord.MISSING);
  }

  @Override
  public Optional<Bytes> get(Bytes name) {
    return valueAt(record.find(name));
  }

  private Optional<Bytes> valueAt(int position) {
    return position == PackedRecord.MISSING
        ? Optional.empty()
        : Optional.of(record.value(position).bytes());
  }

  @Override
  public Optional<Bytes> put(Bytes name, Bytes value) {
    int found = record.find(name);
    Optional<Bytes> last = valueAt(found);
    ByteWriter to =
        Pack.write(new ByteWriter(Pack.sizeOf(name) + (isHash ? Pack.sizeOf(value) : 0)), name);
    Slice element = Slice.of((isHash ? Pack.write(to, value) : to).done());
    if (last.isPresent()) {
      record.put(found, record.next(found), element);
    } else {
      record.put(record.end(), record.end(), element);
    }
    return last;
  }

  @Override
  public Optional<Bytes> remove(Bytes name) {
    int found = record.find(name);
    Optional<Bytes> last = valueAt(found);
    if (last.isPresent()) {
      record.remove(found, 1);
    }
    return last;
  }

  @Override
  void visitFrom(long rank, boolean descending, InPlace visitor) {
    record.scanFrom(rank, descending, at -> visitor.visit(record.name(at), record.value(at)));
  }
}
