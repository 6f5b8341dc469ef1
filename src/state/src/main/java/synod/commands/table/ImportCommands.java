package synod.commands.table;

import static synod.commands.usage.Complexity.O_1;
import static synod.commands.usage.Complexity.O_M;
import static synod.commands.usage.RedisCommand.reads;
import static synod.commands.usage.RedisCommand.removes;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import synod.base.Bytes;
import synod.base.Level;
import synod.commands.Arguments;
import synod.commands.CommandError;
import synod.commands.Database;
import synod.commands.Imports;
import synod.commands.RefusalCode;
import synod.commands.Reply;
import synod.commands.Versions;
import synod.commands.usage.Category;
import synod.commands.usage.Keys;
import synod.commands.usage.NamedDatabases;
import synod.commands.usage.RedisCommand;
import synod.commands.usage.Usage;

/**
 * The commands for {@link Imports}. An import writes in transactions like this one:
 *
 * <pre>
 *   MULTI
 *   SYNOD IMPORT STEP name last next     unless its step is "last", EXEC answers nil
 *   INCR counter ...                     if one fails, EXEC answers its error, and nothing changes
 *   SYNOD IMPORT NOTE position 4711
 *   EXEC
 * </pre>
 *
 * So a transaction takes effect once, however often it is sent, and its step alone proves that all
 * of it has succeeded.
 *
 * <p>The last step of a new import is empty. An asterisk matches any step, and so takes an import
 * over. A note with an empty value is deleted.
 */
public final class ImportCommands {
  private static final RedisCommand IMPORT =
      removes(
              "synod import",
              -3,
              Keys.NONE,
              O_M,
              "STEP name last next | HOLD keys | NOTE name value ... | END name: for 'import"
                  + " --follow'",
              ImportCommands::change)
          .since(Level.IMPORTS)
          .in(Category.KEYSPACE, Category.DANGEROUS);

  static final List<RedisCommand> ALL =
      List.of(
          IMPORT,
          reads(
                  "synod imports",
                  -2,
                  Keys.NONE,
                  O_M,
                  "[prefix]: name, step, databases and such notes of each unfinished import",
                  ImportCommands::list)
              .since(Level.IMPORTS)
              .in(Category.KEYSPACE, Category.DANGEROUS),
          removes(
                  "synod fence",
                  3,
                  Keys.NONE,
                  O_1,
                  "token: makes all later versions and fencing tokens greater",
                  ImportCommands::fence)
              .since(Level.VERSION_OFFSET)
              .in(Category.KEYSPACE, Category.DANGEROUS));

  /** A store can fill 1,000 slots a second for eight years above it, and still be restored. */
  private static final long GREATEST_FENCE = 8_600_000_000_000_000_000L;

  private ImportCommands() {}

  /** Whether a transaction that begins with this call belongs to an import. */
  public static boolean isStep(Arguments call) {
    return call.size() > 2 && call.is(0, "SYNOD") && call.is(1, "IMPORT") && call.is(2, "STEP");
  }

  /** Refuses a write to a database, unless both belong to the same import or to none. */
  public static void checkWrite(RedisCommand command, Arguments arguments, Database database) {
    Usage usage = command.usage();
    if (!usage.isIn(Category.WRITE) || usage.isIn(Category.SCRIPTING) || command.equals(IMPORT)) {
      return;
    }
    Imports imports = database.imports();
    for (long number : written(usage, arguments, database)) {
      Optional<Bytes> holder = imports.holderOf((int) number);
      if (!holder.equals(imports.present())) {
        throw holder.isPresent()
            ? RefusalCode.IMPORTING.error(number)
            : CommandError.of("the import does not hold database " + number);
      }
    }
  }

  private static List<Long> written(Usage usage, Arguments arguments, Database database) {
    NamedDatabases named = usage.rights().databases();
    List<Long> numbers = new ArrayList<>(named.of(arguments));
    boolean onlyReadsHere = named == NamedDatabases.OPTION && !numbers.isEmpty();
    if (named != NamedDatabases.ARGUMENTS && !onlyReadsHere) {
      numbers.add((long) database.databases().selected());
    }
    if (named == NamedDatabases.EVERY) {
      Imports imports = database.imports();
      if (imports.present().isPresent()) {
        throw CommandError.of("an import empties its databases one by one");
      }
      for (Bytes name : imports.names()) {
        imports.databasesOf(name).forEach(held -> numbers.add((long) held));
      }
    }
    return numbers;
  }

  private static Reply change(Arguments arguments, Database database) {
    if (arguments.is(2, "STEP") && arguments.size() == 6) {
      return step(arguments, database);
    }
    if (arguments.is(2, "HOLD") && arguments.size() == 4) {
      return hold(arguments.integer(3), database);
    }
    if (arguments.is(2, "NOTE") && arguments.size() % 2 == 1) {
      return note(arguments, database);
    }
    if (arguments.is(2, "END") && arguments.size() == 4) {
      return end(arguments.get(3), database);
    }
    throw CommandError.syntax();
  }

  private static Reply step(Arguments arguments, Database database) {
    Bytes name = arguments.get(3);
    if (name.size() == 0 || arguments.get(5).size() == 0) {
      throw CommandError.of("the name and the step of an import must not be empty");
    }
    Bytes last = database.imports().stepOf(name);
    if (!last.equals(arguments.get(4)) && !arguments.is(4, "*")) {
      return Reply.NIL;
    }
    requireRoomFor(arguments.get(5).size() - last.size(), database);
    database.imports().step(name, arguments.get(5));
    return Reply.OK;
  }

  /** A client may have written since the user has agreed to replace so many keys. */
  private static Reply hold(long maxKeys, Database database) {
    Bytes name = present(database);
    int number = database.databases().selected();
    Optional<Bytes> holder = database.imports().holderOf(number);
    if (holder.isPresent() && !holder.get().equals(name)) {
      throw CommandError.of("another import holds database " + number);
    }
    if (holder.isEmpty() && database.count() > maxKeys) {
      throw CommandError.of("database " + number + " has more than " + maxKeys + " keys");
    }
    database.imports().hold(name, number);
    return Reply.OK;
  }

  private static Reply note(Arguments arguments, Database database) {
    Bytes name = present(database);
    for (int at = 3; at < arguments.size(); at += 2) {
      requireRoomFor(arguments.get(at + 1).size(), database);
      database.imports().note(name, arguments.get(at), arguments.get(at + 1));
    }
    return Reply.OK;
  }

  private static Reply end(Bytes name, Database database) {
    boolean exists = database.imports().stepOf(name).size() > 0;
    database.imports().end(name);
    return Reply.of(exists);
  }

  /** An import goes on in a full store, since its source may delete keys. */
  private static void requireRoomFor(int bytes, Database database) {
    if (bytes > 0 && database.isOverfull()) {
      throw RefusalCode.NO_ROOM.error();
    }
  }

  private static Bytes present(Database database) {
    return database
        .imports()
        .present()
        .orElseThrow(() -> CommandError.of("this needs SYNOD IMPORT STEP in its transaction"));
  }

  private static Reply list(Arguments arguments, Database database) {
    if (arguments.size() > 3) {
      throw CommandError.syntax();
    }
    Imports imports = database.imports();
    List<Reply> all = new ArrayList<>();
    for (Bytes name : imports.names()) {
      List<Bytes> notes =
          arguments.size() > 2 ? imports.notesOf(name, arguments.get(2)) : List.of();
      all.add(
          Reply.array(
              new Reply.Bulk(name),
              new Reply.Bulk(imports.stepOf(name)),
              new Reply.Array(
                  imports.databasesOf(name).stream().<Reply>map(Reply.Int::new).toList()),
              new Reply.Array(notes.stream().<Reply>map(Reply.Bulk::new).toList())));
    }
    return new Reply.Array(all);
  }

  private static Reply fence(Arguments arguments, Database database) {
    long token = Versions.parse(arguments.get(2));
    if (token < 0 || token > GREATEST_FENCE) {
      throw CommandError.of("the token must be from 0 to " + GREATEST_FENCE);
    }
    database.raiseVersionsAbove(token);
    return Reply.OK;
  }
}
