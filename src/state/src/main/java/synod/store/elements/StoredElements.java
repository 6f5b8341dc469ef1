package synod.store.elements;

import java.util.List;
import java.util.Optional;
import synod.base.Bytes;
import synod.commands.Database.DataType;
import synod.commands.Database.Elements;
import synod.commands.Database.InPlace;
import synod.commands.Database.SortedSet;
import synod.store.tables.StoredValue.ElementsInfo;

/** The elements of one key, in {@link ElementTables}. */
public final class StoredElements implements Elements {
  /** The elements get an id with the first of them. */
  static final long NO_ID = 0;

  private final ElementTables tables;
  private final Owner owner;
  private final DataType type;
  private long id;
  private long size;

  /** The key of the elements. */
  public interface Owner {
    long newId();

    void changed(ElementsInfo now);
  }

  public StoredElements(ElementTables tables, Owner owner, ElementsInfo before) {
    this.tables = tables;
    this.owner = owner;
    this.type = before.type();
    this.id = before.id();
    this.size = before.size();
  }

  /** Of a key that does not exist. */
  public static ElementsInfo none(DataType type) {
    return new ElementsInfo(type, NO_ID, 0);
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
    owner.changed(new ElementsInfo(type, id, size));
    return before;
  }

  /** Is {@link #NO_ID} before {@link #ensureId}, if there are no elements. */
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
  public void scanDown(Bytes before, Visitor visitor) {
    scan(before, true, (name, value) -> visitor.visit(name.bytes(), value.bytes()));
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
    owner.changed(new ElementsInfo(type, id, size));
  }

  /** The same elements with their scores. */
  public SortedSet sorted() {
    return new StoredSortedSet(this, tables);
  }
}
