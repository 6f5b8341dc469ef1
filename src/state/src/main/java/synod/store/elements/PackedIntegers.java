package synod.store.elements;

import java.util.Optional;
import java.util.OptionalLong;
import synod.base.Bytes;
import synod.commands.Database.DataType;
import synod.commands.Database.InPlace;
import synod.commands.Decimal;
import synod.commands.Slice;
import synod.store.encoding.ByteWriter;
import synod.store.tables.ElementsInfo;
import synod.store.tables.ElementsInfo.Form;

/**
 * A small set of integers, in ascending order. Each takes as many bytes as the widest one that the
 * set has had, so a search bisects them.
 */
final class PackedIntegers extends SmallElements {
  /** The default of Redis and Valkey for {@code set-max-intset-entries}. */
  static final int MAX_MEMBERS = 512;

  private static final ElementsInfo NO_MEMBERS = ElementsInfo.empty(DataType.SET, Form.INTEGERS);
  private static final Optional<Bytes> PRESENT = Optional.of(Bytes.EMPTY);

  private final ElementTables tables;
  private final StoredElements.Owner owner;
  private Slice packed;
  private int size;
  private int width;

  PackedIntegers(ElementTables tables, StoredElements.Owner owner, ElementsInfo before) {
    this.tables = tables;
    this.owner = owner;
    this.packed = before.packed();
    this.size = (int) before.size();
    this.width = size == 0 ? 1 : packed.size() / size;
  }

  @Override
  public long size() {
    return size;
  }

  private long at(int rank) {
    return Pack.readSigned(packed.array(), packed.from() + rank * width, width);
  }

  /** Returns the rank of a member, or {@code -1 - n} if it is missing and belongs at n. */
  private int find(long member) {
    tables.countPassed(Integer.SIZE - Integer.numberOfLeadingZeros(size));
    int low = 0;
    int high = size;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (at(middle) < member) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low < size && at(low) == member ? low : -1 - low;
  }

  private int find(Bytes name) {
    OptionalLong member = Decimal.parse(name);
    return member.isPresent() ? find(member.getAsLong()) : -1;
  }

  @Override
  boolean takes(Bytes name, Bytes value, long expected) {
    return Decimal.parse(name).isPresent()
        && expected <= MAX_MEMBERS
        && (size < MAX_MEMBERS || find(name) >= 0);
  }

  @Override
  public Optional<Bytes> get(Bytes name) {
    return find(name) < 0 ? Optional.empty() : PRESENT;
  }

  @Override
  public Optional<Bytes> put(Bytes name, Bytes value) {
    long member = Decimal.parse(name).orElseThrow();
    int found = find(member);
    if (found >= 0) {
      return PRESENT;
    }
    widenTo(Pack.widthOf(member));
    int rank = -1 - found;
    Slice added = Slice.of(Pack.writeSigned(new ByteWriter(width), member, width).done());
    save(size + 1, part(0, rank), added, part(rank, size));
    return Optional.empty();
  }

  private void widenTo(int needed) {
    if (needed > width) {
      ByteWriter to = new ByteWriter(size * needed);
      for (int rank = 0; rank < size; rank++) {
        Pack.writeSigned(to, at(rank), needed);
      }
      packed = Slice.of(to.done());
      width = needed;
    }
  }

  @Override
  public Optional<Bytes> remove(Bytes name) {
    int rank = find(name);
    if (rank < 0) {
      return Optional.empty();
    }
    save(size - 1, part(0, rank), part(rank + 1, size));
    return PRESENT;
  }

  private Slice part(int first, int end) {
    return packed.part(first * width, end * width);
  }

  private void save(int count, Slice... members) {
    size = count;
    packed = owner.changed(NO_MEMBERS.with(ElementsInfo.NO_ID, size), members);
  }

  @Override
  void visitFrom(long rank, boolean descending, InPlace visitor) {
    int visited = 0;
    boolean goesOn = true;
    for (int i = (int) rank; goesOn && i >= 0 && i < size; i += descending ? -1 : 1, visited++) {
      goesOn = visitor.visit(Slice.of(Decimal.write(at(i))), Slice.EMPTY);
    }
    tables.countVisited(visited);
  }
}
