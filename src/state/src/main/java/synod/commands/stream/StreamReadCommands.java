package synod.commands.stream;

import static synod.commands.usage.Complexity.O_M;
import static synod.commands.usage.RedisCommand.reads;
import static synod.commands.usage.RedisCommand.removes;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import synod.base.Bytes;
import synod.base.Level;
import synod.commands.Arguments;
import synod.commands.CommandError;
import synod.commands.Database;
import synod.commands.Listing;
import synod.commands.MemoryLimit;
import synod.commands.Reply;
import synod.commands.stream.ConsumerGroup.Consumer;
import synod.commands.stream.ConsumerGroup.Pending;
import synod.commands.usage.Blocking;
import synod.commands.usage.Category;
import synod.commands.usage.KeyAccess;
import synod.commands.usage.Keys;
import synod.commands.usage.RedisCommand;
import synod.commands.usage.StreamRead;

/**
 * {@code XREAD} and {@code XREADGROUP}. The functions answer at once; {@code Wait} describes what
 * their clients wait for.
 *
 * <p>The reply of {@code XREAD} has all entries that were asked for, as a {@link Listing}. That of
 * a group comes from the log, so it ends at the limits of a command. The group keeps the rest for
 * the next call. An error would stop a consumer for good, just when its backlog is largest.
 */
public class StreamReadCommands {
  public static final List<RedisCommand> ALL =
      Category.STREAM.since(
          Level.STREAMS,
          reads(
                  "xread",
                  -4,
                  Keys.STREAMS,
                  O_M,
                  "[COUNT n] [BLOCK ms] STREAMS key ... id ...: the entries behind these ids",
                  StreamReadCommands::read)
              .waits(Blocking.Timeout.BLOCK_OPTION),
          // It adds pending entries, but a full store shrinks only if its consumers may go on.
          removes(
                  "xreadgroup",
                  -7,
                  Keys.STREAMS,
                  O_M,
                  "GROUP group consumer [COUNT n] [BLOCK ms] [CLAIM min-idle-ms] [NOACK] STREAMS"
                      + " key ... >|id ...",
                  StreamReadCommands::read)
              .returningData()
              .waits(Blocking.Timeout.BLOCK_OPTION)
              .accesses(KeyAccess.READS)
              .notifiesNothing()
              .mayTakeLong());

  private final StreamRead request;
  protected final Database database;
  private final MemoryLimit memory;
  private final Portion portion;

  protected StreamReadCommands(StreamRead request, Database database) {
    this(request, Portion.largest(request.keys().size(), database), database);
  }

  protected StreamReadCommands(StreamRead request, Portion portion, Database database) {
    this.portion = portion;
    this.request = request;
    this.database = database;
    this.memory = MemoryLimit.ofEntries(database);
  }

  private static Reply read(Arguments arguments, Database database) {
    return new StreamReadCommands(StreamRead.parse(arguments), database).readAll();
  }

  public final Reply readAll() {
    List<Reply> found = new ArrayList<>();
    for (int i = 0; i < request.keys().size(); i++) {
      Bytes key = request.keys().get(i);
      Bytes id = request.ids().get(i);
      StreamValue stream = new StreamValue(database, key);
      beginStream();
      List<Reply> entries =
          request.reader().isPresent()
              ? readAs(request.reader().get(), group(stream, key), id)
              : list(stream, start(stream, id));
      boolean isOfPending = request.reader().isPresent() && !id.equals(StreamRead.UNDELIVERED);
      if (isOfPending || !entries.isEmpty()) {
        found.add(new Reply.Bulk(key));
        found.add(new Reply.Array(entries));
      }
    }
    return found.isEmpty() ? Reply.NO_ARRAY : new Reply.ByKey(found);
  }

  protected void beginStream() {
    portion.beginOneOf(request.keys().size());
  }

  /** The entries of an {@code XREAD}. Each stream keeps one page of them in memory. */
  protected List<Reply> list(StreamValue stream, EntryId after) {
    if (after.next().isEmpty()) {
      return List.of();
    }
    var span = new StreamCommands.Span(after.next().get(), EntryId.MAX, false, request.count());
    List<Reply> entries = Listing.of(database, memory, page -> span.scan(stream, page));
    if (entries instanceof Reply.LazyItems pages) {
      memory.add(Math.toIntExact(pages.memory()));
    }
    return entries;
  }

  /** The id behind which an {@code XREAD} begins. */
  public static EntryId start(StreamValue stream, Bytes id) {
    if (id.equals(StreamRead.NEWEST)) {
      return stream.newest().previous().orElse(stream.past().last());
    }
    if (id.equals(StreamRead.UNDELIVERED)) {
      throw CommandError.of(
          "The > ID can be specified only when calling XREADGROUP using the GROUP <group>"
              + " <consumer> option.");
    }
    return id.equals(StreamRead.FROM_NOW) ? stream.past().last() : EntryId.parse(id);
  }

  protected final List<StreamEntry> entriesAfter(StreamValue stream, EntryId id, long count) {
    List<StreamEntry> found = new ArrayList<>();
    Predicate<StreamEntry> gather =
        entry -> found.add(entry) && portion.add(entry) && found.size() < count;
    id.next().ifPresent(from -> stream.scan(from, gather));
    return found;
  }

  protected static List<Reply> replies(List<StreamEntry> entries) {
    return entries.stream().map(StreamEntry::reply).toList();
  }

  // ---------------------------------------------------------------- groups

  private ConsumerGroup group(StreamValue stream, Bytes key) {
    Bytes name = request.reader().orElseThrow().group();
    return stream
        .group(name)
        .orElseThrow(
            () -> GroupCommands.noKeyOrGroup(key, name, " in XREADGROUP with GROUP option"));
  }

  private List<Reply> readAs(StreamRead.Reader reader, ConsumerGroup group, Bytes id) {
    if (id.equals(StreamRead.FROM_NOW)) {
      throw CommandError.of(
          "The $ ID is meaningless in the context of XREADGROUP: > gives new entries, and an id the"
              + " pending ones of this consumer");
    }
    if (id.equals(StreamRead.NEWEST)) {
      throw CommandError.of(
          "The + ID is meaningless in the context of XREADGROUP: > gives new entries, and an id the"
              + " pending ones of this consumer");
    }
    Consumer consumer = group.see(reader.consumer(), database.now());
    if (!id.equals(StreamRead.UNDELIVERED)) {
      return deliverAgain(consumer, group, EntryId.parse(id));
    }
    return reader.minIdleMs().isPresent()
        ? claimAndDeliver(reader, group, group.roomOf(consumer))
        : replies(deliver(reader, group, request.count(), group.roomOf(consumer)));
  }

  /** The claimed entries come first, and {@code COUNT} includes them. */
  private List<Reply> claimAndDeliver(StreamRead.Reader reader, ConsumerGroup group, long room) {
    long most = Math.min(request.count(), room);
    List<Reply> all =
        new IdleEntries(group, portion, database, searchedPerIndexed())
            .claim(reader.consumer(), reader.minIdleMs().orElseThrow(), most);
    int claimed = all.size();
    if (claimed == 0 || (claimed < most && portion.hasRoom())) {
      deliver(reader, group, request.count() - claimed, room - claimed)
          .forEach(entry -> all.add(IdleEntries.reply(entry, 0, 0)));
    }
    return all;
  }

  /** For each pending entry that a claim indexes, it may search so many of the others. */
  protected int searchedPerIndexed() {
    return IdleEntries.SEARCHED_PER_INDEXED;
  }

  /** Without room it still finds one entry, which the group then refuses with an error. */
  private List<StreamEntry> deliver(
      StreamRead.Reader reader, ConsumerGroup group, long wanted, long room) {
    long count = reader.acknowledges() ? Math.min(wanted, room) : wanted;
    List<StreamEntry> entries = entriesAfter(group.stream(), group.position().delivered(), count);
    if (!entries.isEmpty()) {
      advance(group, reader, entries);
    }
    if (reader.acknowledges()) {
      entries.forEach(
          entry -> group.assign(new Pending(entry.id(), reader.consumer(), database.now(), 1)));
    }
    return entries;
  }

  /** Notes that a consumer has got these new entries. */
  protected void advance(ConsumerGroup group, StreamRead.Reader reader, List<StreamEntry> entries) {
    group.advance(entries.getLast().id(), entries.size());
    if (reader.acknowledges()) {
      group.setActive(reader.consumer(), database.now());
    }
  }

  /** An entry that the stream has no longer comes without its fields. */
  private List<Reply> deliverAgain(Consumer consumer, ConsumerGroup group, EntryId after) {
    List<Reply> found = new ArrayList<>();
    List<Pending> delivered = new ArrayList<>();
    Predicate<Pending> gather =
        pending -> {
          Optional<StreamEntry> entry = group.stream().get(pending.id());
          if (entry.isPresent()) {
            delivered.add(pending);
            found.add(entry.get().reply());
          } else {
            found.add(Reply.array(pending.id().reply(), Reply.NO_ARRAY));
          }
          return (entry.isPresent() ? portion.add(entry.get()) : portion.add(0))
              && found.size() < request.count();
        };
    after.next().ifPresent(from -> group.scanPending(consumer, from, gather));
    for (Pending old : delivered) {
      group.assign(new Pending(old.id(), old.consumer(), database.now(), old.deliveries() + 1));
    }
    return found;
  }
}
