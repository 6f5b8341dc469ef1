package synod.store.elements;

import static synod.store.tables.ElementsInfo.NO_ID;

import java.util.List;
import java.util.Optional;
import java.util.function.ObjIntConsumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import synod.base.Bytes;
import synod.base.StringSorter;
import synod.commands.Database.InPlace;
import synod.commands.Slice;
import synod.commands.StreamRecords;
import synod.store.encoding.ByteWriter;
import synod.store.tables.ElementsInfo;
import synod.store.tables.ElementsInfo.Form;
import synod.store.tables.NewRecords;
import synod.store.tables.Tables;

/** The elements of one key, each a record in {@link ElementTables}. */
public final class StoredElements implements StreamRecords {
  private final ElementTables tables;
  private final Owner owner;

  /** All but its id and size. */
  private ElementsInfo info;

  /** The elements get an id with the first of them. */
  private long id;

  private long size;

  /** The key of the elements. */
  public interface Owner {
    long newId();

    void changed(ElementsInfo now);

    /**
     * The same for a packed form, whose bytes are these parts. Returns them joined. The owner that
     * builds the key's record joins them there, which saves a copy.
     */
    default Slice changed(ElementsInfo now, Slice... parts) {
      Slice packed = Slice.of(new ByteWriter(Slice.sizeOf(parts)).raw(parts).done());
      changed(now.with(now.form(), packed));
      return packed;
    }
  }

  public StoredElements(ElementTables tables, Owner owner, ElementsInfo before) {
    this.tables = tables;
    this.owner = owner;
    this.info = before;
    this.id = before.id();
    this.size = before.size();
  }

  @Override
  public long size() {
    return size;
  }

  @Override
  public Optional<Bytes> get(Bytes name) {
    return size == 0 ? Optional.empty() : tables.elements().get(ElementTables.key(id, name));
  }

  @Override
  public Optional<Bytes> put(Bytes name, Bytes value) {
    ensureId();
    Bytes key = ElementTables.key(id, name);
    Optional<Bytes> before = size == 0 ? Optional.empty() : tables.elements().get(key);
    tables.elements().put(key, value);
    size += before.isPresent() ? 0 : 1;
    save();
    return before;
  }

  /**
   * Stores the first elements leaf by leaf, and changes the key once. There must be some, with
   * different names. {@code adder} adds the record of the name with an index.
   */
  void fill(List<Bytes> names, ObjIntConsumer<NewRecords> adder) {
    ensureId();
    NewRecords records = new NewRecords(tables.elements(), id);
    for (int index : orderOf(names)) {
      adder.accept(records, index);
    }
    records.store();
    size = names.size();
    save();
  }

  private int[] orderOf(List<Bytes> names) {
    int count = names.size();
    if (IntStream.range(1, count).allMatch(i -> names.get(i - 1).compareTo(names.get(i)) < 0)) {
      return IntStream.range(0, count).toArray();
    }
    tables.elements().countSteps(tables.prices().steps().sortedName() * count);
    return StringSorter.of(count, names::get);
  }

  /** Is {@link ElementsInfo#NO_ID} before {@link #ensureId}, if there are no elements. */
  long id() {
    return id;
  }

  void ensureId() {
    id = id == NO_ID ? owner.newId() : id;
  }

  @Override
  public Optional<Bytes> remove(Bytes name) {
    Optional<Bytes> before = get(name);
    if (before.isPresent()) {
      tables.elements().delete(ElementTables.key(id, name));
      removed(1);
    }
    return before;
  }

  @Override
  public void removeAll(List<Bytes> names) {
    if (!names.isEmpty()) {
      tables.elements().delete(names.stream().map(name -> ElementTables.key(id, name)).toList());
      removed(names.size());
    }
  }

  @Override
  public void removeRange(long rank, long count) {
    tables.elements().cut(rankOfFirst() + rank, count);
    removed(count);
  }

  /** The number of records of other keys before these. */
  private long rankOfFirst() {
    return tables.elements().rank(ElementTables.key(id, Bytes.EMPTY));
  }

  @Override
  public long rank(Bytes name) {
    return size == 0 ? 0 : tables.elements().rank(ElementTables.key(id, name)) - rankOfFirst();
  }

  @Override
  public Bytes nameAt(long rank) {
    return ElementTables.name(id, tables.elements().keyAt(rankOfFirst() + rank)).orElseThrow();
  }

  @Override
  public void scanInPlace(Bytes from, InPlace visitor) {
    scan(from, false, visitor);
  }

  @Override
  public void scanDown(Bytes before, InPlace visitor) {
    scan(before, true, visitor);
  }

  @Override
  public void scanFrom(long rank, boolean descending, Predicate<Bytes> visitor) {
    Bytes first = nameAt(rank);
    scan(
        descending ? Tables.after(first) : first,
        descending,
        (name, value) -> visitor.test(name.bytes()));
  }

  private void scan(Bytes start, boolean descending, InPlace visitor) {
    if (size > 0) {
      tables.elements().scanInPlace(ElementTables.key(id, start), descending, visitor);
    }
  }

  @Override
  public void discard(Bytes prefix, long count) {
    if (count > 0) {
      tables.discard(id, prefix);
      removed(count);
    }
  }

  /** Removes all elements at once. Later slots delete their records. */
  void clear() {
    tables.discard(id);
    id = NO_ID;
    removed(size);
  }

  private void removed(long count) {
    size -= count;
    save();
  }

  /** Gives the key its new record. */
  void save() {
    owner.changed(info.with(id, size));
  }

  // ---------------------------------------------------------------- streams

  @Override
  public Entries entries() {
    return tables.packs() ? new PackedEntries(tables, this, info) : new StoredEntries(this);
  }

  /** Sets what the next record of the key has of its entries. */
  void setPacked(Slice packed) {
    info = info.with(Form.PACKED, packed);
  }
}
