package synod.store.elements;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import synod.base.Bytes;
import synod.commands.Database.DataType;
import synod.commands.Database.Elements;
import synod.commands.Database.InPlace;
import synod.commands.Decimal;
import synod.commands.Slice;
import synod.store.tables.ElementsInfo;
import synod.store.tables.ElementsInfo.Form;

/**
 * The elements of a hash or set, in whichever form they have. A change that exceeds the limits of a
 * form first moves them to the next one. As in Redis, they never move back.
 *
 * <pre>
 *   {@link PackedIntegers}  to  {@link PackedElements}  to  {@link StoredElements}
 * </pre>
 */
public final class GrowingElements implements Elements {
  private final ElementTables tables;
  private final StoredElements.Owner owner;
  private final DataType type;
  private Elements form;
  private long expected;

  public GrowingElements(ElementTables tables, StoredElements.Owner owner, ElementsInfo before) {
    this.tables = tables;
    this.owner = owner;
    this.type = before.type();
    this.form = open(before);
  }

  private Elements open(ElementsInfo info) {
    return switch (info.form()) {
      case INTEGERS -> new PackedIntegers(tables, owner, info);
      case PACKED -> new PackedElements(tables, owner, info);
      case OLD, LARGE -> new StoredElements(tables, owner, info);
    };
  }

  private void moveTo(Form next) {
    Elements last = form;
    form = open(ElementsInfo.empty(type, next));
    last.scanInPlace(Bytes.EMPTY, (name, value) -> form.put(name.bytes(), value.bytes()).isEmpty());
  }

  /** Gives each element a record of its own, unless it has one. */
  StoredElements large() {
    if (form instanceof SmallElements) {
      moveTo(Form.LARGE);
    }
    return (StoredElements) form;
  }

  @Override
  public void expect(long names) {
    expected = names;
  }

  @Override
  public Optional<Bytes> put(Bytes name, Bytes value) {
    while (form instanceof SmallElements small && !small.takes(name, value, expected)) {
      boolean staysSmall = form instanceof PackedIntegers && size() < PackedElements.MAX_MEMBERS;
      moveTo(staysSmall ? Form.PACKED : Form.LARGE);
    }
    return form.put(name, value);
  }

  @Override
  public void fill(Collection<Bytes> members) {
    expect(members.size());
    if (form instanceof PackedIntegers
        && members.stream().anyMatch(member -> Decimal.parse(member).isEmpty())) {
      moveTo(Form.PACKED);
    }
    if (outgrowsForm(members)) {
      List<Bytes> names = List.copyOf(members);
      large().fill(names, (to, index) -> to.add(Slice.of(names.get(index)), Slice.EMPTY));
    } else {
      members.forEach(member -> put(member, Bytes.EMPTY));
    }
  }

  /** Whether the elements are packed, and so many names would not fit. */
  boolean outgrowsForm(Collection<Bytes> names) {
    return form instanceof SmallElements small
        && !names.isEmpty()
        && !small.takes(names.iterator().next(), Bytes.EMPTY, names.size());
  }

  // ---------------------------------------------------------------- the same in each form

  @Override
  public long size() {
    return form.size();
  }

  @Override
  public boolean isSorted() {
    return form.isSorted();
  }

  @Override
  public long rank(Bytes name) {
    return form.rank(name);
  }

  @Override
  public Bytes nameAt(long rank) {
    return form.nameAt(rank);
  }

  @Override
  public Optional<Bytes> get(Bytes name) {
    return form.get(name);
  }

  @Override
  public Optional<Bytes> remove(Bytes name) {
    return form.remove(name);
  }

  @Override
  public void removeAll(List<Bytes> names) {
    form.removeAll(names);
  }

  @Override
  public void scanInPlace(Bytes from, InPlace visitor) {
    form.scanInPlace(from, visitor);
  }

  @Override
  public void scanFrom(long rank, boolean descending, Predicate<Bytes> visitor) {
    form.scanFrom(rank, descending, visitor);
  }
}
