package synod.commands.dump;

import static synod.commands.dump.Input.check;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import synod.base.Bytes;
import synod.commands.RefusalCode;
import synod.commands.dump.DumpedStream.Consumer;
import synod.commands.dump.DumpedStream.Group;
import synod.commands.stream.ConsumerGroup;
import synod.commands.stream.ConsumerGroup.Pending;
import synod.commands.stream.ConsumerGroup.Position;
import synod.commands.stream.EntryId;
import synod.commands.stream.StreamEntry;
import synod.commands.stream.StreamValue.Past;

/**
 * Reads a stream, and checks that its parts fit together. A list has its length before it. A part
 * with a number exists from that type on.
 *
 * <pre>
 *   stream     nodes, length, last id, (19: first id, last deleted id, entries added), groups,
 *              (26: two settings, idempotent producers, two counters)
 *   node       id, {@link StreamNode}
 *   group      name, last delivered id, (19: entries read), pending entries, consumers,
 *              (27: ids of pending entries without a consumer)
 *   pending    id, delivered at, deliveries
 *   consumer   name, seen at, (21: active at), ids of its pending entries
 * </pre>
 */
final class StreamReader {
  /** The types of Redis 7.0, 7.2, 8.6 and 8.8. */
  static final int WITH_COUNTERS = 19;

  static final int WITH_ACTIVE_TIME = 21;
  static final int WITH_PRODUCERS = 26;
  static final int WITH_RELEASED = 27;

  /** To store a group, a consumer or a pending entry costs as much as so many elements. */
  private static final int ELEMENTS_PER_MEMBER = 5;

  private final Input in;
  private final ValueReader values;
  private final int type;

  StreamReader(Input in, int type) {
    this.in = in;
    this.values = new ValueReader(in);
    this.type = type;
  }

  DumpedStream read() {
    List<StreamEntry> entries = entries();
    check(values.length() == entries.size());
    Past past = past(entries.size());
    EntryId newest = EntryId.ZERO;
    for (StreamEntry entry : entries) {
      check(entry.id().isAfter(newest));
      in.budget().check(entry);
      newest = entry.id();
    }
    check(!newest.atLeast(past.lastDeleted()).isAfter(past.last()));
    check(past.added() >= entries.size());
    List<Group> groups = groups();
    if (type >= WITH_PRODUCERS) {
      skipNumbers(2);
      refuseAny("idempotent producers");
      skipNumbers(2);
    }
    return new DumpedStream(entries, past, groups);
  }

  private List<StreamEntry> entries() {
    List<StreamEntry> entries = new ArrayList<>();
    for (long left = values.length(); left > 0; left--) {
      Input name = values.packed();
      EntryId base = rawId(name);
      check(name.isAtEnd());
      entries.addAll(StreamNode.read(base, values.packed()));
    }
    return entries;
  }

  private Past past(int length) {
    EntryId last = id();
    if (type < WITH_COUNTERS) {
      return new Past(last, EntryId.ZERO, length);
    }
    skipNumbers(2); // the entries tell the first id
    return new Past(last, id(), values.length());
  }

  // ---------------------------------------------------------------- groups

  private List<Group> groups() {
    Map<Bytes, Group> groups = new TreeMap<>();
    for (long left = values.length(); left > 0; left--) {
      Group group = group();
      check(groups.put(group.name(), group) == null);
    }
    return List.copyOf(groups.values());
  }

  private Group group() {
    Bytes name = name();
    Position position =
        new Position(id(), type < WITH_COUNTERS ? Position.UNKNOWN : values.unsigned());
    check(position.read() >= Position.UNKNOWN);
    Map<EntryId, Delivery> unowned = deliveries();
    Map<EntryId, Pending> pending = new TreeMap<>();
    Map<Bytes, Consumer> consumers = new TreeMap<>();
    for (long left = values.length(); left > 0; left--) {
      Consumer consumer = consumer();
      check(consumers.put(consumer.name(), consumer) == null);
      readOwned(consumer.name(), unowned, pending);
    }
    if (type >= WITH_RELEASED) {
      refuseAny("entries released by XNACK");
    }
    check(unowned.isEmpty());
    return new Group(
        name, position, List.copyOf(consumers.values()), List.copyOf(pending.values()));
  }

  /** A pending entry before its consumer is known. */
  private record Delivery(long time, long count) {}

  private Map<EntryId, Delivery> deliveries() {
    Map<EntryId, Delivery> all = new TreeMap<>();
    for (long left = values.length(); left > 0; left--) {
      in.budget().count(ELEMENTS_PER_MEMBER);
      EntryId id = rawId(in);
      check(id.isAfter(EntryId.ZERO) && all.put(id, new Delivery(time(), values.length())) == null);
    }
    return all;
  }

  private Consumer consumer() {
    Bytes name = name();
    long seenAt = time();
    long activeAt = type < WITH_ACTIVE_TIME ? seenAt : in.readSigned(Long.BYTES);
    return new Consumer(name, seenAt, activeAt < 0 ? ConsumerGroup.Consumer.NEVER : activeAt);
  }

  private void readOwned(Bytes owner, Map<EntryId, Delivery> from, Map<EntryId, Pending> to) {
    for (long left = values.length(); left > 0; left--) {
      EntryId id = rawId(in);
      Delivery delivery = from.remove(id);
      if (delivery == null) {
        throw Input.malformed();
      }
      in.budget().unpack(owner.size()); // the store keeps the name with each pending entry
      to.put(id, new Pending(id, owner, delivery.time(), delivery.count()));
    }
  }

  // ---------------------------------------------------------------- parts

  private Bytes name() {
    in.budget().count(ELEMENTS_PER_MEMBER);
    return values.string();
  }

  private long time() {
    return Math.max(0, in.readSigned(Long.BYTES));
  }

  private EntryId id() {
    return new EntryId(values.unsigned(), values.unsigned());
  }

  private static EntryId rawId(Input from) {
    return new EntryId(from.readBigEndian(Long.BYTES), from.readBigEndian(Long.BYTES));
  }

  private void skipNumbers(int count) {
    for (int i = 0; i < count; i++) {
      values.unsigned();
    }
  }

  /** Reads a list that must be empty. */
  private void refuseAny(String items) {
    if (values.length() > 0) {
      throw RefusalCode.NEWER_STREAM.error(items);
    }
  }
}
