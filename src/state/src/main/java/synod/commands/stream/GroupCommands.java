package synod.commands.stream;

import static synod.commands.usage.Complexity.O_1;
import static synod.commands.usage.Complexity.O_M;
import static synod.commands.usage.RedisCommand.adds;
import static synod.commands.usage.RedisCommand.removes;

import java.util.List;
import java.util.Optional;
import synod.base.Bytes;
import synod.base.Level;
import synod.commands.Arguments;
import synod.commands.CommandError;
import synod.commands.Database;
import synod.commands.Reply;
import synod.commands.stream.ConsumerGroup.Consumer;
import synod.commands.stream.ConsumerGroup.Position;
import synod.commands.usage.Category;
import synod.commands.usage.Keys;
import synod.commands.usage.RedisCommand;

/** {@code XGROUP}: creates and deletes the groups of a stream, and their consumers. */
public final class GroupCommands {
  public static final List<RedisCommand> ALL =
      Category.STREAM.since(
          Level.STREAMS,
          adds(
                  "xgroup create",
                  -5,
                  Keys.SECOND,
                  O_1,
                  "key group id|$ [MKSTREAM] [ENTRIESREAD n]: creates a group",
                  GroupCommands::create)
              .onlyWrites()
              .notifies("xgroup-create"),
          removes(
                  "xgroup setid",
                  -5,
                  Keys.SECOND,
                  O_1,
                  "key group id|$ [ENTRIESREAD n]: the group reads on after this id",
                  GroupCommands::setId)
              .onlyWrites()
              .notifies("xgroup-setid"),
          removes(
                  "xgroup destroy",
                  4,
                  Keys.SECOND,
                  O_1,
                  "key group: deletes a group",
                  GroupCommands::destroy)
              .onlyWrites()
              .notifies("xgroup-destroy"),
          adds(
                  "xgroup createconsumer",
                  5,
                  Keys.SECOND,
                  O_1,
                  "key group consumer: creates a consumer",
                  GroupCommands::createConsumer)
              .onlyWrites()
              .notifies("xgroup-createconsumer"),
          removes(
                  "xgroup delconsumer",
                  5,
                  Keys.SECOND,
                  O_M,
                  "key group consumer: deletes a consumer and forgets its pending entries",
                  GroupCommands::deleteConsumer)
              .onlyWrites()
              .mayTakeLong()
              .notifies("xgroup-delconsumer"));

  private GroupCommands() {}

  /** Libraries recognise the code {@code NOGROUP}, and create the group. */
  static CommandError noKeyOrGroup(Bytes key, Bytes group, String where) {
    return new CommandError(
        "NOGROUP No such key '"
            + Arguments.quoted(key)
            + "' or consumer group '"
            + Arguments.quoted(group)
            + "'"
            + where);
  }

  /** The group that a subcommand names after its key. */
  public static ConsumerGroup group(StreamValue stream, Arguments arguments) {
    return stream
        .group(arguments.get(3))
        .orElseThrow(() -> noGroup(arguments.get(2), arguments.get(3)));
  }

  private static CommandError noGroup(Bytes key, Bytes group) {
    return new CommandError(
        "NOGROUP No such consumer group '"
            + Arguments.quoted(group)
            + "' for key name '"
            + Arguments.quoted(key)
            + "'");
  }

  public static StreamValue existing(Arguments arguments, Database database) {
    StreamValue stream = new StreamValue(database, arguments.get(2));
    if (!stream.exists()) {
      throw CommandError.of(
          "The XGROUP subcommand requires the key to exist. Note that for CREATE you may want to"
              + " use the MKSTREAM option to create an empty stream automatically.");
    }
    return stream;
  }

  private record Options(boolean createsStream, long entriesRead) {
    static Options read(Arguments arguments) {
      boolean createsStream = false;
      long entriesRead = Position.UNKNOWN;
      for (int at = 5; at < arguments.size(); at++) {
        if (arguments.is(at, "MKSTREAM") && arguments.is(1, "CREATE")) {
          createsStream = true;
        } else if (arguments.isOption(at, "ENTRIESREAD")) {
          entriesRead = arguments.atLeast(++at, -1, "value for ENTRIESREAD must be positive or -1");
        } else {
          throw arguments.wrongSubcommand();
        }
      }
      return new Options(createsStream, entriesRead);
    }
  }

  private static Reply create(Arguments arguments, Database database) {
    Options options = Options.read(arguments);
    StreamValue stream =
        options.createsStream()
            ? new StreamValue(database, arguments.get(2))
            : existing(arguments, database);
    EntryId id = arguments.is(4, "$") ? stream.past().last() : EntryId.parse(arguments.get(4));
    if (stream.group(arguments.get(3)).isPresent()) {
      throw new CommandError("BUSYGROUP Consumer Group name already exists");
    }
    stream.createGroup(arguments.get(3), new Position(id, options.entriesRead()));
    return Reply.OK;
  }

  private static Reply setId(Arguments arguments, Database database) {
    Options options = Options.read(arguments);
    ConsumerGroup group = group(existing(arguments, database), arguments);
    EntryId id =
        arguments.is(4, "$") ? group.stream().past().last() : EntryId.parseLimit(arguments.get(4));
    group.moveTo(new Position(id, options.entriesRead()));
    return Reply.OK;
  }

  private static Reply destroy(Arguments arguments, Database database) {
    StreamValue stream = existing(arguments, database);
    Optional<ConsumerGroup> group = stream.group(arguments.get(3));
    group.ifPresent(stream::destroy);
    return Reply.of(group.isPresent());
  }

  private static Reply createConsumer(Arguments arguments, Database database) {
    ConsumerGroup group = group(existing(arguments, database), arguments);
    boolean isNew = group.consumer(arguments.get(4)).isEmpty();
    if (isNew) {
      group.see(arguments.get(4), database.now());
    }
    return Reply.of(isNew);
  }

  private static Reply deleteConsumer(Arguments arguments, Database database) {
    ConsumerGroup group = group(existing(arguments, database), arguments);
    Optional<Consumer> consumer = group.consumer(arguments.get(4));
    long pending = consumer.map(Consumer::pending).orElse(0L);
    consumer.ifPresent(found -> group.delete(found, Database.Elements::removeAll));
    return new Reply.Int(pending);
  }
}
