package synod.commands.table;

import static synod.commands.usage.Blocking.Timeout.FIRST_ARGUMENT;
import static synod.commands.usage.Blocking.Timeout.LAST_ARGUMENT;
import static synod.commands.usage.Complexity.O_1;
import static synod.commands.usage.Complexity.O_LOG_N;
import static synod.commands.usage.Complexity.O_M;
import static synod.commands.usage.RedisCommand.removes;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import synod.base.Bytes;
import synod.base.Level;
import synod.commands.Arguments;
import synod.commands.CommandError;
import synod.commands.Database;
import synod.commands.Database.Items;
import synod.commands.Database.Items.End;
import synod.commands.Database.SortedSet;
import synod.commands.Decimal;
import synod.commands.Reply;
import synod.commands.types.ListCommands;
import synod.commands.types.SortedSetCommands;
import synod.commands.usage.Category;
import synod.commands.usage.KeyAccess;
import synod.commands.usage.Keys;
import synod.commands.usage.RedisCommand;

/**
 * The commands that wait until a key has something to remove.
 *
 * <p>The log never waits. A function here answers at once, with nothing if there is nothing, and so
 * do these commands in a transaction. The replica of a client that waits sends its command to the
 * log when a key has got something: {@code SYNOD TAKE}.
 */
public final class WaitingCommands {
  private static final List<RedisCommand> OF_LISTS =
      Category.LIST.of(
          removes(
                  "blpop",
                  -3,
                  Keys.ALL_BUT_LAST,
                  O_M,
                  "key ... timeout: removes the first item of the first list that has any",
                  (arguments, database) -> popItem(arguments, End.FIRST, database))
              .waits(LAST_ARGUMENT, PopReplies.item(End.FIRST))
              .notifies("lpop"),
          removes(
                  "brpop",
                  -3,
                  Keys.ALL_BUT_LAST,
                  O_M,
                  "key ... timeout: removes the last item of the first list that has any",
                  (arguments, database) -> popItem(arguments, End.LAST, database))
              .waits(LAST_ARGUMENT, PopReplies.item(End.LAST))
              .notifies("rpop"),
          removes(
                  "blmpop",
                  -5,
                  Keys.COUNTED,
                  O_M,
                  "timeout numkeys key ... LEFT|RIGHT [COUNT n]: removes items",
                  WaitingCommands::popItems)
              .waits(FIRST_ARGUMENT, PopReplies.items())
              .notifies("lmpop"),
          removes(
                  "blmove",
                  6,
                  Keys.FIRST_TWO,
                  O_1,
                  "from to LEFT|RIGHT LEFT|RIGHT timeout: moves an item",
                  WaitingCommands::move)
              .accesses(KeyAccess.MOVES)
              .waits(LAST_ARGUMENT)
              .notifies("lmove"),
          removes(
                  "brpoplpush",
                  4,
                  Keys.FIRST_TWO,
                  O_1,
                  "from to timeout: moves the last item to the front of another list",
                  WaitingCommands::moveLast)
              .accesses(KeyAccess.MOVES)
              .waits(LAST_ARGUMENT)
              .notifies("rpoplpush"));

  private static final List<RedisCommand> OF_SORTED_SETS =
      Category.SORTEDSET.of(
          removes(
                  "bzpopmin",
                  -3,
                  Keys.ALL_BUT_LAST,
                  O_LOG_N,
                  "key ... timeout: removes the member with the lowest score",
                  (arguments, database) -> popMember(arguments, false, database))
              .fast()
              .waits(LAST_ARGUMENT, PopReplies.member())
              .notifies("zpopmin"),
          removes(
                  "bzpopmax",
                  -3,
                  Keys.ALL_BUT_LAST,
                  O_LOG_N,
                  "key ... timeout: removes the member with the highest score",
                  (arguments, database) -> popMember(arguments, true, database))
              .fast()
              .waits(LAST_ARGUMENT, PopReplies.member())
              .notifies("zpopmax"),
          removes(
                  "bzmpop",
                  -5,
                  Keys.COUNTED,
                  O_M,
                  "timeout numkeys key ... MIN|MAX [COUNT n]: removes members",
                  WaitingCommands::popMembers)
              .waits(FIRST_ARGUMENT, PopReplies.members())
              .notifies("zmpop"));

  private static final List<RedisCommand> WAITING =
      Stream.concat(OF_LISTS.stream(), OF_SORTED_SETS.stream())
          .map(command -> command.since(Level.LISTS))
          .toList();

  /** Only replicas send it. */
  public static final RedisCommand TAKE =
      removes(
              "synod take",
              -6,
              Keys.NONE,
              O_M,
              "until replica command...: for a client that waits",
              WaitingCommands::takeOrReport)
          .since(Level.LISTS);

  static final List<RedisCommand> ALL =
      Stream.concat(WAITING.stream(), Stream.of(TAKE, HeldCommand.LINE)).toList();

  private WaitingCommands() {}

  /** A wrong timeout is an error also where the command does not wait. */
  public static void checkTimeout(Arguments arguments) {
    RedisCommands.find(arguments)
        .orElseThrow()
        .usage()
        .blocking()
        .orElseThrow()
        .timeout()
        .ms(arguments);
  }

  /** Whether a command has found nothing to remove. */
  public static boolean isNothing(Reply reply) {
    return reply.equals(Reply.NIL) || reply.equals(Reply.NO_ARRAY);
  }

  // ---------------------------------------------------------------- lists

  private static Reply popItem(Arguments arguments, End end, Database database) {
    checkTimeout(arguments);
    for (Bytes key : Keys.ALL_BUT_LAST.of(arguments)) {
      Items list = database.key(key).items();
      if (list.size() > 0) {
        return new Reply.Array(List.of(new Reply.Bulk(key), new Reply.Bulk(list.remove(end))));
      }
    }
    return Reply.NO_ARRAY;
  }

  private static Reply popItems(Arguments arguments, Database database) {
    checkTimeout(arguments);
    return ListCommands.popOfSeveral(arguments, 2, database);
  }

  private static Reply move(Arguments arguments, Database database) {
    End from = ListCommands.end(arguments, 3);
    End to = ListCommands.end(arguments, 4);
    checkTimeout(arguments);
    return ListCommands.move(arguments, from, to, database);
  }

  private static Reply moveLast(Arguments arguments, Database database) {
    checkTimeout(arguments);
    return ListCommands.move(arguments, End.LAST, End.FIRST, database);
  }

  // ---------------------------------------------------------------- sorted sets

  private static Reply popMember(Arguments arguments, boolean highest, Database database) {
    checkTimeout(arguments);
    for (Bytes key : Keys.ALL_BUT_LAST.of(arguments)) {
      SortedSet set = database.key(key).sortedSet();
      if (set.size() > 0) {
        List<Reply> reply = new ArrayList<>(List.of(new Reply.Bulk(key)));
        SortedSetCommands.popOne(set, highest, database).addTo(reply);
        return new Reply.Array(reply);
      }
    }
    return Reply.NO_ARRAY;
  }

  private static Reply popMembers(Arguments arguments, Database database) {
    checkTimeout(arguments);
    return SortedSetCommands.popOfSeveral(
        arguments, 2, SortedSetCommands.Removal.BY_RANK, database);
  }

  // ---------------------------------------------------------------- for a client that waits

  /**
   * Wraps the command of a client. The result checks the rights that its user has by then.
   *
   * @param until after this time of the log it does nothing
   */
  public static List<Bytes> take(List<Bytes> command, long until, int replica) {
    List<Bytes> arguments = new ArrayList<>(List.of(Bytes.utf8("synod"), Bytes.utf8("take")));
    arguments.add(Decimal.write(until));
    arguments.add(Decimal.write(replica));
    arguments.addAll(command);
    return arguments;
  }

  /**
   * A {@link #take} that only reports a poll: it does nothing if its consumer is gone. The log
   * marks it by the sign of the replica.
   */
  public static List<Bytes> reportOfPoll(List<Bytes> command, long until, int replica) {
    return take(command, until, -replica);
  }

  /** The command within the arguments of a {@link #take}. Throws a {@link CommandError}. */
  public static Wait waitOf(Arguments take, int database) {
    if (!TAKE.usage().accepts(take.size())) {
      throw TAKE.usage().wrongArity();
    }
    List<Bytes> command = take.from(4);
    return RedisCommands.find(new Arguments(command))
        .flatMap(known -> Wait.of(known.usage(), command, database))
        .orElseThrow(() -> doesNotWait(command.get(0)));
  }

  public static CommandError doesNotWait(Bytes name) {
    return CommandError.of("'" + Arguments.quoted(name) + "' does not wait");
  }

  /** The command within a take. Any other request is returned as it is. */
  public static Arguments sentByClient(Arguments request) {
    boolean isTake =
        TAKE.usage().accepts(request.size())
            && RedisCommands.find(request).filter(TAKE::equals).isPresent();
    return isTake ? new Arguments(request.from(4)) : request;
  }

  private static Reply takeOrReport(Arguments arguments, Database database) {
    Wait wait = waitOf(arguments, database.databases().selected());
    // A script can send it too, and must learn nothing of a stream that it may not read.
    boolean isOfDeletedConsumer =
        arguments.integer(3) < 0
            && wait.keys().stream().allMatch(database::mayRead)
            && wait.idleMsOfConsumer(database, database.now()) == Long.MAX_VALUE;
    return isOfDeletedConsumer ? Reply.NIL : takeInTime(arguments, database);
  }

  /** A replica that finds nothing lets the others know, so that they leave it the next one. */
  public static Reply takeInTime(Arguments arguments, Database database) {
    Wait wait = waitOf(arguments, database.databases().selected());
    if (database.now() > arguments.integer(2)) {
      return Reply.NIL;
    }
    Reply reply = database.call(arguments.from(4), false);
    if (isNothing(reply)) {
      wait.keys().forEach(key -> database.missed(Math.abs(arguments.integer(3)), key));
    }
    return reply;
  }
}
