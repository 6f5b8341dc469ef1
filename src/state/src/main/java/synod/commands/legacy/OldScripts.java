package synod.commands.legacy;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import synod.base.Bytes;
import synod.base.Level;
import synod.commands.Arguments;
import synod.commands.CompiledScripts;
import synod.commands.Database;
import synod.commands.Reply;
import synod.commands.script.RedisTable;
import synod.commands.script.ScriptApi;
import synod.commands.script.ScriptCalls;
import synod.commands.script.ScriptCommands;
import synod.commands.script.ScriptValues;
import synod.lua.LuaException;
import synod.lua.LuaRun;
import synod.lua.LuaTable;

/** {@code EVAL} and its relatives. The levels with another {@link ScriptApi} have no functions. */
final class OldScripts {
  static final List<Difference> ALL =
      Stream.concat(with(new OfLevel7(), Level.FUNCTIONS), with(new OfLevel1(), Level.ARGUMENTS))
          .toList();

  private OldScripts() {}

  private static Stream<Difference> with(ScriptApi api, int level) {
    return Stream.of(
        Difference.below(level, "eval").runs(ScriptCommands.eval(api)),
        Difference.below(level, "eval_ro").runs(ScriptCommands.evalReadOnly(api)),
        Difference.below(level, "evalsha").runs(ScriptCommands.runKnown(api, false)),
        Difference.below(level, "evalsha_ro").runs(ScriptCommands.runKnown(api, true)));
  }

  /** There is no table {@code server}, and many errors are not those of Redis. */
  private static class OfLevel7 extends ScriptApi {
    OfLevel7() {
      super(List.of("redis"));
    }

    @Override
    protected void checkBeforeCompiling(Arguments arguments) {}

    @Override
    protected ScriptCalls calls(Database database, LuaRun run, boolean isReadOnly) {
      return new CallsOfStore(database, run, isReadOnly);
    }

    @Override
    protected RedisTable table(
        Database database, LuaRun run, ScriptValues values, ScriptCalls calls) {
      return new OldRedisTable(database, run, values, calls);
    }

    @Override
    protected String message(LuaException error) {
      return error.getMessage();
    }
  }

  /** The flags of a script mean nothing, and it returns fewer types. */
  private static final class OfLevel1 extends OfLevel7 {
    @Override
    protected boolean isReadOnly(CompiledScripts.Script script) {
      return false;
    }

    @Override
    protected ScriptValues values(LuaRun run, Database database) {
      return new FewerTypes(run, database);
    }

    @Override
    protected RedisTable table(
        Database database, LuaRun run, ScriptValues values, ScriptCalls calls) {
      return new OldRedisTable.OfLevel1(database, run, values, calls);
    }
  }

  /** A script calls no command about the server, and passes -0 with its sign. */
  private static final class CallsOfStore extends ScriptCalls {
    CallsOfStore(Database database, LuaRun run, boolean isReadOnly) {
      super(database, run, isReadOnly);
    }

    /** The ban also covers unknown names that begin in the same way. */
    @Override
    protected Reply dispatch(Arguments arguments) {
      String name = arguments.name();
      return name.startsWith("eval") || name.startsWith("script")
          ? NOT_ALLOWED
          : callStore(arguments);
    }

    @Override
    protected Optional<Boolean> isAllowed(Arguments arguments) {
      return database.mayCall(arguments.all());
    }

    @Override
    protected Bytes argument(Object value) {
      return ScriptValues.text(value, database.dialect());
    }
  }

  /** A reply has no booleans, big numbers or verbatim strings, and a status or an error is free. */
  private static final class FewerTypes extends ScriptValues {
    FewerTypes(LuaRun run, Database database) {
      super(run, database);
    }

    @Override
    protected Reply ofBoolean(boolean flag) {
      return flag ? new Reply.Int(1) : Reply.NIL;
    }

    @Override
    protected Optional<Reply> typed(LuaTable table) {
      return Optional.empty();
    }

    @Override
    protected void countLine(int size) {}
  }
}
