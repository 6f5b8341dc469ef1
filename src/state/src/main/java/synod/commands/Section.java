package synod.commands;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import synod.base.Bytes;
import synod.commands.Database.Elements;

/**
 * The records of a stream whose names have one prefix. The methods take and give names without it.
 */
public record Section(StreamRecords elements, Bytes prefix) {
  /** Visits one element. */
  public interface Visitor {
    /** Returns whether to continue. */
    boolean visit(Bytes name, Bytes value);
  }

  public Section below(char tag) {
    return new Section(elements, whole(Bytes.of(new byte[] {(byte) tag})));
  }

  public Section below(char tag, long number) {
    ByteBuffer name = ByteBuffer.allocate(1 + Long.BYTES).put((byte) tag).putLong(number);
    return new Section(elements, whole(Bytes.of(name.array())));
  }

  public Optional<Bytes> get(Bytes name) {
    return elements.get(whole(name));
  }

  public void put(Bytes name, Bytes value) {
    elements.put(whole(name), value);
  }

  /** Returns the old value. */
  public Optional<Bytes> remove(Bytes name) {
    return elements.remove(whole(name));
  }

  /** Removes elements. Each must exist, and be named once. */
  public void removeAll(List<Bytes> names, BiConsumer<Elements, List<Bytes>> removal) {
    removal.accept(elements, names.stream().map(this::whole).toList());
  }

  /** The number of elements before a name. */
  public long rank(Bytes name) {
    return elements.rank(whole(name)) - elements.rank(prefix);
  }

  /** There must be an element with this rank. */
  public Bytes nameAt(long rank) {
    return withoutPrefix(elements.nameAt(elements.rank(prefix) + rank));
  }

  /** Removes elements from a rank on. They must exist, and be at least one. */
  public void removeRange(long rank, long count) {
    elements.removeRange(elements.rank(prefix) + rank, count);
  }

  /** See {@link StreamRecords#discard}. */
  public void discard(long count) {
    elements.discard(prefix, count);
  }

  /** Visits the elements from this name on. */
  public void scan(Bytes from, Visitor visitor) {
    elements.scanInPlace(whole(from), within(visitor));
  }

  /** Visits the element with this name and those before it, in reverse order. */
  public void scanDown(Bytes from, Visitor visitor) {
    byte[] name = whole(from).array();
    elements.scanDown(Bytes.of(Arrays.copyOf(name, name.length + 1)), within(visitor));
  }

  private Database.InPlace within(Visitor visitor) {
    return (name, value) ->
        name.startsWith(prefix) && visitor.visit(name.skip(prefix.size()).bytes(), value.bytes());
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
