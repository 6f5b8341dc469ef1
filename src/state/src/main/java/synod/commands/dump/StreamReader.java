package synod.commands.dump;

import static synod.commands.dump.PayloadInput.check;

import java.util.List;
import synod.base.Bytes;
import synod.commands.stream.ConsumerGroup;
import synod.commands.stream.ConsumerGroup.Position;
import synod.commands.stream.EntryId;
import synod.commands.stream.StreamEntry;
import synod.commands.stream.StreamValue.Past;

/**
 * Reads a stream in parts. A list has its length before it. A part with a number exists from that
 * type on.
 *
 * <pre>
 *   stream     nodes, length, last id, (19: first id, last deleted id, entries added), groups,
 *              (26: two settings, idempotent producers, two counters)
 *   node       id, {@link StreamNode}
 *   group      name, last delivered id, (19: entries read), pending entries, consumers,
 *              (27: ids of pending entries without a consumer)
 *   pending    id, delivered at, deliveries
 *   consumer   name, seen at, (21: active at), ids of its pending entries
 *   producer   name, and for each of its last entries a name and the id
 * </pre>
 *
 * <p>{@link WholeStream} checks that the parts of a payload fit together, and {@link AscendingIds}
 * that those of a file are in order.
 */
final class StreamReader<E extends Exception> {
  /** The types of Redis 7.0, 7.2, 8.6 and 8.8. */
  static final int WITH_COUNTERS = 19;

  static final int WITH_ACTIVE_TIME = 21;
  static final int WITH_PRODUCERS = 26;
  static final int WITH_RELEASED = 27;

  /** To store a group, a consumer or a pending entry costs as much as so many elements. */
  private static final int ELEMENTS_PER_MEMBER = 5;

  private final ValueInput in;
  private final int type;
  private final RdbItem.Parts<E> parts;

  StreamReader(ValueInput in, int type, RdbItem.Parts<E> parts) {
    this.in = in;
    this.type = type;
    this.parts = parts;
  }

  static boolean isType(int type) {
    return switch (type) {
      case 15, WITH_COUNTERS, WITH_ACTIVE_TIME, WITH_PRODUCERS, WITH_RELEASED -> true;
      default -> false;
    };
  }

  void read() throws E {
    long length = readEntries();
    in.filter().checkLength(in.length(), length);
    parts.accept(new RdbItem.Counters(past(length)));
    for (long left = in.length(); left > 0; left--) {
      readGroup();
    }
    if (type >= WITH_PRODUCERS) {
      skipProducers();
    }
  }

  /** Returns their number. */
  private long readEntries() throws E {
    long length = 0;
    for (long left = in.length(); left > 0; left--) {
      List<EntryId> base = in.unpacked(StreamReader::idOfNode);
      check(!base.isEmpty());
      List<StreamEntry> entries = in.unpacked(node -> StreamNode.read(base.get(0), node));
      length += entries.size();
      parts.accept(new RdbItem.Entries(entries));
    }
    return length;
  }

  private static List<EntryId> idOfNode(PayloadInput name) {
    EntryId id = rawId(name);
    check(name.isAtEnd());
    return List.of(id);
  }

  private Past past(long length) {
    EntryId last = id();
    if (type < WITH_COUNTERS) {
      return new Past(last, EntryId.ZERO, length);
    }
    in.skipNumbers(2); // the entries tell the first id
    return new Past(last, id(), in.length());
  }

  private void skipProducers() {
    in.skipNumbers(2);
    for (long producers = lengthOfNewer("idempotent producers"); producers > 0; producers--) {
      name();
      for (long left = in.length(); left > 0; left--) {
        name();
        in.skipNumbers(2);
      }
    }
    in.skipNumbers(2);
  }

  // ---------------------------------------------------------------- groups

  private void readGroup() throws E {
    Bytes name = name();
    Position position = new Position(id(), type < WITH_COUNTERS ? Position.UNKNOWN : in.unsigned());
    check(position.read() >= Position.UNKNOWN);
    parts.accept(new RdbItem.Group(name, position));
    for (long left = in.length(); left > 0; left--) {
      in.payForElements(ELEMENTS_PER_MEMBER);
      parts.accept(new RdbItem.Delivery(rawId(in), time(), in.unsigned()));
    }
    for (long left = in.length(); left > 0; left--) {
      readConsumer();
    }
    if (type >= WITH_RELEASED) {
      for (long left = lengthOfNewer("entries released by XNACK"); left > 0; left--) {
        parts.accept(new RdbItem.Released(rawId(in)));
      }
    }
    parts.accept(new RdbItem.EndOfGroup());
  }

  private void readConsumer() throws E {
    Bytes name = name();
    long seenAt = time();
    long activeAt = type < WITH_ACTIVE_TIME ? seenAt : in.readSigned(Long.BYTES);
    parts.accept(
        new RdbItem.Member(name, seenAt, activeAt < 0 ? ConsumerGroup.Consumer.NEVER : activeAt));
    for (long left = in.length(); left > 0; left--) {
      parts.accept(new RdbItem.Owns(rawId(in)));
    }
  }

  // ---------------------------------------------------------------- parts

  private Bytes name() {
    in.payForElements(ELEMENTS_PER_MEMBER);
    return in.name();
  }

  private long time() {
    return Math.max(0, in.readSigned(Long.BYTES));
  }

  private EntryId id() {
    return new EntryId(in.unsigned(), in.unsigned());
  }

  private static EntryId rawId(ValueInput from) {
    return new EntryId(from.readBigEndian(Long.BYTES), from.readBigEndian(Long.BYTES));
  }

  private long lengthOfNewer(String items) {
    long length = in.length();
    in.filter().checkNewerList(items, length);
    return length;
  }
}
