package synod.commands.table;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import synod.base.Bytes;
import synod.commands.Arguments;
import synod.commands.CommandError;
import synod.commands.Database;
import synod.commands.Database.DataType;
import synod.commands.Popped;
import synod.commands.Reply;
import synod.commands.stream.ConsumerGroup;
import synod.commands.stream.EntryId;
import synod.commands.stream.Portion;
import synod.commands.stream.StreamReadCommands;
import synod.commands.stream.StreamValue;
import synod.commands.usage.Blocking;
import synod.commands.usage.Category;
import synod.commands.usage.Keys;
import synod.commands.usage.StreamRead;
import synod.commands.usage.Usage;

/**
 * What the client of a command in {@link Category#BLOCKING} waits for, and for how long. The server
 * needs to know nothing else about these commands.
 */
public final class Wait {
  private final int database;
  private final Arguments arguments;
  private final Keys keys;
  private final DataType type;
  private final Optional<StreamRead> streams;
  private final Blocking blocking;
  private final long timeoutMs;

  private Wait(Usage usage, Arguments arguments, Optional<StreamRead> streams, int database) {
    this.database = database;
    this.arguments = arguments;
    this.keys = usage.keys();
    this.type = usage.isIn(Category.LIST) ? DataType.LIST : DataType.SORTED_SET;
    this.streams = streams;
    this.blocking = usage.blocking().orElseThrow();
    this.timeoutMs = blocking.timeout().ms(arguments);
  }

  private Wait(long timeoutMs) {
    this.database = 0;
    this.arguments = new Arguments(List.of());
    this.keys = Keys.NONE;
    this.type = DataType.STRING;
    this.streams = Optional.empty();
    this.blocking = new Blocking(Blocking.Timeout.BLOCK_OPTION, Optional.empty());
    this.timeoutMs = timeoutMs;
  }

  /** The wait of a client that no element can serve. The server knows what it waits for. */
  public static Wait withoutKeys(long timeoutMs) {
    return new Wait(timeoutMs);
  }

  /** Empty if the request gets its answer at once, which may be an error. */
  public static Optional<Wait> of(Usage usage, List<Bytes> request, int database) {
    if (usage.blocking().isEmpty() || !usage.accepts(request.size())) {
      return Optional.empty();
    }
    Arguments arguments = new Arguments(request);
    try {
      Optional<StreamRead> streams =
          usage.keys() == Keys.STREAMS
              ? Optional.of(StreamRead.parse(arguments))
              : Optional.empty();
      return streams.map(StreamRead::waits).orElse(true)
          ? Optional.of(new Wait(usage, arguments, streams, database))
          : Optional.empty();
    } catch (CommandError malformed) {
      return Optional.empty();
    }
  }

  /** The database of the keys. The client goes on waiting there if it is swapped or flushed. */
  public int database() {
    return database;
  }

  /** 0 for ever. */
  public long timeoutMs() {
    return timeoutMs;
  }

  /** Whether the client leaves its elements to others, so that it needs no slot at all. */
  public boolean onlyReads() {
    return streams.isPresent() && streams.get().reader().isEmpty();
  }

  /** Whether no key keeps a copy of an element that the client gets. */
  public boolean removes() {
    return blocking.removal().isPresent();
  }

  /** Whether nothing could give its elements to another client if the reply reached none. */
  public boolean isUnacknowledged() {
    return streams.flatMap(StreamRead::reader).filter(reader -> !reader.acknowledges()).isPresent();
  }

  /** Whether the client also waits until pending entries of its group have been idle for a time. */
  public boolean claims() {
    return streams.flatMap(StreamRead::reader).filter(it -> it.minIdleMs().isPresent()).isPresent();
  }

  /** What this reply has removed. Empty unless the command {@link #removes} and found something. */
  public Optional<Popped> popped(Reply reply) {
    return reply instanceof Reply.Array removed
        ? blocking.removal().map(removal -> removal.of(arguments, removed.items()))
        : Optional.empty();
  }

  /** How many elements of a source the client is expected to take from others. */
  public long demand() {
    if (onlyReads()) {
      return 0;
    }
    return streams.map(read -> Math.min(read.count(), Portion.MAX_PER_GROUP)).orElse(1L);
  }

  /** The keys that the client waits for. */
  public List<Bytes> keys() {
    return keys == Keys.FIRST_TWO ? List.of(arguments.get(1)) : keys.of(arguments);
  }

  /**
   * One source for each key, or two if the client {@link #claims}. If the client {@link
   * #onlyReads}, they depend on the state, and a wrong id or type throws a {@link CommandError}.
   */
  public List<Source> sources(Database database) {
    List<Source> sources = new ArrayList<>();
    for (Bytes key : keys()) {
      if (streams.isEmpty()) {
        sources.add(new Elements(key, type));
      } else if (onlyReads()) {
        Bytes id = streams.get().ids().get(sources.size());
        StreamValue stream = new StreamValue(database, key);
        sources.add(new Later(key, StreamReadCommands.start(stream, id)));
      } else {
        StreamRead.Reader reader = streams.get().reader().orElseThrow();
        Undelivered ofGroup = new Undelivered(key, reader.group());
        sources.add(ofGroup);
        reader.minIdleMs().ifPresent(ms -> sources.add(new Idle(ofGroup, ms)));
      }
    }
    return sources;
  }

  /** The command for these sources: {@code $} means the last id when the wait began. */
  public List<Bytes> command(List<Source> sources) {
    List<Bytes> command = new ArrayList<>(arguments.all());
    for (int i = 0; i < sources.size(); i++) {
      int at = command.size() - sources.size() + i;
      if (sources.get(i) instanceof Later later && !command.get(at).equals(StreamRead.NEWEST)) {
        command.set(at, Bytes.utf8(later.id().toString()));
      }
    }
    return command;
  }

  /**
   * The longest idle time that the state has for the command's consumer, in ms: {@code MAX_VALUE}
   * if the consumer is new, and 0 if the command has none.
   *
   * @param now the time of the log, which in a quiet store is seconds after that of the last slot
   */
  public long idleMsOfConsumer(Database database, long now) {
    Optional<StreamRead.Reader> reader = streams.flatMap(StreamRead::reader);
    if (reader.isEmpty()) {
      return 0;
    }
    return keys().stream()
        .flatMap(key -> new Undelivered(key, reader.get().group()).find(database).stream())
        .map(group -> group.consumer(reader.get().consumer()))
        .mapToLong(known -> known.isEmpty() ? Long.MAX_VALUE : now - known.get().seenAt())
        .max()
        .orElse(0);
  }

  // ---------------------------------------------------------------- sources

  /** Clients with equal sources wait for the same elements. */
  public sealed interface Source {
    Bytes key();

    /**
     * About how many elements there are at this time of the log. It is 0 exactly if the command has
     * to go on waiting.
     */
    long supply(Database database, long now);

    /** The mean memory of an element of the key, in bytes, or 0 if it has none. */
    default long bytesPerElement(Database database) {
      long entries = stream(key(), database).map(StreamValue::length).orElse(0L);
      return entries == 0 ? 0 : database.key(key()).memory() / entries;
    }
  }

  /** A source that can get an element without a change of its key. */
  public sealed interface TimedSource extends Source {
    /** The time of the log at which the empty source gets an element; empty for never. */
    OptionalLong dueAt(Database database);
  }

  /** The items of a list, or the members of a sorted set. */
  private record Elements(Bytes key, DataType type) implements Source {
    @Override
    public long supply(Database database, long now) {
      Database.Key found = database.key(key);
      if (!found.type().equals(Optional.of(type))) {
        return 0;
      }
      return type == DataType.LIST ? found.items().size() : found.sortedSet().size();
    }

    @Override
    public long bytesPerElement(Database database) {
      long elements = supply(database, database.now());
      return elements == 0 ? 0 : database.key(key).memory() / elements;
    }
  }

  /** The entries of a stream after an id. */
  private record Later(Bytes key, EntryId id) implements Source {
    @Override
    public long supply(Database database, long now) {
      return stream(key, database).filter(stream -> hasAfter(stream, id)).isPresent() ? 1 : 0;
    }
  }

  /** The entries that no consumer of a group has got. If it is gone, all of them get an error. */
  private record Undelivered(Bytes key, Bytes group) implements Source {
    @Override
    public long supply(Database database, long now) {
      return find(database).map(Undelivered::count).orElse(Long.MAX_VALUE);
    }

    private Optional<ConsumerGroup> find(Database database) {
      return stream(key, database).flatMap(stream -> stream.group(group));
    }

    private static long count(ConsumerGroup group) {
      return hasAfter(group.stream(), group.position().delivered())
          ? Math.max(1, group.lag().orElse(group.stream().length()))
          : 0;
    }
  }

  /** The pending entries of a group that have been idle for long enough. */
  private record Idle(Undelivered ofGroup, long minIdleMs) implements TimedSource {
    @Override
    public Bytes key() {
      return ofGroup.key();
    }

    /** Only the command itself completes the index, so an incomplete one counts as an element. */
    @Override
    public long supply(Database database, long now) {
      return ofGroup
          .find(database)
          .map(group -> group.isWhollyIndexed() ? group.byTime().countUpTo(now - minIdleMs) : 1)
          .orElse(0L);
    }

    @Override
    public OptionalLong dueAt(Database database) {
      return ofGroup.find(database).stream()
          .flatMapToLong(group -> group.byTime().earliest().stream())
          .map(deliveredAt -> deliveredAt + minIdleMs)
          .findFirst();
    }
  }

  private static Optional<StreamValue> stream(Bytes key, Database database) {
    return database
        .key(key)
        .type()
        .filter(DataType.STREAM::equals)
        .map(type -> new StreamValue(database, key));
  }

  private static boolean hasAfter(StreamValue stream, EntryId id) {
    return stream.past().last().isAfter(id) && stream.newest().isAfter(id);
  }
}
