package synod.commands.stream;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import synod.base.Bytes;
import synod.commands.Database;
import synod.commands.Section;
import synod.commands.stream.ConsumerGroup.Pending;

/**
 * An index of a group's pending entries by their time of delivery, for {@code XREADGROUP CLAIM}.
 * Only a group that uses this option pays for the index. Its first calls build the index in the
 * order of the ids, so the work of each is bounded.
 *
 * <p>{@link ConsumerGroup} keeps the index up to date. It lacks the entries that a call has found
 * to be deleted from the stream.
 */
public record PendingByTime(Section records) {
  void add(Pending entry) {
    records.put(nameOf(entry), Bytes.EMPTY);
  }

  void remove(Pending entry) {
    records.remove(nameOf(entry));
  }

  void removeAll(List<Pending> entries, BiConsumer<Database.Elements, List<Bytes>> removal) {
    List<Bytes> names =
        entries.stream()
            .map(PendingByTime::nameOf)
            .filter(name -> records.get(name).isPresent())
            .sorted()
            .toList();
    records.removeAll(names, removal);
  }

  long size() {
    return countUpTo(Long.MAX_VALUE - 1);
  }

  /** The number of entries that were delivered at this time or before. */
  public long countUpTo(long time) {
    return records.rank(name(time + 1, EntryId.ZERO));
  }

  /** Visits the entries that were delivered at this time or before, the earliest first. */
  void scanUpTo(long time, Predicate<EntryId> visitor) {
    records.scan(Bytes.EMPTY, (name, _) -> timeIn(name) <= time && visitor.test(idIn(name)));
  }

  /** The time of the earliest delivery; empty if the index is. */
  public OptionalLong earliest() {
    List<Bytes> first = new ArrayList<>(1);
    records.scan(Bytes.EMPTY, (name, _) -> !first.add(name));
    return first.stream().mapToLong(PendingByTime::timeIn).findFirst();
  }

  /**
   * Released entries come first, and have no time. They are ordered by their deliveries, so that
   * one that fails again and again does not hold up the others.
   */
  private static Bytes nameOf(Pending entry) {
    long offset = entry.isReleased() ? Math.min(entry.deliveries(), Integer.MAX_VALUE) : 0;
    return name(entry.deliveredAt() + offset, entry.id());
  }

  /** With the sign bit inverted, negative times come first in the order of bytes. */
  private static Bytes name(long time, EntryId id) {
    ByteBuffer name = ByteBuffer.allocate(Long.BYTES + EntryId.BYTES);
    return Bytes.of(id.write(name.putLong(time ^ Long.MIN_VALUE)).array());
  }

  private static long timeIn(Bytes name) {
    return ByteBuffer.wrap(name.array()).getLong() ^ Long.MIN_VALUE;
  }

  private static EntryId idIn(Bytes name) {
    return EntryId.read(ByteBuffer.wrap(name.array(), Long.BYTES, EntryId.BYTES));
  }
}
