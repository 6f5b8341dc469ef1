package synod.commands.stream;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import synod.base.Bytes;
import synod.commands.Database;
import synod.commands.RefusalCode;
import synod.commands.Section;

/**
 * A group of consumers that share the entries of a stream. An entry is pending from its delivery
 * until it is acknowledged, and meanwhile belongs to one consumer, or to none after {@code XNACK}.
 * The rules of {@link StreamValue} for changes and visitors hold here too.
 */
public final class ConsumerGroup {
  /** Enough for a worker that acknowledges its entries, and so helps to empty the store. */
  private static final int MAX_PENDING_IF_OVERFULL = 1_000;

  private static final int BYTES = 4 * Long.BYTES + EntryId.BYTES;

  private final StreamValue stream;
  private final Bytes name;
  private final long number;
  private final Section members;
  private final Section consumers;
  private final Section pending;
  private final Section released;

  private Position position;
  private long pendingCount;
  private long consumerCount;

  /** The greatest id that {@link #byTime} covers. A record without it means 0-0: no index. */
  private EntryId indexed;

  /**
   * How far a group has read.
   *
   * @param read how many of all entries ever added lie after the group, or {@link #UNKNOWN}
   */
  public record Position(EntryId delivered, long read) {
    public static final long UNKNOWN = -1;
  }

  /**
   * A consumer.
   *
   * @param seenAt when it last asked for entries
   * @param activeAt when it last got some, or {@link #NEVER}
   */
  public record Consumer(Bytes name, long number, long seenAt, long activeAt, long pending) {
    public static final long NEVER = Long.MIN_VALUE;

    private static Consumer decode(Bytes name, Bytes record) {
      ByteBuffer from = ByteBuffer.wrap(record.array());
      return new Consumer(name, from.getLong(), from.getLong(), from.getLong(), from.getLong());
    }

    private Bytes encode() {
      ByteBuffer to = ByteBuffer.allocate(4 * Long.BYTES);
      return Bytes.of(
          to.putLong(number).putLong(seenAt).putLong(activeAt).putLong(pending).array());
    }

    private Consumer withMore(long entries) {
      return new Consumer(name, number, seenAt, activeAt, pending + entries);
    }
  }

  /** An entry that was delivered and is not acknowledged. The stream may not have it any more. */
  public record Pending(EntryId id, Bytes consumer, long deliveredAt, long deliveries) {
    /** In place of the time of delivery: no consumer has the entry. */
    private static final long RELEASED = Long.MIN_VALUE;

    /** A client can set the greatest number of deliveries. The next one must not overflow it. */
    public Pending {
      deliveries = deliveries < 0 ? Long.MAX_VALUE : deliveries;
    }

    /** An entry that any consumer may claim at once. The name of its consumer is empty. */
    public static Pending released(EntryId id, long deliveries) {
      return new Pending(id, Bytes.EMPTY, RELEASED, deliveries);
    }

    public boolean isReleased() {
      return deliveredAt == RELEASED;
    }

    private static Pending decode(EntryId id, Bytes record) {
      ByteBuffer from = ByteBuffer.wrap(record.array());
      Bytes consumer = Bytes.of(Arrays.copyOfRange(record.array(), 2 * Long.BYTES, record.size()));
      return new Pending(id, consumer, from.getLong(), from.getLong());
    }

    private Bytes encode() {
      ByteBuffer to = ByteBuffer.allocate(2 * Long.BYTES + consumer.size());
      return Bytes.of(to.putLong(deliveredAt).putLong(deliveries).put(consumer.array()).array());
    }

    /** The same with another time of delivery. */
    public Pending at(long time) {
      return new Pending(id, consumer, time, deliveries);
    }

    /** In ms. A released entry has been idle for longer than any claim asks. */
    public long idle(long now) {
      return isReleased() ? Long.MAX_VALUE : Math.max(0, now - deliveredAt);
    }
  }

  ConsumerGroup(StreamValue stream, Bytes name, Bytes record) {
    ByteBuffer from = ByteBuffer.wrap(record.array());
    this.stream = stream;
    this.name = name;
    this.number = from.getLong();
    this.position = new Position(EntryId.read(from), from.getLong());
    this.pendingCount = from.getLong();
    this.consumerCount = from.getLong();
    this.indexed = from.hasRemaining() ? EntryId.read(from) : EntryId.ZERO;
    this.members = stream.membersOf(number);
    this.consumers = members.below('c');
    this.pending = members.below('p');
    this.released = members.below('o', 0); // consumers have numbers from 1 on
  }

  static ConsumerGroup empty(StreamValue stream, Bytes name, long number) {
    stream.checkName(name);
    return new ConsumerGroup(
        stream, name, Bytes.of(ByteBuffer.allocate(BYTES).putLong(number).array()));
  }

  private void save() {
    ByteBuffer to = ByteBuffer.allocate(BYTES + (hasIndex() ? EntryId.BYTES : 0));
    position.delivered().write(to.putLong(number));
    to.putLong(position.read()).putLong(pendingCount).putLong(consumerCount);
    stream.saveGroup(name, Bytes.of((hasIndex() ? indexed.write(to) : to).array()));
  }

  void discardMembers() {
    members.discard(consumerCount + 2 * pendingCount + (hasIndex() ? byTime().size() : 0));
  }

  public StreamValue stream() {
    return stream;
  }

  public Bytes name() {
    return name;
  }

  // ---------------------------------------------------------------- position

  public Position position() {
    return position;
  }

  public void moveTo(Position other) {
    position = other;
    save();
  }

  /** The next {@code count} entries were delivered, and this was the last of them. */
  public void advance(EntryId last, int count) {
    if (isCounting()) {
      moveTo(
          new Position(last, position.read() + Math.min(count, Long.MAX_VALUE - position.read())));
    } else {
      advanceByLag(last, count);
    }
  }

  /** The same, but the entries that the group has read are computed from those of the stream. */
  public void advanceByLag(EntryId last, int count) {
    OptionalLong before = last.equals(stream.past().last()) ? OptionalLong.of(count) : lag();
    long read =
        before.isPresent()
            ? stream.past().added() - Math.max(0, before.getAsLong() - count)
            : Position.UNKNOWN;
    moveTo(new Position(last, read));
  }

  /** Whether the group knows how many entries it has read, and none after them is gone. */
  private boolean isCounting() {
    EntryId delivered = position.delivered();
    return position.read() != Position.UNKNOWN
        && !stream.first().isAfter(delivered)
        && !stream.past().lastDeleted().isAfter(delivered);
  }

  /** How many entries wait for their first delivery; empty if only a scan could tell. */
  public OptionalLong lag() {
    EntryId delivered = position.delivered();
    if (stream.length() == 0 || !stream.past().last().isAfter(delivered)) {
      return OptionalLong.of(0);
    }
    if (!delivered.isAfter(stream.first())) {
      return OptionalLong.of(stream.length() - (delivered.equals(stream.first()) ? 1 : 0));
    }
    return position.read() == Position.UNKNOWN || stream.past().lastDeleted().isAfter(delivered)
        ? OptionalLong.empty()
        : OptionalLong.of(Math.max(0, stream.past().added() - position.read()));
  }

  // ---------------------------------------------------------------- consumers

  public long consumerCount() {
    return consumerCount;
  }

  public Optional<Consumer> consumer(Bytes consumer) {
    return consumers.get(consumer).map(record -> Consumer.decode(consumer, record));
  }

  /** Visits the consumers in the order of their names. */
  public void scanConsumers(Predicate<Consumer> visitor) {
    consumers.scan(
        Bytes.EMPTY, (consumer, record) -> visitor.test(Consumer.decode(consumer, record)));
  }

  /** A consumer asks for entries at this time. It is created if it is new. */
  public Consumer see(Bytes consumer, long time) {
    long known = consumerCount;
    Consumer seen = restore(consumer, time);
    if (consumerCount > known) {
      stream.emit("xgroup-createconsumer");
    }
    return seen;
  }

  /** Like {@link #see}, without a notification. */
  public Consumer restore(Bytes consumer, long time) {
    Consumer old = consumer(consumer).orElseGet(() -> create(consumer));
    return put(new Consumer(consumer, old.number(), time, old.activeAt(), old.pending()));
  }

  /** An existing consumer has got entries at this time. */
  public void setActive(Bytes consumer, long time) {
    Consumer old = consumer(consumer).orElseThrow();
    put(new Consumer(consumer, old.number(), old.seenAt(), time, old.pending()));
  }

  private Consumer create(Bytes consumer) {
    stream.checkName(consumer);
    if (stream.isStoreOverfull()) {
      throw RefusalCode.NO_NEW_CONSUMER.error();
    }
    consumerCount++;
    save();
    return new Consumer(consumer, stream.nextNumber(), 0, Consumer.NEVER, 0);
  }

  private Consumer put(Consumer consumer) {
    consumers.put(consumer.name(), consumer.encode());
    return consumer;
  }

  /** Its pending entries are no longer pending: {@code removal} gets their records. */
  public void delete(Consumer consumer, BiConsumer<Database.Elements, List<Bytes>> removal) {
    List<Bytes> ids = new ArrayList<>();
    owned(consumer).scan(Bytes.EMPTY, (id, empty) -> ids.add(id));
    if (hasIndex()) {
      byTime()
          .removeAll(
              ids.stream().map(id -> pending(EntryId.read(id)).orElseThrow()).toList(), removal);
    }
    pending.removeAll(ids, removal);
    owned(consumer).discard(ids.size());
    consumers.remove(consumer.name());
    pendingCount -= ids.size();
    consumerCount--;
    save();
  }

  private Section owned(Consumer consumer) {
    return members.below('o', consumer.number());
  }

  // ---------------------------------------------------------------- pending entries

  public long pendingCount() {
    return pendingCount;
  }

  public Optional<Pending> pending(EntryId id) {
    return pending.get(id.bytes()).map(record -> Pending.decode(id, record));
  }

  /** Visits the pending entries from this id on. */
  public void scanPending(EntryId from, Predicate<Pending> visitor) {
    pending.scan(
        from.bytes(), (id, record) -> visitor.test(Pending.decode(EntryId.read(id), record)));
  }

  /** The same for those of one consumer. */
  public void scanPending(Consumer owner, EntryId from, Predicate<Pending> visitor) {
    owned(owner)
        .scan(from.bytes(), (id, empty) -> visitor.test(pending(EntryId.read(id)).orElseThrow()));
  }

  /** The least and the greatest id that is pending; none if no entry is. */
  public List<EntryId> pendingEnds() {
    List<EntryId> ends = new ArrayList<>();
    pending.scan(Bytes.EMPTY, (id, record) -> !ends.add(EntryId.read(id)));
    pending.scanDown(EntryId.MAX.bytes(), (id, record) -> !ends.add(EntryId.read(id)));
    return ends;
  }

  /**
   * Makes an entry pending, or replaces what is known about it. Its consumer must exist, if it has
   * one.
   */
  public void assign(Pending entry) {
    Optional<Pending> old = pending(entry.id());
    pending.put(entry.id().bytes(), entry.encode());
    if (isIndexed(entry.id())) {
      old.ifPresent(byTime()::remove);
      byTime().add(entry);
    }
    if (old.isEmpty()) {
      if (entry.isReleased() && stream.isStoreOverfull()) {
        throw RefusalCode.NO_ROOM.error();
      }
      pendingCount++;
      save();
      own(entry);
    } else if (!old.get().consumer().equals(entry.consumer())
        || old.get().isReleased() != entry.isReleased()) {
      disown(old.get());
      own(entry);
    }
  }

  /** Returns whether the entry was pending. */
  public boolean acknowledge(EntryId id) {
    Optional<Bytes> old = pending.remove(id.bytes());
    if (old.isPresent()) {
      Pending entry = Pending.decode(id, old.get());
      disown(entry);
      if (isIndexed(id)) {
        byTime().remove(entry);
      }
      pendingCount--;
      save();
    }
    return old.isPresent();
  }

  /** How many more entries may become pending for this consumer. */
  public long roomOf(Consumer consumer) {
    return stream.isStoreOverfull()
        ? Math.max(0, MAX_PENDING_IF_OVERFULL - consumer.pending())
        : Long.MAX_VALUE;
  }

  private void own(Pending entry) {
    if (entry.isReleased()) {
      released.put(entry.id().bytes(), Bytes.EMPTY);
      return;
    }
    Consumer before = consumer(entry.consumer()).orElseThrow();
    if (roomOf(before) == 0) {
      throw RefusalCode.NO_MORE_PENDING.error(MAX_PENDING_IF_OVERFULL);
    }
    Consumer owner = put(before.withMore(1));
    owned(owner).put(entry.id().bytes(), Bytes.EMPTY);
  }

  private void disown(Pending entry) {
    if (entry.isReleased()) {
      released.remove(entry.id().bytes());
      return;
    }
    Consumer owner = put(consumer(entry.consumer()).orElseThrow().withMore(-1));
    owned(owner).remove(entry.id().bytes());
  }

  // ---------------------------------------------------------------- the index by time

  public PendingByTime byTime() {
    return new PendingByTime(members.below('t'));
  }

  /** Whether {@link #byTime} covers all pending entries. */
  public boolean isWhollyIndexed() {
    return pendingCount == 0 || indexed.equals(EntryId.MAX);
  }

  private boolean hasIndex() {
    return !indexed.equals(EntryId.ZERO);
  }

  private boolean isIndexed(EntryId id) {
    return hasIndex() && !id.isAfter(indexed);
  }

  /** Visits the pending entries that {@link #byTime} does not cover yet, in the order of ids. */
  void scanUnindexed(Predicate<Pending> visitor) {
    indexed.next().ifPresent(from -> scanPending(from, visitor));
  }

  /** Adds as many pending entries to {@link #byTime} as the portion allows, and counts them. */
  int extendIndex(Portion portion) {
    if (indexed.equals(EntryId.MAX)) {
      return 0;
    }
    List<Pending> next = new ArrayList<>();
    scanUnindexed(entry -> next.add(entry) && portion.add(0));
    if (next.size() > MAX_PENDING_IF_OVERFULL && stream.isStoreOverfull()) {
      throw RefusalCode.NO_ROOM.error();
    }
    next.forEach(byTime()::add);
    indexed = next.isEmpty() || portion.hasRoom() ? EntryId.MAX : next.getLast().id();
    save();
    return next.size();
  }
}
