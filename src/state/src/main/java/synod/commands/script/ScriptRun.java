package synod.commands.script;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import synod.base.Bytes;
import synod.base.Prices;
import synod.commands.Arguments;
import synod.commands.CommandError;
import synod.commands.CompiledLibraries;
import synod.commands.CompiledScripts;
import synod.commands.Database;
import synod.commands.Libraries;
import synod.commands.RefusalCode;
import synod.commands.Reply;
import synod.commands.ScriptCredit;
import synod.lua.BudgetExceeded;
import synod.lua.Lua;
import synod.lua.LuaException;
import synod.lua.LuaFunction;
import synod.lua.LuaRun;
import synod.lua.LuaScript;
import synod.lua.library.Library;

/**
 * One run of a script, of a function, or of the top level of a library.
 *
 * <p>As in Redis, an error ends the script and keeps what it has changed so far. A script that
 * exceeds its limits changes nothing. The limits count steps and bytes and not time, so the script
 * ends at the same step on every replica. Its {@link ScriptCredit} sets them.
 */
final class ScriptRun {
  private static final int DEPTH = 1000;
  private static final Bytes KEYS = Bytes.utf8("KEYS");
  private static final Bytes ARGV = Bytes.utf8("ARGV");

  private final ScriptApi api;
  private final Database database;
  private final LuaRun run;
  private final ScriptValues values;
  private final ScriptCalls calls;
  private final RedisTable redis;

  /** The keys and the other arguments of a run. */
  record Input(List<Bytes> keys, List<Bytes> argv) {
    /** Splits the arguments of a command like {@code EVAL}, which has so many keys. */
    static Input of(Arguments arguments, long keys) {
      if (keys > arguments.size() - 3) {
        throw CommandError.of("Number of keys can't be greater than number of args");
      }
      if (keys < 0) {
        throw CommandError.of("Number of keys can't be negative");
      }
      int end = 3 + (int) keys;
      return new Input(arguments.all().subList(3, end), arguments.from(end));
    }
  }

  /** A run of a script. */
  static ScriptRun ofScript(ScriptApi api, Database database, boolean isReadOnly, long steps) {
    return new ScriptRun(api, database, isReadOnly, begin(database, steps, api.globals()));
  }

  /** A run of a function, or of the top level of a library. */
  static ScriptRun ofLibrary(Database database, boolean isReadOnly, long steps) {
    LuaRun run = begin(database, steps, Library.USUAL);
    return new ScriptRun(ScriptApi.PRESENT, database, isReadOnly, run);
  }

  private ScriptRun(ScriptApi api, Database database, boolean isReadOnly, LuaRun run) {
    this.api = api;
    this.database = database;
    this.run = run;
    run.reportTo(database::expectWork);
    this.values = api.values(run, database);
    this.calls = api.calls(database, run, isReadOnly);
    this.redis = api.table(database, run, values, calls);
  }

  private static LuaRun begin(Database database, long steps, LuaRun.Environment globals) {
    LuaRun.Limits limits = new LuaRun.Limits(Math.max(0, steps), database.workingMemory(), DEPTH);
    try {
      return new LuaRun(limits, database.random(Integer.MAX_VALUE), database.rules(), globals);
    } catch (BudgetExceeded limit) {
      throw database.scripts().cannotBegin(limit.isOfMemory());
    }
  }

  /** Throws a {@link CommandError} if the script exceeds its limits. */
  Reply run(CompiledScripts.Script script, Input input) {
    return reply(
        script.hash(),
        "@user_script",
        input,
        () -> {
          run.global(KEYS, values.list(input.keys()));
          run.global(ARGV, values.list(input.argv()));
          api.show(redis.create(), run);
          return run.call(script.code());
        });
  }

  /**
   * Calls a function. The top level of its library runs first, each time. If its variables outlived
   * a call, a replica that has restarted would give other results than the rest.
   */
  Reply run(Libraries.Callable callable, Input input) {
    return reply(
        callable.function().name(),
        CompiledLibraries.CHUNK,
        input,
        () -> {
          List<LuaFunction> callbacks = new ArrayList<>();
          redis.runLibrary(
              callable.library(),
              (same, passed) -> {
                callbacks.add(Registrations.callback(passed));
                return Lua.NIL;
              },
              true);
          api.show(redis.createForFunction(), run);
          return run.call(
              callbacks.get(callable.function().place()),
              values.list(input.keys()),
              values.list(input.argv()));
        });
  }

  /** Runs the top level of a new library, and returns the functions that it registers. */
  List<Libraries.Function> load(LuaScript library) {
    Registrations registered = new Registrations();
    try {
      redis.runLibrary(library, registered, false);
      return registered.functions();
    } catch (LuaException error) {
      throw CommandError.of("Error registering functions: " + text(error));
    } catch (BudgetExceeded limit) {
      throw (limit.isOfMemory() ? RefusalCode.REGISTRATION_MEMORY : RefusalCode.REGISTRATION_STEPS)
          .error();
    } finally {
      database.addWork(run.steps());
    }
  }

  /** {@code name} and {@code chunk} tell in an error where it has happened. */
  private Reply reply(Bytes name, String chunk, Input input, Supplier<Object> result) {
    ScriptCredit credit = database.credit();
    run.grant(credit.begin(run.maxSteps(), run::maxAllocated) - run.maxSteps());
    database.scripts().called().begin(name);
    run.borrowFrom(credit::lendForValues);
    run.grant(credit.earn(workOf(input.keys()) + workOf(input.argv())));
    try {
      return values.toReply(result.get());
    } catch (LuaException error) {
      String line = error.line() == 0 ? "" : ", on " + chunk + ":" + error.line() + ".";
      return values.failure(text(error), " script: " + name.utf8() + line);
    } catch (BudgetExceeded limit) {
      throw (limit.isOfMemory() ? RefusalCode.SCRIPT_MEMORY : RefusalCode.SCRIPT_STEPS)
          .error(name.utf8());
    } finally {
      credit.end(run.steps());
      database.addWork(run.steps() - calls.steps());
    }
  }

  /** Arguments earn as much as the same items in the reply of a command. */
  private long workOf(List<Bytes> arguments) {
    Prices.Steps prices = run.prices().steps();
    long work = 0;
    for (Bytes argument : arguments) {
      work += prices.visit() + argument.size() / prices.copiedBytesPerStep();
    }
    return work;
  }

  private String text(LuaException error) {
    return ScriptValues.error(error.value()).orElseGet(() -> "ERR " + api.message(error));
  }
}
