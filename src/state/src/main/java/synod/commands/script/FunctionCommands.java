package synod.commands.script;

import static synod.commands.usage.Complexity.OF_SCRIPT;
import static synod.commands.usage.Complexity.O_1;
import static synod.commands.usage.Complexity.O_M;
import static synod.commands.usage.RedisCommand.adds;
import static synod.commands.usage.RedisCommand.reads;
import static synod.commands.usage.RedisCommand.removes;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import synod.base.Bytes;
import synod.base.Level;
import synod.commands.Arguments;
import synod.commands.CommandError;
import synod.commands.Database;
import synod.commands.Glob;
import synod.commands.Libraries;
import synod.commands.Libraries.Library;
import synod.commands.MemoryLimit;
import synod.commands.RefusalCode;
import synod.commands.Reply;
import synod.commands.ScriptFlag;
import synod.commands.dump.LibraryPayload;
import synod.commands.usage.Category;
import synod.commands.usage.Keys;
import synod.commands.usage.RedisCommand;

/** Libraries of functions in Lua. A call runs like a script, and has its limits. */
public final class FunctionCommands {
  private static final Reply ENGINE = Reply.text("LUA");

  public static final List<RedisCommand> ALL =
      Category.SCRIPTING.since(
          Level.FUNCTIONS,
          removes(
                  "fcall",
                  -3,
                  Keys.COUNTED,
                  OF_SCRIPT,
                  "function numkeys [key...] [argument...]: calls a function",
                  (arguments, database) -> call(arguments, database, false))
              .runsScript()
              .claims(ScriptCommands::claim)
              .mayTakeLong(),
          reads(
                  "fcall_ro",
                  -3,
                  Keys.COUNTED,
                  OF_SCRIPT,
                  "function numkeys [key...] [argument...]: calls a function that only reads",
                  (arguments, database) -> call(arguments, database, true))
              .runsScript(),
          adds(
                  "function load",
                  -3,
                  Keys.NONE,
                  OF_SCRIPT,
                  "[REPLACE] library: adds its functions",
                  FunctionCommands::load)
              .in(Category.WRITE)
              .mayTakeLong(),
          adds(
                  "function restore",
                  -3,
                  Keys.NONE,
                  OF_SCRIPT,
                  "payload [FLUSH|APPEND|REPLACE]: adds the libraries of FUNCTION DUMP",
                  FunctionCommands::restore)
              .audited()
              .in(Category.WRITE)
              .mayTakeLong(),
          removes(
                  "function delete",
                  3,
                  Keys.NONE,
                  O_M,
                  "name: removes a library",
                  FunctionCommands::delete)
              .audited()
              .in(Category.WRITE),
          removes(
                  "function flush",
                  -2,
                  Keys.NONE,
                  O_M,
                  "Removes all libraries",
                  FunctionCommands::flush)
              .audited()
              .in(Category.WRITE),
          reads(
              "function list",
              -2,
              Keys.NONE,
              O_M,
              "[LIBRARYNAME pattern] [WITHCODE]: the libraries and their functions",
              FunctionCommands::list),
          reads(
              "function dump",
              2,
              Keys.NONE,
              O_M,
              "All libraries, for FUNCTION RESTORE",
              FunctionCommands::dump),
          reads(
              "function stats",
              2,
              Keys.NONE,
              O_M,
              "The numbers of libraries and functions",
              FunctionCommands::stats),
          reads(
              "function kill",
              2,
              Keys.NONE,
              O_1,
              "Ends a long function of a client of this replica",
              (arguments, database) -> ScriptCommands.NOTHING_RUNS));

  private FunctionCommands() {}

  private static Libraries libraries(Database database) {
    return database.scripts().libraries();
  }

  private static Reply call(Arguments arguments, Database database, boolean mustOnlyRead) {
    Libraries.Callable callable =
        libraries(database)
            .function(arguments.get(1))
            .orElseThrow(() -> CommandError.of("Function not found"));
    ScriptRun.Input input =
        ScriptRun.Input.of(arguments, arguments.integer(2, "Bad number of keys provided"));
    Set<ScriptFlag> flags = callable.function().flags();
    boolean isReadOnly = flags.contains(ScriptFlag.NO_WRITES);
    if (mustOnlyRead && !isReadOnly) {
      throw CommandError.of("Can not execute a script with write flag using *_ro command.");
    }
    if (!isReadOnly && !flags.contains(ScriptFlag.ALLOW_OOM) && !database.scripts().mayGrow()) {
      throw RefusalCode.NO_ROOM.error();
    }
    return database.atomically(() ->
        ScriptRun.ofLibrary(database, isReadOnly, database.limits().maxSteps())
            .run(callable, input));
  }

  // ---------------------------------------------------------------- changes

  private static Reply load(Arguments arguments, Database database) {
    int last = arguments.size() - 1;
    for (int i = 2; i < last; i++) {
      if (!arguments.is(i, "REPLACE")) {
        throw CommandError.of("Unknown option given: " + Arguments.quoted(arguments.get(i)));
      }
    }
    LibraryLoader loader = new LibraryLoader(database);
    if (last > 2) {
      loader.removeOlder(arguments.get(last));
    }
    return new Reply.Bulk(loader.add(arguments.get(last)));
  }

  private static Reply restore(Arguments arguments, Database database) {
    if (arguments.size() > 4) {
      throw arguments.wrongSubcommand();
    }
    String policy = arguments.size() == 4 ? arguments.keyword(3) : "APPEND";
    if (!List.of("FLUSH", "APPEND", "REPLACE").contains(policy)) {
      throw CommandError.of(
          "Wrong restore policy given, value should be either FLUSH, APPEND or REPLACE.");
    }
    LibraryLoader loader = new LibraryLoader(database);
    List<Bytes> texts = LibraryPayload.read(arguments.get(2), database);
    if (policy.equals("FLUSH")) {
      removeAll(libraries(database));
    } else if (policy.equals("REPLACE")) {
      texts.forEach(loader::removeOlder);
    }
    texts.forEach(loader::restore);
    return Reply.OK;
  }

  private static Reply delete(Arguments arguments, Database database) {
    Libraries libraries = libraries(database);
    libraries.remove(
        libraries.find(arguments.get(2)).orElseThrow(() -> CommandError.of("Library not found")));
    return Reply.OK;
  }

  private static Reply flush(Arguments arguments, Database database) {
    if (arguments.size() > 3) {
      throw arguments.wrongSubcommand();
    }
    if (arguments.size() == 3 && !arguments.is(2, "ASYNC") && !arguments.is(2, "SYNC")) {
      throw CommandError.of("FUNCTION FLUSH only supports SYNC|ASYNC option");
    }
    removeAll(libraries(database));
    return Reply.OK;
  }

  private static void removeAll(Libraries libraries) {
    libraries.all().forEach(libraries::remove);
  }

  // ---------------------------------------------------------------- reads

  private static Reply list(Arguments arguments, Database database) {
    boolean hasCode = false;
    Optional<Bytes> pattern = Optional.empty();
    for (int i = 2; i < arguments.size(); i++) {
      if (!hasCode && arguments.is(i, "WITHCODE")) {
        hasCode = true;
      } else if (pattern.isPresent() || !arguments.is(i, "LIBRARYNAME")) {
        throw CommandError.of("Unknown argument " + Arguments.quoted(arguments.get(i)));
      } else if (++i < arguments.size()) {
        pattern = Optional.of(arguments.get(i));
      } else {
        throw CommandError.of("library name argument was not given");
      }
    }
    return list(pattern.orElse(Bytes.utf8("*")), hasCode, database);
  }

  private static Reply list(Bytes pattern, boolean hasCode, Database database) {
    Glob names = Glob.of(Arguments.lowerCase(pattern), database);
    MemoryLimit limit = MemoryLimit.ofReply(database);
    List<Reply> found = new ArrayList<>();
    for (Library library : libraries(database).all()) {
      if (names.matches(Arguments.lowerCase(library.name()))) {
        List<Reply> flat = new ArrayList<>(describe(library, limit));
        if (hasCode) {
          flat.add(Reply.text("library_code"));
          flat.add(limit.bulk(libraries(database).text(library)));
        }
        found.add(new Reply.Pairs(flat));
      }
    }
    names.check();
    return new Reply.Array(found);
  }

  private static List<Reply> describe(Library library, MemoryLimit limit) {
    return List.of(
        Reply.text("library_name"),
        limit.bulk(library.name()),
        Reply.text("engine"),
        ENGINE,
        Reply.text("functions"),
        new Reply.Array(library.functions().stream().map(one -> describe(one, limit)).toList()));
  }

  private static Reply describe(Libraries.Function function, MemoryLimit limit) {
    return pairs(
        Reply.text("name"),
        limit.bulk(function.name()),
        Reply.text("description"),
        function.description().map(limit::bulk).orElse(Reply.NIL),
        Reply.text("flags"),
        new Reply.Members(
            function.flags().stream().<Reply>map(flag -> new Reply.Simple(flag.text())).toList()));
  }

  private static Reply dump(Arguments arguments, Database database) {
    Libraries libraries = libraries(database);
    return new Reply.Bulk(
        LibraryPayload.write(libraries.all().stream().map(libraries::text).toList()));
  }

  /** A command runs between two others, so it never meets a function that is running. */
  private static Reply stats(Arguments arguments, Database database) {
    List<Library> all = libraries(database).all();
    Reply counts =
        pairs(
            Reply.text("libraries_count"),
            new Reply.Int(all.size()),
            Reply.text("functions_count"),
            new Reply.Int(all.stream().mapToLong(library -> library.functions().size()).sum()));
    return pairs(
        Reply.text("running_script"), Reply.NIL, Reply.text("engines"), pairs(ENGINE, counts));
  }

  private static Reply pairs(Reply... flat) {
    return new Reply.Pairs(List.of(flat));
  }
}
