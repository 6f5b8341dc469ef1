package synod.commands.stream;

import static synod.commands.usage.Complexity.O_1;
import static synod.commands.usage.Complexity.O_M;
import static synod.commands.usage.RedisCommand.adds;
import static synod.commands.usage.RedisCommand.reads;
import static synod.commands.usage.RedisCommand.removes;

import java.util.List;
import java.util.OptionalLong;
import java.util.function.Predicate;
import synod.base.Bytes;
import synod.base.Level;
import synod.commands.Arguments;
import synod.commands.CommandError;
import synod.commands.Database;
import synod.commands.Listing;
import synod.commands.MemoryLimit;
import synod.commands.Reply;
import synod.commands.stream.StreamValue.Past;
import synod.commands.usage.Category;
import synod.commands.usage.Keys;
import synod.commands.usage.RedisCommand;

/** The commands for the entries of a stream. */
public final class StreamCommands {
  public static final List<RedisCommand> ALL =
      Category.STREAM.since(
          Level.STREAMS,
          adds(
                  "xadd",
                  -5,
                  Keys.FIRST,
                  O_M,
                  "[NOMKSTREAM] [KEEPREF|DELREF|ACKED] [MAXLEN|MINID [~] n] *|id field value ...:"
                      + " adds an entry",
                  (arguments, database) -> add(arguments, database, new StreamTrim()))
              .accumulates()
              .fast()
              .onlyWrites(),
          reads("xlen", 2, Keys.FIRST, O_1, "The number of entries", StreamCommands::length)
              .fast()
              .tellsNoValue(),
          reads(
              "xrange",
              -4,
              Keys.FIRST,
              O_M,
              "start end [COUNT n]: entries, the oldest first",
              (arguments, database) -> range(arguments, false, database)),
          reads(
              "xrevrange",
              -4,
              Keys.FIRST,
              O_M,
              "end start [COUNT n]: entries, the newest first",
              (arguments, database) -> range(arguments, true, database)),
          removes("xdel", -3, Keys.FIRST, O_M, "Removes entries", StreamCommands::delete)
              .fast()
              .onlyWrites(),
          removes(
                  "xtrim",
                  -4,
                  Keys.FIRST,
                  O_M,
                  "MAXLEN|MINID [~] n [LIMIT n] [KEEPREF|DELREF|ACKED]: removes the oldest entries",
                  (arguments, database) -> trim(arguments, database, new StreamTrim()))
              .onlyWrites()
              .mayTakeLong(),
          removes(
                  "xsetid",
                  -3,
                  Keys.FIRST,
                  O_1,
                  "id [ENTRIESADDED n] [MAXDELETEDID id]: sets the last id",
                  StreamCommands::setId)
              .fast()
              .onlyWrites());

  private StreamCommands() {}

  static StreamValue existing(Bytes key, Database database) {
    StreamValue stream = new StreamValue(database, key);
    if (!stream.exists()) {
      throw CommandError.of("no such key");
    }
    return stream;
  }

  // ---------------------------------------------------------------- XADD

  /** The id that a client asks for: {@code *}, {@code ms-*}, or an exact one. */
  private interface NewId {
    /** The result is too small if the client's wish cannot be met. */
    EntryId after(EntryId last);
  }

  public static Reply add(Arguments arguments, Database database, StreamTrim trim) {
    boolean creates = true;
    int at = trim.readOptions(arguments, 2);
    while (at < arguments.size() && arguments.is(at, "NOMKSTREAM")) {
      creates = false;
      at = trim.readOptions(arguments, at + 1);
    }
    NewId wanted = newId(at < arguments.size() ? arguments.get(at) : Bytes.utf8("*"), database);
    trim.check();
    if (at + 1 >= arguments.size()) {
      throw arguments.wrongArity();
    }
    arguments.checkPairs(at + 1);
    if (wanted.after(EntryId.ZERO).equals(EntryId.ZERO)) {
      throw CommandError.of("The ID specified in XADD must be greater than 0-0");
    }
    StreamValue stream = new StreamValue(database, arguments.get(1));
    if (!creates && !stream.exists()) {
      return Reply.NIL;
    }
    StreamEntry entry =
        new StreamEntry(choose(wanted, stream.past().last()), arguments.from(at + 1));
    entry.checkSize(database.dialect().maxEntryBytes(database.limits(), database.prices()));
    stream.add(entry);
    stream.emit("xadd");
    if (trim.apply(stream, database) > 0) {
      stream.emit("xtrim");
    }
    return entry.id().reply();
  }

  /** While the replicas' clocks disagree, {@code *} counts on from the last id. */
  private static NewId newId(Bytes argument, Database database) {
    if (argument.equals(Bytes.utf8("*"))) {
      EntryId now = new EntryId(Math.max(0, database.timeOfDay().orElse(0)), 0);
      return last -> last.next().orElse(last).atLeast(now);
    }
    OptionalLong onlyMs = EntryId.parseOnlyMs(argument);
    if (onlyMs.isPresent()) {
      long ms = onlyMs.getAsLong();
      return last -> new EntryId(ms, ms == last.ms() ? last.sequence() + 1 : 0);
    }
    EntryId exact = EntryId.parse(argument);
    return last -> exact;
  }

  private static EntryId choose(NewId wanted, EntryId last) {
    if (last.equals(EntryId.MAX)) {
      throw CommandError.of(
          "The stream has exhausted the last possible ID, unable to add more items");
    }
    EntryId id = wanted.after(last);
    if (!id.isAfter(last)) {
      throw CommandError.of(
          "The ID specified in XADD is equal or smaller than the target stream top item");
    }
    return id;
  }

  // ---------------------------------------------------------------- reads

  private static Reply length(Arguments arguments, Database database) {
    return new Reply.Int(new StreamValue(database, arguments.get(1)).length());
  }

  private static Reply range(Arguments arguments, boolean isReverse, Database database) {
    EntryId start = EntryId.parseStart(arguments.get(isReverse ? 3 : 2));
    EntryId end = EntryId.parseEnd(arguments.get(isReverse ? 2 : 3));
    long count = count(arguments);
    StreamValue stream = new StreamValue(database, arguments.get(1));
    if (count <= 0 && stream.exists()) {
      return Reply.NO_ARRAY;
    }
    Span span = isReverse ? new Span(end, start, true, count) : new Span(start, end, false, count);
    return new Reply.Array(
        Listing.of(database, MemoryLimit.ofEntries(database), page -> span.scan(stream, page)));
  }

  /** At most {@code count} entries from one id to another. */
  record Span(EntryId first, EntryId last, boolean isReverse, long count) {
    /** A later page begins at the last entry of the one before, and leaves that out. */
    void scan(StreamValue stream, Listing.Page page) {
      boolean isLater = page.skipped() > 0;
      EntryId from = isLater ? EntryId.read(page.from()) : first;
      long[] left = {count - page.skipped()};
      Predicate<StreamEntry> gather =
          entry -> {
            if (isLater && (left[0] == 0 || entry.id().equals(from))) {
              return left[0] > 0;
            }
            page.add(entry.reply(), entry.replyBytes());
            return page.next(entry.id().bytes()) && --left[0] > 0;
          };
      if (isReverse) {
        stream.scanDown(from, entry -> !last.isAfter(entry.id()) && gather.test(entry));
      } else {
        stream.scan(from, entry -> !entry.id().isAfter(last) && gather.test(entry));
      }
    }
  }

  private static long count(Arguments arguments) {
    long count = Long.MAX_VALUE;
    for (int at = 4; at < arguments.size(); at += 2) {
      if (!arguments.isOption(at, "COUNT")) {
        throw CommandError.syntax();
      }
      count = arguments.integer(at + 1);
    }
    return count;
  }

  // ---------------------------------------------------------------- other changes

  private static Reply delete(Arguments arguments, Database database) {
    StreamValue stream = new StreamValue(database, arguments.get(1));
    long deleted = 0;
    if (stream.exists()) {
      for (EntryId id : arguments.map(2, EntryId::parse)) {
        deleted += stream.delete(id) ? 1 : 0;
      }
    }
    return new Reply.Int(deleted);
  }

  public static Reply trim(Arguments arguments, Database database, StreamTrim trim) {
    if (trim.readOptions(arguments, 2) < arguments.size()) {
      throw CommandError.syntax();
    }
    trim.check();
    return new Reply.Int(trim.apply(new StreamValue(database, arguments.get(1)), database));
  }

  private static Reply setId(Arguments arguments, Database database) {
    EntryId last = EntryId.parse(arguments.get(2));
    EntryId deleted = EntryId.ZERO;
    OptionalLong added = OptionalLong.empty();
    for (int at = 3; at < arguments.size(); at += 2) {
      if (arguments.isOption(at, "ENTRIESADDED")) {
        added = OptionalLong.of(arguments.atLeast(at + 1, 0, "entries_added must be positive"));
      } else if (arguments.isOption(at, "MAXDELETEDID")) {
        deleted = EntryId.parse(arguments.get(at + 1));
        checkAtLeast(last, deleted, "the provided max_deleted_entry_id");
      } else {
        throw CommandError.syntax();
      }
    }
    StreamValue stream = existing(arguments.get(1), database);
    Past old = stream.past();
    checkAtLeast(last, old.lastDeleted(), "current max_deleted_entry_id");
    checkAtLeast(last, stream.newest(), "the target stream top item");
    if (added.orElse(Long.MAX_VALUE) < stream.length()) {
      throw CommandError.of(
          "The entries_added specified in XSETID is smaller than the target stream length");
    }
    stream.setPast(
        new Past(
            last,
            deleted.equals(EntryId.ZERO) ? old.lastDeleted() : deleted,
            added.orElse(old.added())));
    return Reply.OK;
  }

  private static void checkAtLeast(EntryId id, EntryId least, String name) {
    if (least.isAfter(id)) {
      throw CommandError.of("The ID specified in XSETID is smaller than " + name);
    }
  }
}
