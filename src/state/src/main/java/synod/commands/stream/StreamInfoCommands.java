package synod.commands.stream;

import static synod.commands.usage.Complexity.O_M;
import static synod.commands.usage.RedisCommand.reads;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import synod.base.Bytes;
import synod.base.Level;
import synod.commands.Arguments;
import synod.commands.CommandError;
import synod.commands.Database;
import synod.commands.MemoryLimit;
import synod.commands.Reply;
import synod.commands.stream.ConsumerGroup.Consumer;
import synod.commands.stream.ConsumerGroup.Pending;
import synod.commands.stream.ConsumerGroup.Position;
import synod.commands.usage.Category;
import synod.commands.usage.Keys;
import synod.commands.usage.RedisCommand;

/** {@code XINFO}. Clients find the fields by their position, too, so all of Redis 7.2 are there. */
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
    MemoryLimit limit = MemoryLimit.ofEntries(database);
    List<Reply> all = new ArrayList<>();
    StreamCommands.existing(arguments.get(2), database)
        .scanGroups(
            group ->
                all.add(
                    Fields.named(group.name(), limit)
                        .with("consumers", group.consumerCount())
                        .with("pending", group.pendingCount())
                        .withPosition(group)
                        .reply()));
    return new Reply.Array(all);
  }

  /**
   * The command has no count, so a read on a frozen state builds the entries only as they are sent.
   */
  private static Reply consumers(Arguments arguments, Database database) {
    ConsumerGroup group =
        GroupCommands.group(StreamCommands.existing(arguments.get(2), database), arguments);
    MemoryLimit limit = MemoryLimit.ofEntries(database);
    if (database.isFrozen()) {
      LazyConsumers all = new LazyConsumers(database);
      group.scanConsumers(consumer -> all.keep(consumer, limit));
      return new Reply.Array(all);
    }
    List<Reply> all = new ArrayList<>();
    group.scanConsumers(consumer -> all.add(describe(consumer, database.now(), limit)));
    return new Reply.Array(all);
  }

  private static Reply describe(Consumer consumer, long now, MemoryLimit limit) {
    return Fields.named(consumer.name(), limit)
        .with("pending", consumer.pending())
        .with("idle", since(consumer.seenAt(), now))
        .with("inactive", since(consumer.activeAt(), now))
        .reply();
  }

  private static final class LazyConsumers extends Reply.LazyItems {
    private final List<Consumer> consumers = new ArrayList<>();
    private final long now;
    private long bytes;

    LazyConsumers(Database database) {
      this.now = database.now();
    }

    boolean keep(Consumer consumer, MemoryLimit limit) {
      limit.add(consumer.name());
      bytes += MEMBER_BYTES + consumer.name().size();
      return consumers.add(consumer);
    }

    @Override
    public Reply get(int index) {
      return describe(consumers.get(index), now, MemoryLimit.none());
    }

    @Override
    public int size() {
      return consumers.size();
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
      Full full = new Full(database, count(arguments), MemoryLimit.ofEntries(database));
      return fields
          .with("entries", full.entries(stream))
          .with("groups", full.groups(stream))
          .reply();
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
  private record Full(Database database, long count, MemoryLimit limit) {
    Reply entries(StreamValue stream) {
      List<Reply> all = new ArrayList<>();
      stream.scan(EntryId.ZERO, entry -> add(all, entry.reply(), entry.replyBytes()));
      return new Reply.Array(all);
    }

    Reply groups(StreamValue stream) {
      List<Reply> all = new ArrayList<>();
      stream.scanGroups(group -> all.add(group(group)));
      return new Reply.Array(all);
    }

    private Reply group(ConsumerGroup group) {
      List<Reply> pending = new ArrayList<>();
      group.scanPending(EntryId.ZERO, each -> addPending(pending, each, true));
      List<Reply> consumers = new ArrayList<>();
      group.scanConsumers(each -> consumers.add(consumer(group, each)));
      return Fields.named(group.name(), limit)
          .withPosition(group)
          .with("pel-count", group.pendingCount())
          .with("pending", new Reply.Array(pending))
          .with("consumers", new Reply.Array(consumers))
          .reply();
    }

    private Reply consumer(ConsumerGroup group, Consumer consumer) {
      List<Reply> pending = new ArrayList<>();
      group.scanPending(consumer, EntryId.ZERO, each -> addPending(pending, each, false));
      return Fields.named(consumer.name(), limit)
          .with("seen-time", timeOfDay(consumer.seenAt()))
          .with("active-time", timeOfDay(consumer.activeAt()))
          .with("pel-count", consumer.pending())
          .with("pending", new Reply.Array(pending))
          .reply();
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
