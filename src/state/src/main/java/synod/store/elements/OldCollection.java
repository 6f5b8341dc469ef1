package synod.store.elements;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import synod.base.Bytes;
import synod.commands.Database.DataType;
import synod.commands.Database.Elements;
import synod.commands.Database.Items.End;
import synod.commands.Decimal;
import synod.commands.Slice;
import synod.store.tables.ElementsInfo;
import synod.store.tables.ElementsInfo.Form;

/**
 * Gives a collection of an earlier level its form of level 14. A small one is packed, and keeps the
 * order that it had, unless it is a set of integers. A stream needs no such step.
 */
public final class OldCollection implements StoredElements.Owner {
  /** A list with more items or memory keeps its form until it has shrunk. */
  private static final int MAX_ITEMS = 2048;

  private static final long MAX_LIST_BYTES = 1 << 20;

  private final ElementTables tables;
  private final ElementsInfo old;
  private ElementsInfo result;

  private OldCollection(ElementTables tables, ElementsInfo old) {
    this.tables = tables;
    this.old = old;
    this.result = old;
  }

  /** Returns what the record of the key must hold from now on, or empty if it stays. */
  public static Optional<ElementsInfo> convert(ElementTables tables, ElementsInfo old) {
    OldCollection collection = new OldCollection(tables, old);
    switch (old.type()) {
      case HASH, SET, SORTED_SET -> collection.packIfSmall();
      case LIST -> collection.packListIfShort();
      default -> {}
    }
    return Optional.of(collection.result).filter(now -> now.form() != Form.OLD);
  }

  /** The runs of a list take over its id. */
  @Override
  public long newId() {
    return old.id();
  }

  @Override
  public void changed(ElementsInfo now) {
    result = now;
  }

  private void packListIfShort() {
    if (old.size() <= MAX_ITEMS && tables.footprint(old.id()) <= MAX_LIST_BYTES) {
      List<Bytes> items = new ArrayList<>();
      new StoredList(tables, this, old)
          .scan(End.FIRST, 0, (place, item) -> items.add(item.bytes()));
      tables.delete(old.id());
      new PackedList(tables, this, tables.empty(DataType.LIST)).addAll(End.LAST, items);
    }
  }

  private void packIfSmall() {
    StoredElements stored = new StoredElements(tables, this, old);
    List<Bytes> names = new ArrayList<>();
    if (old.size() <= PackedElements.MAX_FIELDS && old.times().count() == 0) {
      stored.scanInPlace(
          Bytes.EMPTY, (name, value) -> isShort(name) && isShort(value) && names.add(name.bytes()));
    }
    if (names.size() < old.size() || names.size() > maxSize(names)) {
      result = old.with(Form.LARGE, Slice.EMPTY);
      return;
    }
    ElementsInfo empty = tables.empty(old.type());
    if (old.type() == DataType.SORTED_SET) {
      GrowingSortedSet.copy(
          new StoredSortedSet(stored, tables), new PackedSortedSet(tables, this, empty));
    } else if (old.type() == DataType.SET) {
      new GrowingElements(tables, this, empty).fill(names);
    } else {
      Elements hash = new PackedElements(tables, this, empty);
      names.forEach(name -> hash.put(name, stored.get(name).orElseThrow()));
    }
    tables.delete(old.id());
  }

  private static boolean isShort(Slice string) {
    return string.size() <= PackedRecord.MAX_STRING;
  }

  private int maxSize(List<Bytes> names) {
    if (old.type() != DataType.SET) {
      return old.type() == DataType.HASH ? PackedElements.MAX_FIELDS : PackedSortedSet.MAX_MEMBERS;
    }
    return names.stream().allMatch(name -> Decimal.parse(name).isPresent())
        ? PackedIntegers.MAX_MEMBERS
        : PackedElements.MAX_MEMBERS;
  }
}
