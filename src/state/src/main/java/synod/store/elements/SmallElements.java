package synod.store.elements;

import java.util.List;
import java.util.function.Predicate;
import synod.base.Bytes;
import synod.commands.Database.Elements;
import synod.commands.Database.InPlace;
import synod.commands.Slice;

/** Elements that are all in the record of their key, and not in the order of their bytes. */
abstract class SmallElements implements Elements {
  /** Whether a {@link #put} keeps it within its limits, if {@code expected} names are put. */
  abstract boolean takes(Bytes name, Bytes value, long expected);

  /** Visits the element with this rank, and then those after or before it. */
  abstract void visitFrom(long rank, boolean descending, InPlace visitor);

  @Override
  public final boolean isSorted() {
    return false;
  }

  /** The size if the name is missing. */
  @Override
  public final long rank(Bytes name) {
    long[] before = {0};
    visitFrom(0, false, (other, value) -> !other.is(name) && ++before[0] > 0);
    return before[0];
  }

  @Override
  public final Bytes nameAt(long rank) {
    Slice[] found = {Slice.EMPTY};
    visitFrom(
        rank,
        false,
        (name, value) -> {
          found[0] = name;
          return false;
        });
    return found[0].bytes();
  }

  @Override
  public final void scanInPlace(Bytes from, InPlace visitor) {
    visitFrom(from.size() == 0 ? 0 : rank(from), false, visitor);
  }

  @Override
  public final void scanFrom(long rank, boolean descending, Predicate<Bytes> visitor) {
    visitFrom(rank, descending, (name, value) -> visitor.test(name.bytes()));
  }

  @Override
  public final void removeAll(List<Bytes> names) {
    names.forEach(this::remove);
  }
}
