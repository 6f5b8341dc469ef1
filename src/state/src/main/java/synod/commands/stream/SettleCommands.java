package synod.commands.stream;

import static synod.commands.usage.Complexity.O_M;
import static synod.commands.usage.RedisCommand.removes;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import synod.base.Bytes;
import synod.base.Level;
import synod.commands.Arguments;
import synod.commands.CommandError;
import synod.commands.Database;
import synod.commands.Decimal;
import synod.commands.Reply;
import synod.commands.WorkLimit;
import synod.commands.stream.ConsumerGroup.Pending;
import synod.commands.usage.Category;
import synod.commands.usage.Keys;
import synod.commands.usage.RedisCommand;

/** The commands of Redis 8 with which a worker ends its work on entries, or gives them back. */
public final class SettleCommands {
  public static final List<RedisCommand> ALL =
      Category.STREAM.since(
          Level.REDIS_8,
          settles(
              "xdelex",
              -5,
              "[KEEPREF|DELREF|ACKED] IDS count id ...: removes entries",
              SettleCommands::delete),
          settles(
              "xackdel",
              -6,
              "group [KEEPREF|DELREF|ACKED] IDS count id ...: acknowledges and removes entries",
              SettleCommands::acknowledgeAndDelete),
          settles(
              "xnack",
              -7,
              "group SILENT|FAIL|FATAL IDS count id ... [RETRYCOUNT n] [FORCE]: any consumer may"
                  + " claim these entries at once",
              SettleCommands::release));

  private static final Reply NOT_FOUND = new Reply.Int(-1);
  private static final Reply DELETED = new Reply.Int(1);
  private static final Reply STILL_NEEDED = new Reply.Int(2);

  private SettleCommands() {}

  private static RedisCommand settles(
      String name, int arity, String summary, RedisCommand.Function function) {
    return removes(name, arity, Keys.FIRST, O_M, summary, function)
        .fast()
        .onlyWrites()
        .notifiesNothing()
        .mayTakeLong();
  }

  /** Reads the list after {@code IDS} at this index. Each text is an error of the count. */
  private static List<Bytes> ids(Arguments arguments, int at, String notPositive, String tooMany) {
    long count = Decimal.parse(arguments.get(at + 1)).orElse(0);
    if (count < 1) {
      throw CommandError.of(notPositive);
    }
    if (count > arguments.size() - at - 2) {
      throw CommandError.of(tooMany);
    }
    return arguments.from(at + 2).subList(0, (int) count);
  }

  // ---------------------------------------------------------------- XDELEX and XACKDEL

  private static Reply delete(Arguments arguments, Database database) {
    StreamValue stream = new StreamValue(database, arguments.get(1));
    Deletion deletion = Deletion.read(arguments, 2);
    return stream.exists()
        ? deletion.run(stream, id -> true, NOT_FOUND, new WorkLimit(database))
        : deletion.noneFound();
  }

  private static Reply acknowledgeAndDelete(Arguments arguments, Database database) {
    StreamValue stream = new StreamValue(database, arguments.get(1));
    Deletion deletion = Deletion.read(arguments, 3);
    // DELREF changes the group through another object, so each id needs a new one.
    Predicate<EntryId> wasPending =
        id -> stream.group(arguments.get(2)).orElseThrow().acknowledge(id);
    return stream.group(arguments.get(2)).isPresent()
        ? deletion.run(stream, wasPending, DELETED, new WorkLimit(database))
        : deletion.noneFound();
  }

  private record Deletion(References references, List<Bytes> ids) {
    static Deletion read(Arguments arguments, int from) {
      Optional<References> references = Optional.empty();
      List<Bytes> ids = List.of();
      for (int at = from; at < arguments.size(); at++) {
        if (arguments.isOption(at, "IDS")) {
          ids =
              SettleCommands.ids(
                  arguments,
                  at,
                  "Number of IDs must be a positive integer",
                  "The `numids` parameter must match the number of arguments");
          at += 1 + ids.size();
        } else if (references.isEmpty()) {
          references =
              Optional.of(
                  arguments.choice(at, References.values()).orElseThrow(CommandError::syntax));
        } else {
          throw CommandError.syntax();
        }
      }
      if (ids.isEmpty()) {
        throw CommandError.of("IDS option is required");
      }
      return new Deletion(references.orElse(References.KEEPREF), ids);
    }

    Reply noneFound() {
      return new Reply.Array(Collections.nCopies(ids.size(), NOT_FOUND));
    }

    /** Deletes the entries that pass the test. {@code ifGone} answers for those that are gone. */
    Reply run(StreamValue stream, Predicate<EntryId> test, Reply ifGone, WorkLimit work) {
      long before = stream.length();
      List<Reply> replies = new ArrayList<>(ids.size());
      for (EntryId id : ids.stream().map(EntryId::parse).toList()) {
        if (!test.test(id)) {
          replies.add(NOT_FOUND);
        } else if (references.letGo(stream, id, work)) {
          replies.add(stream.delete(id) ? DELETED : ifGone);
        } else {
          replies.add(STILL_NEEDED);
        }
      }
      if (stream.length() < before) {
        stream.emit("xdel");
      }
      return new Reply.Array(replies);
    }
  }

  // ---------------------------------------------------------------- XNACK

  /** What the last delivery of a released entry counts for. */
  private enum Mode {
    SILENT,
    FAIL,
    FATAL;

    long deliveries(long before) {
      return switch (this) {
        case SILENT -> Math.max(0, before - 1);
        case FAIL -> before;
        case FATAL -> Long.MAX_VALUE;
      };
    }
  }

  private static Reply release(Arguments arguments, Database database) {
    ConsumerGroup group = PendingEntryCommands.group(arguments, database);
    Release request = Release.read(arguments);
    long released = 0;
    for (EntryId id : request.ids().stream().map(EntryId::parse).toList()) {
      Optional<Pending> old = group.pending(id);
      if (old.isPresent() || (request.isForced() && group.stream().has(id))) {
        long counted = request.mode().deliveries(old.map(Pending::deliveries).orElse(0L));
        group.assign(Pending.released(id, request.deliveries().orElse(counted)));
        released++;
      }
    }
    return new Reply.Int(released);
  }

  private record Release(Mode mode, List<Bytes> ids, OptionalLong deliveries, boolean isForced) {
    static Release read(Arguments arguments) {
      Mode mode =
          arguments
              .choice(3, Mode.values())
              .orElseThrow(() -> CommandError.of("mode must be SILENT, FAIL, or FATAL"));
      List<Bytes> ids = List.of();
      OptionalLong deliveries = OptionalLong.empty();
      boolean isForced = false;
      for (int at = 4; at < arguments.size(); at++) {
        if (arguments.isOption(at, "IDS")) {
          ids =
              SettleCommands.ids(
                  arguments,
                  at,
                  "numids must be a positive integer",
                  "number of IDs doesn't match numids");
          at += 1 + ids.size();
        } else if (arguments.isOption(at, "RETRYCOUNT")) {
          deliveries =
              OptionalLong.of(arguments.atLeast(++at, 0, "Invalid RETRYCOUNT value, must be >= 0"));
        } else if (arguments.is(at, "FORCE")) {
          isForced = true;
        } else {
          throw CommandError.of(
              "Unrecognized XNACK option '" + Arguments.quoted(arguments.get(at)) + "'");
        }
      }
      if (ids.isEmpty()) {
        throw CommandError.of("syntax error, expected IDS keyword");
      }
      return new Release(mode, ids, deliveries, isForced);
    }
  }
}
