package synod.commands.stream;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import synod.base.Bytes;
import synod.commands.Database.Elements;
import synod.commands.Database.Elements.Visitor;

/**
 * The elements of a key whose names have one prefix. The methods take and give names without it.
 */
record Section(Elements elements, Bytes prefix) {

  Section below(char tag) {
    return new Section(elements, whole(Bytes.of(new byte[] {(byte) tag})));
  }

  Section below(char tag, long number) {
    ByteBuffer name = ByteBuffer.allocate(1 + Long.BYTES).put((byte) tag).putLong(number);
    return new Section(elements, whole(Bytes.of(name.array())));
  }

  Optional<Bytes> get(Bytes name) {
    return elements.get(whole(name));
  }

  void put(Bytes name, Bytes value) {
    elements.put(whole(name), value);
  }

  /** Returns the old value. */
  Optional<Bytes> remove(Bytes name) {
    return elements.remove(whole(name));
  }

  /** Removes elements. Each must exist, and be named once. */
  void removeAll(List<Bytes> names, BiConsumer<Elements, List<Bytes>> removal) {
    removal.accept(elements, names.stream().map(this::whole).toList());
  }

  /** The number of elements before a name. */
  long rank(Bytes name) {
    return elements.rank(whole(name)) - elements.rank(prefix);
  }

  /** There must be an element with this rank. */
  Bytes nameAt(long rank) {
    return withoutPrefix(elements.nameAt(elements.rank(prefix) + rank));
  }

  /** Removes elements from a rank on. They must exist, and be at least one. */
  void removeRange(long rank, long count) {
    elements.removeRange(elements.rank(prefix) + rank, count);
  }

  /** See {@link Elements#discard}. */
  void discard(long count) {
    elements.discard(prefix, count);
  }

  /** Visits the elements from this name on. */
  void scan(Bytes from, Visitor visitor) {
    elements.scan(whole(from), within(visitor));
  }

  /** Visits the element with this name and those before it, in reverse order. */
  void scanDown(Bytes from, Visitor visitor) {
    byte[] name = whole(from).array();
    elements.scanDown(Bytes.of(Arrays.copyOf(name, name.length + 1)), within(visitor));
  }

  private Visitor within(Visitor visitor) {
    return (name, value) -> name.startsWith(prefix) && visitor.visit(withoutPrefix(name), value);
  }

  private Bytes withoutPrefix(Bytes name) {
    return Bytes.of(Arrays.copyOfRange(name.array(), prefix.size(), name.size()));
  }

  private Bytes whole(Bytes name) {
    byte[] whole = Arrays.copyOf(prefix.array(), prefix.size() + name.size());
    System.arraycopy(name.array(), 0, whole, prefix.size(), name.size());
    return Bytes.of(whole);
  }
}
