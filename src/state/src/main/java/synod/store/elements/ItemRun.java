package synod.store.elements;

import java.util.ArrayList;
import java.util.List;
import synod.base.Bytes;
import synod.commands.Database.Items.End;
import synod.commands.Slice;
import synod.store.encoding.ByteWriter;

/**
 * Neighbouring items of a list: their number in one byte, then a {@link Pack} item for each. An
 * empty run has no bytes. A run never changes.
 */
record ItemRun(Slice bytes) {
  static final ItemRun EMPTY = new ItemRun(Slice.EMPTY);

  /**
   * A push or pop copies a run. At this size, the record of a run takes a twentieth more than its
   * items.
   */
  private static final int MAX_BYTES = 512;

  /** The last item is found by passing all others. */
  private static final int MAX_ITEMS = 128;

  /** Whether two such items would not share a run. It gets one of its own at once. */
  static boolean isLarge(Bytes item) {
    return item.size() > MAX_BYTES / 2;
  }

  /** An item as a run has it. */
  static Slice packed(Bytes item) {
    return Slice.of(Pack.write(new ByteWriter(Pack.sizeOf(item)), item).done());
  }

  /** Packs as many of the first items as share a run. The first one must not be large. */
  static ItemRun ofFirst(List<Bytes> items) {
    byte[] run = new byte[MAX_BYTES];
    ByteWriter to = new ByteWriter(run, 1);
    int size = 1;
    int count = 0;
    for (Bytes item : items) {
      int next = size + Pack.sizeOf(item);
      if (count == MAX_ITEMS || isLarge(item) || next > MAX_BYTES) {
        break;
      }
      Pack.write(to, item);
      size = next;
      count++;
    }
    run[0] = (byte) count;
    return new ItemRun(new Slice(run, 0, size));
  }

  /** Joins the {@link #packedItems} of a changed run. If they no longer fit, it halves them. */
  static List<ItemRun> split(List<Slice> items) {
    if (items.isEmpty()) {
      return List.of();
    }
    Slice[] all = items.toArray(new Slice[0]);
    int size = 1 + Slice.sizeOf(all);
    if (all.length == 1 || (all.length <= MAX_ITEMS && size <= MAX_BYTES)) {
      return List.of(
          new ItemRun(Slice.of(new ByteWriter(size).putByte(all.length).raw(all).done())));
    }
    List<ItemRun> runs = new ArrayList<>(split(items.subList(0, items.size() / 2)));
    runs.addAll(split(items.subList(items.size() / 2, items.size())));
    return List.copyOf(runs);
  }

  int count() {
    return bytes.size() == 0 ? 0 : bytes.array()[bytes.from()] & 0xff;
  }

  /** Where the item with this index begins in the array. */
  private int startOf(int index) {
    if (index == count()) {
      return bytes.to();
    }
    int at = bytes.from() + 1;
    for (int i = 0; i < index; i++) {
      at = Pack.after(bytes.array(), at);
    }
    return at;
  }

  /** Where each item begins in the array. */
  int[] starts() {
    int[] starts = new int[count()];
    for (int i = 0; i < starts.length; i++) {
      starts[i] = i == 0 ? bytes.from() + 1 : Pack.after(bytes.array(), starts[i - 1]);
    }
    return starts;
  }

  Slice itemAt(int start) {
    return Pack.string(bytes.array(), start);
  }

  Bytes item(End end) {
    return itemAt(startOf(end == End.FIRST ? 0 : count() - 1)).bytes();
  }

  /** Returns the items without decoding them, in a list that the caller may change. */
  List<Slice> packedItems() {
    List<Slice> items = new ArrayList<>(count() + 1);
    for (int at = bytes.from() + 1; at < bytes.to(); at = items.getLast().to()) {
      items.add(new Slice(bytes.array(), at, Pack.after(bytes.array(), at)));
    }
    return items;
  }

  /** Whether it is one item that exceeds the size of a run. */
  boolean isLong() {
    return bytes.size() > MAX_BYTES;
  }

  boolean takes(Bytes item) {
    return count() < MAX_ITEMS && bytes.size() + Pack.sizeOf(item) <= MAX_BYTES;
  }

  ItemRun with(End end, Bytes item) {
    Slice others = bytes.skip(Math.min(1, bytes.size()));
    ByteWriter to = new ByteWriter(1 + others.size() + Pack.sizeOf(item)).putByte(count() + 1);
    to = end == End.FIRST ? Pack.write(to, item).raw(others) : Pack.write(to.raw(others), item);
    return new ItemRun(Slice.of(to.done()));
  }

  /** The run without so many items at an end. It must have them. */
  ItemRun without(End end, int removed) {
    int left = count() - removed;
    if (left == 0 || removed == 0) {
      return left == 0 ? EMPTY : this;
    }
    Slice kept =
        end == End.FIRST
            ? new Slice(bytes.array(), startOf(removed), bytes.to())
            : new Slice(bytes.array(), bytes.from() + 1, startOf(left));
    return new ItemRun(Slice.of(new ByteWriter(1 + kept.size()).putByte(left).raw(kept).done()));
  }
}
