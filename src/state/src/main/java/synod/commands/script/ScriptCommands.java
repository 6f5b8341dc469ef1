package synod.commands.script;

import static synod.commands.usage.Complexity.OF_SCRIPT;
import static synod.commands.usage.Complexity.O_1;
import static synod.commands.usage.Complexity.O_M;
import static synod.commands.usage.RedisCommand.adds;
import static synod.commands.usage.RedisCommand.reads;
import static synod.commands.usage.RedisCommand.removes;

import java.util.List;
import java.util.Optional;
import synod.base.Bytes;
import synod.base.Level;
import synod.commands.Arguments;
import synod.commands.CommandError;
import synod.commands.CompiledScripts;
import synod.commands.Database;
import synod.commands.Reply;
import synod.commands.usage.Category;
import synod.commands.usage.Keys;
import synod.commands.usage.LockClaim;
import synod.commands.usage.RedisCommand;

/**
 * Scripts in Lua. A script is one command of the log, and all replicas run it with the same result:
 * {@link ScriptRun} has the limits.
 *
 * <p>{@code EVAL} also keeps the script, so that {@code EVALSHA} finds it at every replica. It is
 * allowed while memory is short, since scripts release locks; what it calls may be refused.
 */
public final class ScriptCommands {
  /** The reply of the store to a kill. Only the server knows of trials, and ends them. */
  public static final Reply NOTHING_RUNS =
      new Reply.Failure("NOTBUSY No scripts in execution right now.");

  public static final List<RedisCommand> ALL =
      Category.SCRIPTING.of(
          removes(
                  "eval",
                  -3,
                  Keys.COUNTED,
                  OF_SCRIPT,
                  "script numkeys [key...] [argument...]: runs a script",
                  eval(ScriptApi.PRESENT))
              .runsScript()
              .claims(ScriptCommands::claim)
              .mayTakeLong(),
          removes(
                  "evalsha",
                  -3,
                  Keys.COUNTED,
                  OF_SCRIPT,
                  "hash numkeys [key...] [argument...]: runs a script that was run or loaded before",
                  runKnown(ScriptApi.PRESENT, false))
              .runsScript()
              .claims(ScriptCommands::claim)
              .mayTakeLong(),
          reads(
                  "eval_ro",
                  -3,
                  Keys.COUNTED,
                  OF_SCRIPT,
                  "script numkeys [key...] [argument...]: runs a script that only reads",
                  evalReadOnly(ScriptApi.PRESENT))
              .runsScript(),
          reads(
                  "evalsha_ro",
                  -3,
                  Keys.COUNTED,
                  OF_SCRIPT,
                  "hash numkeys [key...] [argument...]: runs a known script that only reads",
                  runKnown(ScriptApi.PRESENT, true))
              .runsScript(),
          adds(
              "script load",
              3,
              Keys.NONE,
              OF_SCRIPT,
              "script: keeps it, and answers its hash",
              ScriptCommands::load),
          reads(
              "script exists",
              -3,
              Keys.NONE,
              O_M,
              "hash...: 1 for each known script",
              ScriptCommands::exist),
          reads(
                  "script show",
                  3,
                  Keys.NONE,
                  O_1,
                  "hash: the text of a script",
                  ScriptCommands::show)
              .since(Level.FUNCTIONS),
          reads(
                  "script debug",
                  3,
                  Keys.NONE,
                  O_1,
                  "NO: there is no debugger",
                  ScriptCommands::debug)
              .since(Level.FUNCTIONS),
          removes("script flush", -2, Keys.NONE, O_M, "Forgets all scripts", ScriptCommands::flush),
          reads(
              "script kill",
              2,
              Keys.NONE,
              O_1,
              "Ends a long script of a client of this replica",
              (arguments, database) -> NOTHING_RUNS));

  private ScriptCommands() {}

  /** The lock of a script is its first key, and any of its arguments may be the owner. */
  static Optional<LockClaim> claim(Arguments arguments, Reply reply) {
    List<Bytes> keys = Keys.COUNTED.of(arguments);
    return keys.isEmpty()
        ? Optional.empty()
        : Optional.of(new LockClaim(keys.get(0), arguments.from(3 + keys.size())));
  }

  /** How a script runs. What it takes to find and compile it counts as its own work. */
  private record Mode(ScriptApi api, boolean isReadOnly, long workBefore) {
    Mode(ScriptApi api, boolean isReadOnly, Database database) {
      this(api, isReadOnly, database.work());
    }
  }

  public static RedisCommand.Function eval(ScriptApi api) {
    return (arguments, database) -> {
      Mode mode = new Mode(api, false, database);
      Bytes text = arguments.get(1);
      api.checkBeforeCompiling(arguments);
      keep(text, database);
      return run(text, arguments, database, mode);
    };
  }

  /** Stores the script of an {@code EVAL}. Throws a {@link CommandError} if it does not compile. */
  public static void keep(Bytes text, Database database) {
    Bytes hash = database.scripts().compile(text).hash();
    if (database.scripts().find(hash).isEmpty()) {
      database.scripts().add(hash, text, false);
    }
  }

  public static RedisCommand.Function evalReadOnly(ScriptApi api) {
    return (arguments, database) ->
        run(arguments.get(1), arguments, database, new Mode(api, true, database));
  }

  public static RedisCommand.Function runKnown(ScriptApi api, boolean isReadOnly) {
    return (arguments, database) -> {
      Mode mode = new Mode(api, isReadOnly, database);
      return run(known(arguments, database), arguments, database, mode);
    };
  }

  private static Bytes known(Arguments arguments, Database database) {
    return database
        .scripts()
        .find(Arguments.lowerCase(arguments.get(1)))
        .orElseThrow(() -> new CommandError("NOSCRIPT No matching script. Please use EVAL."));
  }

  private static Reply run(Bytes text, Arguments arguments, Database database, Mode mode) {
    ScriptRun.Input input = ScriptRun.Input.of(arguments, arguments.integer(2));
    CompiledScripts.Script script = database.scripts().compile(text);
    long steps = database.limits().maxSteps() - (database.work() - mode.workBefore());
    boolean isReadOnly = mode.isReadOnly() || mode.api().isReadOnly(script);
    return database.atomically(
        () -> ScriptRun.ofScript(mode.api(), database, isReadOnly, steps).run(script, input));
  }

  private static Reply show(Arguments arguments, Database database) {
    Optional<Bytes> text = database.scripts().find(Arguments.lowerCase(arguments.get(2)));
    return new Reply.Bulk(text.orElseThrow(() -> new CommandError("NOSCRIPT No matching script.")));
  }

  private static Reply debug(Arguments arguments, Database database) {
    if (arguments.is(2, "YES") || arguments.is(2, "SYNC")) {
      throw CommandError.of("there is no debugger, since a script runs at every replica");
    }
    return arguments.is(2, "NO") ? Reply.OK : Reply.error("Use SCRIPT DEBUG YES/SYNC/NO");
  }

  private static Reply load(Arguments arguments, Database database) {
    Bytes hash = database.scripts().compile(arguments.get(2)).hash();
    database.scripts().add(hash, arguments.get(2), true);
    return new Reply.Bulk(hash);
  }

  private static Reply exist(Arguments arguments, Database database) {
    return new Reply.Array(
        arguments.map(
            2, hash -> Reply.of(database.scripts().find(Arguments.lowerCase(hash)).isPresent())));
  }

  private static Reply flush(Arguments arguments, Database database) {
    if (arguments.size() > 3
        || (arguments.size() == 3 && !arguments.is(2, "ASYNC") && !arguments.is(2, "SYNC"))) {
      throw CommandError.of("SCRIPT FLUSH only support SYNC|ASYNC option");
    }
    database.scripts().clear();
    return Reply.OK;
  }
}
