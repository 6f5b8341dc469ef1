package synod.store.keys;

import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.Predicate;
import synod.commands.Database.DataType;
import synod.commands.Database.Elements;
import synod.commands.Database.SortedSet;
import synod.paxos.Bytes;
import synod.store.tables.ByteReader;
import synod.store.tables.ByteWriter;
import synod.store.tables.StoredValue.ElementsInfo;

/** The elements of one key, in {@link ElementTables}. */
final class StoredElements implements Elements {
  /** The elements get an id with the first of them. */
  static final long NO_ID = 0;

  private final ElementTables tables;
  private final Owner owner;
  private final DataType type;
  private long id;
  private long size;

  /** The key of the elements. */
  interface Owner {
    long newId();

    void changed(ElementsInfo now);
  }

  StoredElements(ElementTables tables, Owner owner, ElementsInfo before) {
    this.tables = tables;
    this.owner = owner;
    this.type = before.type();
    this.id = before.id();
    this.size = before.size();
  }

  /** Of a key that does not exist. */
  static ElementsInfo none(DataType type) {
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
    Optional<Bytes> before = get(name);
    tables.elements().put(ElementTables.key(id, name), value);
    size += before.isPresent() ? 0 : 1;
    owner.changed(new ElementsInfo(type, id, size));
    return before;
  }

  private void ensureId() {
    id = id == NO_ID ? owner.newId() : id;
  }

  @Override
  public Optional<Bytes> remove(Bytes name) {
    Optional<Bytes> before = get(name);
    if (before.isPresent()) {
      tables.elements().delete(ElementTables.key(id, name));
      size--;
      owner.changed(new ElementsInfo(type, id, size));
    }
    return before;
  }

  @Override
  public void scan(Bytes from, Visitor visitor) {
    if (size > 0) {
      tables
          .elements()
          .scan(ElementTables.key(id, from), (key, value) -> visit(key, value, visitor));
    }
  }

  @Override
  public void scanDown(Bytes before, Visitor visitor) {
    if (size > 0) {
      tables
          .elements()
          .scanDown(ElementTables.key(id, before), (key, value) -> visit(key, value, visitor));
    }
  }

  private boolean visit(Bytes key, Bytes value, Visitor visitor) {
    return ElementTables.name(id, key).filter(name -> visitor.visit(name, value)).isPresent();
  }

  @Override
  public void discard(Bytes prefix, long count) {
    if (count > 0) {
      tables.discard(id, prefix);
      size -= count;
      owner.changed(new ElementsInfo(type, id, size));
    }
  }

  /** The same elements with their scores. */
  SortedSet sorted() {
    return new Sorted();
  }

  /**
   * Members whose values are scores, with a second record each for their order. In that record the
   * score has the order of its bytes.
   */
  private final class Sorted implements SortedSet {
    @Override
    public long size() {
      return size;
    }

    @Override
    public OptionalDouble score(Bytes member) {
      return get(member)
          .map(value -> OptionalDouble.of(Double.longBitsToDouble(ByteReader.of(value).readLong())))
          .orElse(OptionalDouble.empty());
    }

    @Override
    public void put(Bytes member, double score) {
      ensureId();
      score(member).ifPresent(before -> tables.order().delete(place(before, member)));
      tables.order().put(place(score, member), Bytes.EMPTY);
      long bits = Double.doubleToLongBits(score);
      StoredElements.this.put(member, new ByteWriter(Long.BYTES).putLong(bits).done());
    }

    @Override
    public boolean remove(Bytes member) {
      OptionalDouble before = score(member);
      before.ifPresent(score -> tables.order().delete(place(score, member)));
      return StoredElements.this.remove(member).isPresent();
    }

    @Override
    public void scanMembers(Bytes from, Predicate<Bytes> visitor) {
      scan(from, (member, score) -> visitor.test(member));
    }

    @Override
    public void scanUp(double from, SortedSet.MemberVisitor visitor) {
      if (size > 0) {
        tables.order().scan(place(from, Bytes.EMPTY), (key, empty) -> visit(key, visitor));
      }
    }

    @Override
    public void scanDown(double from, SortedSet.MemberVisitor visitor) {
      if (size > 0) {
        long next = sortable(from) + 1;
        Bytes before = ElementTables.key(id, new ByteWriter(Long.BYTES).putLong(next).done());
        tables.order().scanDown(before, (key, empty) -> visit(key, visitor));
      }
    }

    private boolean visit(Bytes key, SortedSet.MemberVisitor visitor) {
      Optional<Bytes> place = ElementTables.name(id, key);
      if (place.isEmpty()) {
        return false;
      }
      ByteReader from = ByteReader.of(place.get());
      long sortable = from.readLong();
      return visitor.visit(from.readRest(), scoreOf(sortable));
    }

    private Bytes place(double score, Bytes member) {
      ByteWriter to = new ByteWriter(2 * Long.BYTES + member.size()).putLong(id);
      return to.putLong(sortable(score)).raw(member).done();
    }
  }

  /** Converts a score to a number whose bytes have the order of the scores. */
  private static long sortable(double score) {
    // The sum makes 0 of -0: both are the same score.
    long bits = Double.doubleToLongBits(score + 0.0);
    return bits < 0 ? ~bits : bits ^ Long.MIN_VALUE;
  }

  private static double scoreOf(long sortable) {
    return Double.longBitsToDouble(sortable < 0 ? sortable ^ Long.MIN_VALUE : ~sortable);
  }
}
