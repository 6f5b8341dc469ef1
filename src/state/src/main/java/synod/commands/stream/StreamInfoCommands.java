package synod.commands.stream;

import static synod.commands.usage.Complexity.O_M;
import static synod.commands.usage.RedisCommand.reads;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.UnaryOperator;
import synod.base.Bytes;
import synod.base.Level;
import synod.commands.Arguments;
import synod.commands.CommandError;
import synod.commands.Database;
import synod.commands.MemoryLimit;
import synod.commands.RefusalCode;
import synod.commands.Reply;
import synod.commands.stream.ConsumerGroup.Consumer;
import synod.commands.stream.ConsumerGroup.Pending;
import synod.commands.stream.ConsumerGroup.Position;
import synod.commands.usage.Category;
import synod.commands.usage.Keys;
import synod.commands.usage.RedisCommand;

/**
 * {@code XINFO}. Clients find the fields by their position, too, so all of Redis 7.2 are there.
 *
 * <p>{@code XINFO CONSUMERS} and {@code XINFO STREAM FULL} list every consumer of a group, whatever
 * the {@code COUNT}. Outside scripts and writing transactions, only its name and about 32 bytes
 * count towards {@code commands.max-reply}.
 */
public final class StreamInfoCommands {
  public static final List<RedisCommand> ALL =
      Category.STREAM.since(
          Level.STREAMS,
          reads(
              "xinfo stream",
              -3,
              Keys.SECOND,
              O_M,
              "key [FULL [COUNT n]]: about a stream",
              StreamInfoCommands::stream),
          reads(
              "xinfo groups",
              3,
              Keys.SECOND,
              O_M,
              "key: the groups of a stream",
              StreamInfoCommands::groups),
          reads(
              "xinfo consumers",
              4,
              Keys.SECOND,
              O_M,
              "key group: the consumers of a group",
              StreamInfoCommands::consumers));

  private static final int DEFAULT_COUNT = 10;

  /** A group or a consumer in a reply, besides its name. */
  private static final int MEMBER_BYTES = 128;

  private StreamInfoCommands() {}

  /** Builds a map. */
  private static final class Fields {
    private final List<Reply> flat = new ArrayList<>();

    static Fields named(Bytes name, MemoryLimit limit) {
      limit.add(MEMBER_BYTES);
      return new Fields().with("name", limit.bulk(name));
    }

    Fields with(String name, Reply value) {
      flat.add(Reply.text(name));
      flat.add(value);
      return this;
    }

    Fields with(String name, long value) {
      return with(name, new Reply.Int(value));
    }

    Fields withPosition(ConsumerGroup group) {
      long read = group.position().read();
      OptionalLong lag = group.lag();
      return with("last-delivered-id", group.position().delivered().reply())
          .with("entries-read", read == Position.UNKNOWN ? Reply.NIL : new Reply.Int(read))
          .with("lag", lag.isPresent() ? new Reply.Int(lag.getAsLong()) : Reply.NIL);
    }

    Reply reply() {
      return new Reply.Pairs(flat);
    }
  }

  private static Reply groups(Arguments arguments, Database database) {
    MemoryLimit limit = MemoryLimit.ofConsumers(database);
    List<Reply> all = new ArrayList<>();
    StreamCommands.existing(arguments.get(2), database)
        .scanGroups(group ->
            all.add(
                Fields.named(group.name(), limit)
                    .with("consumers", group.consumerCount())
                    .with("pending", group.pendingCount())
                    .withPosition(group)
                    .reply()));
    return new Reply.Array(all);
  }

  private static Reply consumers(Arguments arguments, Database database) {
    ConsumerGroup group =
        GroupCommands.group(StreamCommands.existing(arguments.get(2), database), arguments);
    Consumers all = new Consumers(database, MemoryLimit.ofConsumers(database));
    long now = database.now();
    group.scanConsumers(each -> {
      all.charge(each, 0);
      return all.add(
          each,
          fields ->
              fields
                  .with("pending", each.pending())
                  .with("idle", since(each.seenAt(), now))
                  .with("inactive", since(each.activeAt(), now)));
    });
    return all.reply();
  }

  /**
   * The consumers in a reply. No count limits them, so a read on a frozen state builds their maps
   * only as they are sent.
   */
  private static final class Consumers extends Reply.LazyItems {
    private final boolean isLazy;
    private final MemoryLimit limit;
    private final List<Item> items = new ArrayList<>();
    private long bytes;

    private record Item(Bytes name, UnaryOperator<Fields> details) {}

    Consumers(Database database, MemoryLimit limit) {
      this.isLazy = database.isFrozen();
      this.limit = limit;
    }

    /** Counts a consumer with so many pending entries against the limit, before it is added. */
    void charge(Consumer consumer, int pending) {
      if (!isLazy) {
        limit.add(MEMBER_BYTES);
      }
      limit.add(consumer.name());
      bytes += MEMBER_BYTES + consumer.name().size();
      bytes += (long) pending * PendingEntryCommands.PENDING_BYTES;
    }

    /** {@code details} may run after the command, so it must not read the database. */
    boolean add(Consumer consumer, UnaryOperator<Fields> details) {
      return items.add(new Item(consumer.name(), details));
    }

    Reply reply() {
      return new Reply.Array(isLazy ? this : List.copyOf(this));
    }

    @Override
    public Reply get(int index) {
      Item item = items.get(index);
      return item.details().apply(new Fields().with("name", new Reply.Bulk(item.name()))).reply();
    }

    @Override
    public int size() {
      return items.size();
    }

    @Override
    public long memory() {
      return bytes;
    }
  }

  private static long since(long time, long now) {
    return time == Consumer.NEVER ? -1 : Math.max(0, now - time);
  }

  private static Reply stream(Arguments arguments, Database database) {
    StreamValue stream = StreamCommands.existing(arguments.get(2), database);
    Fields fields =
        new Fields()
            .with("length", stream.length())
            .with("radix-tree-keys", 0) // there is no such tree here
            .with("radix-tree-nodes", 0)
            .with("last-generated-id", stream.past().last().reply())
            .with("max-deleted-entry-id", stream.past().lastDeleted().reply())
            .with("entries-added", stream.past().added())
            .with("recorded-first-entry-id", stream.first().reply());
    if (arguments.size() > 3) {
      return new Full(database, count(arguments)).addTo(fields, stream).reply();
    }
    return fields
        .with("groups", stream.groupCount())
        .with("first-entry", stream.get(stream.first()).map(StreamEntry::reply).orElse(Reply.NIL))
        .with("last-entry", stream.get(stream.newest()).map(StreamEntry::reply).orElse(Reply.NIL))
        .reply();
  }

  private static long count(Arguments arguments) {
    boolean isCounted = arguments.size() == 6 && arguments.is(4, "COUNT");
    if (!arguments.is(3, "FULL") || !(isCounted || arguments.size() == 4)) {
      throw arguments.wrongSubcommand();
    }
    long count = isCounted ? arguments.integer(5) : DEFAULT_COUNT;
    if (count == 0) {
      return Long.MAX_VALUE;
    }
    return count < 0 ? DEFAULT_COUNT : count;
  }

  /** The parts of {@code XINFO STREAM FULL}. Each list of entries has {@code count} at most. */
  private static final class Full {
    private final Database database;
    private final long count;
    private final MemoryLimit limit;

    /** The bytes of the entries that a count of 1 would omit. */
    private long optionalBytes;

    Full(Database database, long count) {
      this.database = database;
      this.count = count;
      this.limit = MemoryLimit.ofConsumers(database);
    }

    /** A refusal asks for a smaller count only if that saves a good part of the reply. */
    Fields addTo(Fields fields, StreamValue stream) {
      try {
        return fields.with("entries", entries(stream)).with("groups", groups(stream));
      } catch (CommandError error) {
        long maxReply = database.limits().maxReply();
        throw error.is(RefusalCode.MANY_CONSUMERS) && optionalBytes > maxReply / 4
            ? RefusalCode.LARGE_ENTRIES.error(maxReply)
            : error;
      }
    }

    private Reply entries(StreamValue stream) {
      List<Reply> all = new ArrayList<>();
      stream.scan(EntryId.ZERO, entry -> add(all, entry.reply(), entry.replyBytes()));
      return new Reply.Array(all);
    }

    private Reply groups(StreamValue stream) {
      List<Reply> all = new ArrayList<>();
      stream.scanGroups(group -> all.add(group(group)));
      return new Reply.Array(all);
    }

    private Reply group(ConsumerGroup group) {
      List<Reply> pending = new ArrayList<>();
      group.scanPending(EntryId.ZERO, each -> addPending(pending, each, true));
      Consumers consumers = new Consumers(database, limit);
      group.scanConsumers(each -> addConsumer(consumers, group, each));
      return Fields.named(group.name(), limit)
          .withPosition(group)
          .with("pel-count", group.pendingCount())
          .with("pending", new Reply.Array(pending))
          .with("consumers", consumers.reply())
          .reply();
    }

    private boolean addConsumer(Consumers all, ConsumerGroup group, Consumer consumer) {
      List<Reply> pending = new ArrayList<>();
      group.scanPending(consumer, EntryId.ZERO, each -> addPending(pending, each, false));
      all.charge(consumer, pending.size());
      long seen = timeOfDay(consumer.seenAt());
      long active = timeOfDay(consumer.activeAt());
      return all.add(
          consumer,
          fields ->
              fields
                  .with("seen-time", seen)
                  .with("active-time", active)
                  .with("pel-count", consumer.pending())
                  .with("pending", new Reply.Array(pending)));
    }

    private boolean addPending(List<Reply> all, Pending pending, boolean withConsumer) {
      List<Reply> parts = new ArrayList<>(List.of(pending.id().reply()));
      if (withConsumer) {
        parts.add(limit.bulk(pending.consumer()));
      }
      parts.add(new Reply.Int(pending.isReleased() ? 0 : timeOfDay(pending.deliveredAt())));
      parts.add(new Reply.Int(pending.deliveries()));
      return add(all, new Reply.Array(parts), PendingEntryCommands.PENDING_BYTES);
    }

    private boolean add(List<Reply> all, Reply next, int bytes) {
      optionalBytes += all.isEmpty() ? 0 : bytes;
      return limit.add(bytes) && all.add(next) && all.size() < count;
    }

    private long timeOfDay(long time) {
      return time == Consumer.NEVER
          ? -1
          : database.timeOfDay().orElseThrow(CommandError::noTimeOfDay)
              - since(time, database.now());
    }
  }
}
